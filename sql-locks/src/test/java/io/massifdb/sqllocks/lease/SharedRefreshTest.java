package io.massifdb.sqllocks.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SharedRefreshTest {
  private final Timeline timeline = new Timeline(new SeededRandom(1));

  @Test
  void aRefreshThatEndsWithAnErrorDoesNotBlockTheNext() throws Exception {
    AtomicInteger runs = new AtomicInteger();
    SharedRefresh refresh =
        new SharedRefresh(
            new SimulatedScheduler(timeline, "node"),
            () -> {
              if (runs.incrementAndGet() == 1) {
                throw new OutOfMemoryError("planted");
              }
            });
    assertThatThrownBy(() -> finished(refresh.start()).get())
        .hasCauseInstanceOf(OutOfMemoryError.class);
    finished(refresh.start()).get();
    assertThat(runs).hasValue(2);
  }

  private CompletableFuture<Void> finished(CompletableFuture<Void> refresh) {
    assertThat(timeline.runUntil(refresh::isDone, Duration.ofSeconds(30))).isTrue();
    return refresh;
  }
}
