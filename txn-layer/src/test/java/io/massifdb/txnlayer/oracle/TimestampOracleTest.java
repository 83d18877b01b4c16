package io.massifdb.txnlayer.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Timestamp;
import org.junit.jupiter.api.Test;

class TimestampOracleTest {
  @Test
  void quickMovesSkipLittleTime() {
    long wall = 1_000_000;
    Timestamp durable = Timestamp.ZERO;
    Timestamp last = Timestamp.ZERO;
    for (int term = 1; term <= 10; term++, wall += 100) {
      TimestampOracle oracle =
          new TimestampOracle(OracleServer.WINDOW_MILLIS, OracleServer.JUMP_MILLIS_MAX);
      Timestamp end = oracle.windowEnd(durable, oracle.presentMillis(wall, 0));
      oracle.grant(term, durable, end);
      durable = end;
      Timestamp allocated =
          ((TimestampOracle.Allocation.Issued)
                  oracle.allocate(term, 1, oracle.presentMillis(wall, 0)))
              .first();
      assertThat(allocated).isGreaterThan(last);
      last = allocated;
      assertThat(oracle.wantsExtension(term, oracle.presentMillis(wall, 0))).isFalse();
    }
    // A catalog lease has at least seven seconds left.
    assertThat(last.millis() - wall).isLessThan(7_000);
  }
}
