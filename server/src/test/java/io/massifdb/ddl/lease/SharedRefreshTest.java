package io.massifdb.ddl.lease;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.server.seam.VirtualThreadScheduler;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SharedRefreshTest {
  @Test
  void aRefreshThatEndsWithAnErrorDoesNotBlockTheNext() throws Exception {
    AtomicInteger runs = new AtomicInteger();
    SharedRefresh refresh =
        new SharedRefresh(
            new VirtualThreadScheduler(),
            () -> {
              if (runs.incrementAndGet() == 1) {
                throw new OutOfMemoryError("planted");
              }
            });
    assertThatThrownBy(() -> refresh.start().get(30, SECONDS))
        .hasCauseInstanceOf(OutOfMemoryError.class);
    refresh.start().get(30, SECONDS);
    assertThat(runs).hasValue(2);
  }
}
