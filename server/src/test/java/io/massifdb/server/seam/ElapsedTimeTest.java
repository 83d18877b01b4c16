package io.massifdb.server.seam;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ElapsedTimeTest {
  private long nanos;
  private long wallMillis = 1_000_000;
  private final ElapsedTime time = new ElapsedTime(() -> nanos, () -> wallMillis);

  @Test
  void f18TheFirstLookAfterASuspensionCountsIt() {
    nanos += 1_000;
    wallMillis += 5_000;
    assertThat(time.nanos()).isEqualTo(5_000_000_000L);
  }

  @Test
  void aWallClockThatIsSetBackChangesNothing() {
    nanos += 1_000;
    wallMillis -= 5_000;
    assertThat(time.nanos()).isEqualTo(1_000);
    nanos += 1_000_000_000;
    wallMillis += 1_000;
    assertThat(time.nanos()).isEqualTo(1_000_001_000);
  }
}
