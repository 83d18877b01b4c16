package io.massifdb.server.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LoginThrottleTest {
  private final SleepRecorder clock = new SleepRecorder();
  private final LoginThrottle throttle = new LoginThrottle(clock);

  @Test
  void delaysGrowToABoundAndEndWithASuccess() {
    for (int i = 0; i < 7; i++) {
      assertThat(throttle.check("a", "user", () -> false)).isFalse();
    }
    assertThat(throttle.check("a", "user", () -> true)).isTrue();
    assertThat(throttle.check("a", "user", () -> false)).isFalse();
    assertThat(clock.millis).containsExactly(100L, 200L, 400L, 800L, 1600L, 2000L, 2000L, 100L);
  }

  @Test
  void aParallelAttemptWaitsItsTurnButOtherAddressesDoNot() {
    clock.duringNextSleep =
        () -> {
          assertThat(throttle.check("b", "user", () -> true)).isTrue();
          assertThat(clock.millis).isEmpty();
          assertThat(throttle.check("a", "user", () -> true)).isTrue();
          assertThat(clock.millis).containsExactly(100L);
        };
    assertThat(throttle.check("a", "user", () -> false)).isFalse();
    assertThat(clock.millis).hasSize(2);
  }

  private static final class SleepRecorder implements Clock {
    final List<Long> millis = new ArrayList<>();
    Runnable duringNextSleep = () -> {};
    private long now;

    @Override
    public long monotonicNanos() {
      return now;
    }

    @Override
    public long wallMillis() {
      return now / 1_000_000;
    }

    @Override
    public void sleep(Duration duration) {
      Runnable action = duringNextSleep;
      duringNextSleep = () -> {};
      action.run();
      millis.add(duration.toMillis());
      now += duration.toNanos();
    }

    @Override
    public Timer schedule(Duration delay, Runnable action) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean await(CompletableFuture<?> future, Duration timeout) {
      throw new UnsupportedOperationException();
    }
  }
}
