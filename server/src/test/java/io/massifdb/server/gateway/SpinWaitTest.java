package io.massifdb.server.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SpinWaitTest {
  private final AtomicReference<@Nullable SpinWait> lastBusy = new AtomicReference<>();
  private final AtomicLong nanos = new AtomicLong();
  private final SpinWait one = new SpinWait(lastBusy, () -> nanos.addAndGet(1_000));

  /** Microseconds that it spins for a request that does not come, after some that came so fast. */
  private long afterRequests(long thinkingNanos) {
    for (int i = 0; i < 20; i++) {
      one.await(() -> true);
      nanos.addAndGet(thinkingNanos);
      one.asked();
    }
    return spun();
  }

  private long spun() {
    long before = nanos.get();
    one.await(() -> false);
    return (nanos.get() - before) / 1_000;
  }

  @Test
  void onlyForAQuickClientAndNotForLong() {
    assertThat(afterRequests(50_000)).isBetween(190L, 210L);
    assertThat(afterRequests(1_000_000)).isOne();
  }

  @Test
  void notBesideAnotherSession() {
    assertThat(afterRequests(50_000)).isGreaterThan(1);
    new SpinWait(lastBusy, nanos::get).asked();
    assertThat(spun()).isOne();
  }
}
