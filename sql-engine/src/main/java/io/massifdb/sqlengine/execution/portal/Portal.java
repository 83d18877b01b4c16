package io.massifdb.sqlengine.execution.portal;

import io.massifdb.execution.ResultCursor;
import io.massifdb.expression.vector.Batch;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.StatementView;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A bound statement, which may have returned part of its rows. Confined to the session's thread.
public final class Portal {
  private final PreparedStatement statement;
  private final List<@Nullable Object> parameters;
  private final short[] resultFormats;
  private @Nullable ResultCursor cursor;
  private @Nullable StatementView view;
  private @Nullable Batch batch;
  private int nextRow;
  private boolean finished;
  private @Nullable CursorRows rows;
  private @Nullable List<Column> heldColumns;
  private @Nullable List<Column> knownColumns;
  private boolean scrolls = true;
  private boolean holds;
  private long createdMicros;
  private @Nullable String declaration;

  public Portal(
      PreparedStatement statement, List<@Nullable Object> parameters, short[] resultFormats) {
    this.statement = statement;
    this.parameters = parameters;
    this.resultFormats = resultFormats;
  }

  public Portal declared(boolean toScroll, boolean toHold) {
    scrolls = toScroll;
    holds = toHold;
    return this;
  }

  /// @param sql the DECLARE statement that made the portal
  public Portal declaredBy(String sql) {
    declaration = sql;
    return this;
  }

  /// The statement that `pg_cursors` shows.
  public String shownSql() {
    return declaration == null ? statement().sql() : declaration;
  }

  public Portal createdAt(long micros) {
    createdMicros = micros;
    return this;
  }

  public long createdMicros() {
    return createdMicros;
  }

  public boolean scrolls() {
    return scrolls;
  }

  public boolean holds() {
    return holds;
  }

  public @Nullable CursorRows rows() {
    return rows;
  }

  public void keep(CursorRows opened) {
    rows = opened;
  }

  /// Returns the columns of a cursor that outlives its transaction; null for any other.
  public @Nullable List<Column> heldColumns() {
    return heldColumns;
  }

  /// Returns null if the statement must be planned to find its columns.
  public @Nullable List<Column> knownColumns() {
    return heldColumns != null ? heldColumns : knownColumns;
  }

  /// Stores the columns of a routine's cursor, whose text cannot be planned without the routine's
  /// variables.
  public void knowColumns(List<Column> columns) {
    knownColumns = columns;
  }

  public void holdColumns(List<Column> columns) {
    heldColumns = columns;
  }

  public PreparedStatement statement() {
    return statement;
  }

  public List<@Nullable Object> parameters() {
    return parameters;
  }

  public Arguments arguments() {
    return new Arguments(new ArrayList<>(statement.parameterTypes()), parameters, resultFormats);
  }

  public short[] resultFormats() {
    return resultFormats;
  }

  public @Nullable ResultCursor cursor() {
    return cursor;
  }

  public void open(ResultCursor opened) {
    cursor = opened;
  }

  /// Keeps the statement's view of the data, since other statements may run before the next fetch.
  public void suspend(Transaction transaction, PlannedStatement plan) {
    if (view == null) {
      view = viewOf(transaction, plan);
    }
  }

  static StatementView viewOf(Transaction transaction, PlannedStatement plan) {
    return transaction
        .statements()
        .suspend(transaction.isolation() != IsolationLevel.READ_COMMITTED && !plan.readOnly());
  }

  public boolean isFinished() {
    return finished;
  }

  public void finish() {
    finished = true;
    close();
  }

  /// Hands rows to the encoder.
  ///
  /// @param maxRows 0 means all
  /// @return false when the rows ended, true when there may be more
  public boolean fetch(ResultCursor from, long maxRows, ResultEncoder encoder) {
    long wanted = maxRows == 0 ? Long.MAX_VALUE : maxRows;
    while (wanted > 0) {
      Batch current = batch;
      if (current == null || nextRow == current.size()) {
        current = view == null ? from.next() : view.<@Nullable Batch>read(from::next);
        if (current == null) {
          return false;
        }
        batch = current;
        nextRow = 0;
      }
      int count = (int) Math.min(wanted, current.size() - nextRow);
      encoder.rows(current, nextRow, nextRow + count);
      nextRow += count;
      wanted -= count;
    }
    return true;
  }

  /// Resets the portal to its initial state, because its statement was undone and will run again.
  void rewind() {
    close();
    finished = false;
  }

  public void close() {
    CursorRows kept = rows;
    if (kept != null) {
      kept.close();
    }
    if (view != null) {
      view.close();
      view = null;
    }
    ResultCursor open = cursor;
    cursor = null;
    batch = null;
    if (open != null) {
      open.close();
    }
  }
}
