package io.massifdb.sqlengine.statement.lifecycle;

import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.state.activity.RunningStatement;
import org.jspecify.annotations.Nullable;

/// Measures the statements of a session and tells the listeners. Confined to its thread.
public final class StatementWatch {
  private final RunningStatement statement;
  private final StatementListeners listeners;
  private final ResultSink results;
  private final Clock clock;
  private boolean running;
  private long rowsBefore;

  public StatementWatch(
      RunningStatement statement, StatementListeners listeners, ResultSink results, Clock clock) {
    this.statement = statement;
    this.listeners = listeners;
    this.results = results;
    this.clock = clock;
  }

  RunningStatement statement() {
    return statement;
  }

  boolean isRunning() {
    return running;
  }

  void textArrives(String text) {
    listeners.textArrives(text);
  }

  void begin(String sql, boolean remainder, long startedNanos) {
    end(null);
    statement.begin(sql, remainder, startedNanos);
    rowsBefore = results.rows();
    var _ = results.takeTag();
    running = true;
    listeners.begins(statement);
  }

  public void retried(RuntimeException conflict) {
    statement.retried(conflict);
    rowsBefore = results.rows();
    var _ = results.takeTag();
  }

  void repeatBegins() {
    listeners.repeatBegins();
  }

  void repeatEnds(@Nullable SqlException error) {
    listeners.repeatEnds(error);
  }

  /// Does nothing when no statement runs.
  void end(@Nullable Throwable failure) {
    if (!running) {
      return;
    }
    running = false;
    statement.end(clock.monotonicNanos(), failure == null ? rows() : 0, failure);
    listeners.ends(statement);
    statement.release();
  }

  /// Returns the row count in the command tag or, for a portal that is read in pieces, that of this
  /// piece.
  private long rows() {
    String tag = results.takeTag();
    if (tag == null || statement.isRemainder()) {
      return results.rows() - rowsBefore;
    }
    int from = tag.lastIndexOf(' ') + 1;
    boolean counts = from < tag.length() && Character.isDigit(tag.charAt(from));
    return counts ? Long.parseLong(tag, from, tag.length(), 10) : 0;
  }
}
