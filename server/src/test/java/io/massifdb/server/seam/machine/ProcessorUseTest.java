package io.massifdb.server.seam.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.seam.machine.ProcessorUse.Times;
import org.junit.jupiter.api.Test;

class ProcessorUseTest {
  private static final long SECOND = 1_000_000_000L;

  private Times times = new Times(0, 0, 0, 4);
  private final ProcessorUse use = new ProcessorUse(() -> times);

  @Test
  void theUseIsThatOfTheLastWindowOfTwoSeconds() {
    times = new Times(SECOND, 4 * SECOND, 0, 4);
    assertThat(use.read()).isEmpty();
    times = new Times(3 * SECOND, 6 * SECOND, 0, 4);
    assertThat(use.read()).hasValue(0.5);
    times = new Times(4 * SECOND, 7 * SECOND, 0, 4);
    assertThat(use.read()).hasValue(0.5);
    times = new Times(5 * SECOND, 8 * SECOND, 0, 4);
    assertThat(use.read()).hasValue(0.25);
  }

  @Test
  void aJvmThatStillCompilesReportsNothing() {
    times = new Times(3 * SECOND, 6 * SECOND, SECOND, 4);
    assertThat(use.read()).isEmpty();
  }
}
