package io.massifdb.changefeed.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.Timestamp;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LsnTest {
  private static final long MILLIS = 1_800_000_000_000L;

  @Test
  void everyTimestampOfAMillisecondHasItsOwnPositions() {
    long first = Timestamp.ofMillis(MILLIS).value() - 2;
    for (long value = first; value < Timestamp.ofMillis(MILLIS + 1).value() + 2; value++) {
      Timestamp at = new Timestamp(value);
      Timestamp earlier = new Timestamp(value - 1);
      boolean holds =
          Lsn.firstRow(at, 1) > Lsn.of(earlier)
              && Lsn.before(Lsn.of(at)).equals(at)
              && Lsn.before(Lsn.commit(at)).equals(earlier)
              && Lsn.before(Lsn.firstRow(at, 1)).equals(earlier);
      if (!holds) {
        assertThat(holds).as("%s", at).isTrue();
      }
    }
  }

  @Test
  void aRowOfALargeTransactionIsNoCommitAndResumesBeforeItsOwn() {
    Timestamp at = Timestamp.ofMillis(MILLIS);
    long row = Lsn.firstRow(at, 100_000_000);
    assertThat(row).isOdd().isGreaterThan(Lsn.of(at) - Lsn.ROWS_REACH);
    assertThat(Lsn.commit(at)).isEven();
    assertThat(Lsn.before(row)).isLessThan(at);
  }

  @Test
  void positionsArePositiveLongsOrRefused() {
    assertThat(Lsn.of(Timestamp.ofMillis(Instant.parse("2089-01-01T00:00:00Z").toEpochMilli())))
        .isPositive();
    assertThatThrownBy(
            () -> Lsn.of(Timestamp.ofMillis(Instant.parse("2090-01-01T00:00:00Z").toEpochMilli())))
        .isInstanceOf(SqlException.class);
  }
}
