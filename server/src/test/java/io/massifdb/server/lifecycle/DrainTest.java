package io.massifdb.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.seam.SystemClock;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The background work of a drain. */
class DrainTest {
  @Test
  void theHandOverOfLeasesOutlastsAFailure() {
    AtomicInteger rounds = new AtomicInteger();
    try (SystemClock clock = new SystemClock()) {
      Drain.keepLeasesAway(
          clock,
          () -> rounds.get() < 2,
          () -> {
            if (rounds.incrementAndGet() == 1) {
              throw new IllegalStateException("the first round fails");
            }
          });
    }
    assertThat(rounds).hasValue(2);
  }
}
