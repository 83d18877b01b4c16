package io.massifdb.kvapi.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.Waits;
import org.junit.jupiter.api.Test;

class WaitAccountTest {
  private final WaitAccount account = new WaitAccount();

  private Waits totals() {
    return new Waits(account.lockNanos(), account.consensusNanos(), account.oracleNanos());
  }

  @Test
  void waitsInARowAddUp() {
    account.end(WaitEvent.ORACLE, account.begin(WaitEvent.ORACLE), new Waits(0, 0, 3));
    account.end(WaitEvent.RANGE_WRITE, account.begin(WaitEvent.RANGE_WRITE), new Waits(10, 5, 1));
    assertThat(totals()).isEqualTo(new Waits(10, 5, 4));
  }

  private static Contention waited(int key, long holder, long millis) {
    return new Contention(
        Contention.Kind.WAITED,
        Key.of(key),
        new TransactionId(new Timestamp(holder)),
        false,
        false,
        millis * 1_000_000);
  }

  @Test
  void aLongWaitKeepsItsHolderAndOutlastsShortOnes() {
    for (int key = 2; key < 20; key++) {
      account.recordConflict(waited(key, 1, 5));
    }
    account.recordConflict(waited(1, 7, 3_000));
    account.recordConflict(waited(1, 7, 3_000));
    account.recordConflict(waited(1, 8, 20));
    assertThat(account.takeConflicts().longest()).isEqualTo(waited(1, 7, 6_020));
  }

  @Test
  void ofParallelWaitsTheLongestCounts() {
    long first = account.begin(WaitEvent.RANGE_WRITE);
    long second = account.begin(WaitEvent.RANGE_WRITE);
    long third = account.begin(WaitEvent.RANGE_READ);
    account.end(WaitEvent.RANGE_WRITE, first, new Waits(0, 100, 0));
    assertThat(account.event()).isEqualTo(WaitEvent.RANGE_WRITE);
    account.end(WaitEvent.RANGE_WRITE, second, new Waits(0, 80, 0));
    assertThat(account.event()).isEqualTo(WaitEvent.RANGE_READ);
    account.end(WaitEvent.RANGE_READ, third, new Waits(400, 0, 0));
    assertThat(account.event()).isNull();
    assertThat(totals()).isEqualTo(new Waits(300, 100, 0));
  }
}
