package io.massifdb.sqlengine.state.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class InterruptionTest {
  private static final Timeouts.Limit LIMIT =
      new Timeouts.Limit(
          Duration.ofMillis(5), new SqlException(SqlState.QUERY_CANCELED, "too long"), true);

  private final List<String> waits = new ArrayList<>();
  private final LateClock clock = new LateClock();
  private final Interruption interruption = new Interruption(clock, () -> waits.add("ended"));

  @Test
  void aUserStopsOnlyWhatRuns() {
    interruption.cancel();
    interruption.begin("SELECT 1");
    interruption.check();
    interruption.cancel();
    assertThatThrownBy(interruption::check).hasMessage("canceling statement due to user request");
    assertThat(waits).containsExactly("ended");
    interruption.end();
    interruption.begin("SELECT 2");
    interruption.check();
  }

  @Test
  void aTimeoutStopsItsStatementAndMayEndTheSession() {
    interruption.begin("SELECT 1");
    Clock.Timer _ = interruption.stopAfter(LIMIT);
    assertThat(interruption.mustEnd()).isFalse();
    clock.runAll();
    assertThatThrownBy(interruption::check).hasMessage("too long");
    assertThat(interruption.mustEnd()).isTrue();
  }

  @Test
  void aTimeoutThatComesTooLateLeavesTheNextStatementAlone() {
    interruption.begin("SELECT 1");
    Clock.Timer _ = interruption.stopAfter(LIMIT);
    interruption.end();
    interruption.begin("SELECT 2");
    clock.runAll();
    interruption.check();
    assertThat(interruption.mustEnd()).isFalse();
    assertThat(waits).isEmpty();
  }

  @Test
  void theEndOfTheSessionStopsWhateverRuns() {
    interruption.begin("SELECT 1");
    interruption.close();
    assertThatThrownBy(interruption::check)
        .isInstanceOfSatisfying(
            SqlException.class, e -> assertThat(e.state()).isEqualTo(SqlState.ADMIN_SHUTDOWN));
  }

  /// Its timers have always started already when they are cancelled.
  private static final class LateClock implements Clock {
    private final List<Runnable> scheduled = new ArrayList<>();

    void runAll() {
      scheduled.forEach(Runnable::run);
    }

    @Override
    public Timer schedule(Duration delay, Runnable action) {
      scheduled.add(action);
      return () -> {};
    }

    @Override
    public long monotonicNanos() {
      throw new UnsupportedOperationException("only timers");
    }

    @Override
    public long wallMillis() {
      throw new UnsupportedOperationException("only timers");
    }

    @Override
    public void sleep(Duration duration) {
      throw new UnsupportedOperationException("only timers");
    }

    @Override
    public boolean await(CompletableFuture<?> future, Duration timeout) {
      throw new UnsupportedOperationException("only timers");
    }
  }
}
