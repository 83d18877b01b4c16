package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.state.activity.RunningStatement;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides when RAISE messages are sent. A statement that may be retried holds them back, so that
/// the client gets each only once. The notices of a DO block or a long statement show progress, so
/// they are sent at once, and a retry repeats them.
final class Notices {
  private static final long HOLD_NANOS = 1_000_000_000;

  private final ResultSink results;
  private final RunningStatement statement;
  private final Clock clock;
  private boolean atOnce;

  Notices(ResultSink results, RunningStatement statement, Clock clock) {
    this.results = results;
    this.statement = statement;
    this.clock = clock;
  }

  void raise(String severity, SqlException report) {
    results.notice(severity, report, areDue());
  }

  void sendIfDue() {
    if (results.holdsNotices() && areDue()) {
      results.sendNoticesAhead();
    }
  }

  <T extends @Nullable Object> T atOnceDuring(Supplier<T> work) {
    boolean before = atOnce;
    atOnce = true;
    try {
      return work.get();
    } finally {
      atOnce = before;
    }
  }

  private boolean areDue() {
    return atOnce || clock.monotonicNanos() - statement.startedNanos() >= HOLD_NANOS;
  }
}
