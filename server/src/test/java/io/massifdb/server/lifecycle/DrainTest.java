package io.massifdb.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.server.seam.VirtualThreadScheduler;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// The background work of a drain.
class DrainTest {
  @Test
  void theHandOverOfLeasesOutlastsAFailure() throws InterruptedException {
    CountDownLatch rounds = new CountDownLatch(2);
    PeriodicTask.Step handOver =
        () -> {
          rounds.countDown();
          if (rounds.getCount() == 1) {
            throw new IllegalStateException("the first round fails");
          }
        };
    try (SystemClock clock = new SystemClock();
        var _ = Drain.keepLeasesAway(clock, new VirtualThreadScheduler(), handOver)) {
      assertThat(rounds.await(30, TimeUnit.SECONDS)).isTrue();
    }
  }
}
