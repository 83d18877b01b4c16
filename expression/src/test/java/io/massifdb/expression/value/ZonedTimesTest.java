package io.massifdb.expression.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.datetime.Zones;
import io.massifdb.expression.zone.Zone;
import org.junit.jupiter.api.Test;

class ZonedTimesTest {
  private static final long HOUR = DateTimes.MICROS_PER_HOUR;

  @Test
  void bothPartsComeBack() {
    for (long time : new long[] {0, 1, 12 * HOUR + 5, DateTimes.MICROS_PER_DAY}) {
      for (int offset : new int[] {-57_599, -1, 0, 19_815, 57_599}) {
        long datum = ZonedTimes.of(time, offset);
        assertThat(ZonedTimes.time(datum)).isEqualTo(time);
        assertThat(ZonedTimes.offset(datum)).isEqualTo(offset);
      }
    }
  }

  @Test
  void theInstantOrdersAndThenTheOffset() {
    assertThat(ZonedTimes.of(10 * HOUR, 0)).isGreaterThan(ZonedTimes.of(10 * HOUR + 1, 3600));
    assertThat(ZonedTimes.of(10 * HOUR, 3600)).isGreaterThan(ZonedTimes.of(11 * HOUR, 7200));
  }

  @Test
  void aRegionHasTheOffsetOfTheDay() {
    Zone berlin = Zones.parse("Europe/Berlin");
    assertThat(ZonedTimes.offset(ZonedTimes.onDay(0, 12 * HOUR, berlin))).isEqualTo(3600);
    long summer = java.time.LocalDate.of(2024, 7, 1).toEpochDay();
    assertThat(ZonedTimes.offset(ZonedTimes.onDay(summer, 12 * HOUR, berlin))).isEqualTo(7200);
  }

  @Test
  void sumsStayWithinADay() {
    long late = ZonedTimes.of(23 * HOUR, 3600);
    assertThat(ZonedTimes.plus(late, 2 * HOUR)).isEqualTo(ZonedTimes.of(HOUR, 3600));
    assertThat(ZonedTimes.atOffset(late, 3 * 3600)).isEqualTo(ZonedTimes.of(HOUR, 3 * 3600));
  }
}
