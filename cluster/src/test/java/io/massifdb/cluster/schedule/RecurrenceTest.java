package io.massifdb.cluster.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecurrenceTest {
  /// A Friday.
  private static final long START = Instant.parse("2027-01-01T10:15:00.500Z").toEpochMilli();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "* * * * *       | 2027-01-01T10:16 | 2027-01-01T10:17",
        "*/15 * * * *    | 2027-01-01T10:30 | 2027-01-01T10:45",
        "@hourly         | 2027-01-01T11:00 | 2027-01-01T12:00",
        "@Daily          | 2027-01-02T00:00 | 2027-01-03T00:00",
        "@weekly         | 2027-01-03T00:00 | 2027-01-10T00:00",
        "@monthly        | 2027-02-01T00:00 | 2027-03-01T00:00",
        "@yearly         | 2028-01-01T00:00 | 2029-01-01T00:00",
        "30  2 * * mon-fri | 2027-01-04T02:30 | 2027-01-05T02:30",
        "0 3 * * 7       | 2027-01-03T03:00 | 2027-01-10T03:00",
        "0 3 * * 0-1     | 2027-01-03T03:00 | 2027-01-04T03:00",
        "0 3 * * 6-7     | 2027-01-02T03:00 | 2027-01-03T03:00",
        "0 3 * * SUN,wed | 2027-01-03T03:00 | 2027-01-06T03:00",
        "0 3 * * */2     | 2027-01-02T03:00 | 2027-01-03T03:00",
        "0 0 5 * mon     | 2027-01-04T00:00 | 2027-01-05T00:00",
        "0 3 * * sun-thu | 2027-01-03T03:00 | 2027-01-04T03:00",
        "0 3 * * fri-sun | 2027-01-02T03:00 | 2027-01-03T03:00",
        "0 3 * * 0-7     | 2027-01-02T03:00 | 2027-01-03T03:00",
        "0 3 */2 * 1     | 2027-01-11T03:00 | 2027-01-25T03:00",
        "0 3 1-31/2 * 1  | 2027-01-03T03:00 | 2027-01-04T03:00",
        "0 3 13 * */5    | 2027-06-13T03:00 | 2027-08-13T03:00",
        "0 0 29 2 */7    | 2032-02-29T00:00 | 2060-02-29T00:00",
        "5/20 * * * *    | 2027-01-01T10:25 | 2027-01-01T10:45",
        "/20 * * * *     | 2027-01-01T10:20 | 2027-01-01T10:40",
        "0 0 31 * *      | 2027-01-31T00:00 | 2027-03-31T00:00",
        "0 0 29 feb *    | 2028-02-29T00:00 | 2032-02-29T00:00",
        "5 8-20/6 * * *  | 2027-01-01T14:05 | 2027-01-01T20:05",
        "@every 90m      | 2027-01-01T10:30 | 2027-01-01T12:00"
      })
  void namesMomentsInUtc(String text, String first, String second) {
    Recurrence recurrence = Recurrence.parse(text);
    long next = recurrence.after(START);
    assertThat(Instant.ofEpochMilli(next)).isEqualTo(first + ":00Z");
    assertThat(Instant.ofEpochMilli(recurrence.after(next))).isEqualTo(second + ":00Z");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "daily",
        "* * * *",
        "0 * * * * *",
        "60 * * * *",
        "*/0 * * * *",
        "0 0 30 2 *",
        "0 0 * * 8",
        "a b c d e",
        "0 22-2 * * *",
        "0 2 * * 5-1",
        "0 2 * * 1,",
        "*/90 * * * *",
        "99999999999 * * * *",
        "@reboot",
        "@every 0s",
        "@every soon"
      })
  void refusesWhatNamesNone(String text) {
    assertThatThrownBy(() -> Recurrence.parse(text))
        .isInstanceOf(SqlException.class)
        .hasMessageStartingWith("invalid cron expression");
  }
}
