package io.massifdb.txnlayer.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OracleTimeTest {
  private static final long SECOND = 1_000_000_000;

  private final OracleTime time = new OracleTime();

  @Test
  void followsTheWallClock() {
    assertThat(time.millis(5_000, 0, 0)).isEqualTo(5_000);
    assertThat(time.millis(6_000, SECOND, 5_000)).isEqualTo(6_000);
  }

  /// Seed 302230 of the simulation: a table stayed closed behind the fence of a dead node.
  @Test
  void goesOnHalfAsFastUntilTheWallClockHasCaughtUp() {
    assertThat(time.millis(10_000, 0, 70_000)).isEqualTo(70_000);
    assertThat(time.millis(20_000, 10 * SECOND, 70_000)).isEqualTo(75_000);
    assertThat(time.millis(110_000, 100 * SECOND, 118_000)).isEqualTo(120_000);
    assertThat(time.millis(131_000, 121 * SECOND, 120_000)).isEqualTo(131_000);
  }

  @Test
  void neverLiesBeforeWhatWasIssued() {
    assertThat(time.millis(10_000, 0, 70_000)).isEqualTo(70_000);
    // Another leader went further meanwhile.
    assertThat(time.millis(11_000, SECOND, 90_000)).isEqualTo(90_000);
    assertThat(time.millis(15_000, 5 * SECOND, 90_000)).isEqualTo(92_000);
  }
}
