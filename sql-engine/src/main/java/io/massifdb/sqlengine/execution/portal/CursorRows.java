package io.massifdb.sqlengine.execution.portal;

import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.memory.SessionMemory;
import io.massifdb.execution.spill.PagedRows;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.DeferredWork;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlfrontend.tree.Scrolling;
import io.massifdb.txnlayer.StatementView;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The rows and the position of a declared cursor. The position is 0 before the first row, n on the
/// n-th row, and the row count plus one after the last. Rows already read are kept as long as the
/// cursor can move backward.
public final class CursorRows {
  /// The estimated memory of the portal and of operators that have not yet read anything.
  private static final long CURSOR_BYTES = 4 << 10;

  /// A query's current batch is charged at most 1/BATCH_SHARE of the memory limit. Many cursors
  /// then still reach the limit, while one cursor over wide rows works whenever the plain query
  /// does.
  private static final int BATCH_SHARE = 8;

  /// What a cursor that was not declared SCROLL keeps at most. It is less than a page of
  /// [PagedRows], so such a cursor writes no file.
  private static final long SMALL_BYTES = 64 << 10;

  private final List<SqlType> types;
  private final CursorShape shape;
  private final @Nullable StatementView view;
  private final @Nullable FetchedKeys keys;
  private final boolean mayRepeatRows;
  private Scrolling scrolling;
  private final PagedRows rows;
  private final SessionMemory memory;
  private SessionMemory.@Nullable Values parameters;
  private long reservedBytes;
  private @Nullable ResultCursor source;
  private @Nullable Batch batch;
  private int nextInBatch;

  private long position;

  public CursorRows(
      ResultCursor source,
      KvTransaction kv,
      CatalogView catalogView,
      DeferredWork deferredWork,
      PlannedStatement plan,
      Scrolling scrolling,
      SessionMemory memory,
      SpillSpace spill) {
    this.source = source;
    this.view = Portal.viewOf(kv.open(), plan);
    this.types = plan.types();
    this.shape = CursorShape.of(plan.columns());
    this.keys =
        shape.keyTables().isEmpty() ? null : new FetchedKeys(kv, catalogView, deferredWork, shape);
    this.mayRepeatRows = joins(plan.plan());
    this.scrolling = scrolling;
    this.memory = memory;
    this.rows = new PagedRows(types, memory, spill);
  }

  /// Creates a cursor that is filled through [#append], for a statement that runs to completion at
  /// once.
  public CursorRows(List<Column> columns, SessionMemory memory, SpillSpace spill) {
    this.view = null;
    this.types = Each.map(columns, Column::type);
    this.shape = CursorShape.of(columns);
    this.keys = null;
    this.mayRepeatRows = true;
    this.scrolling = Scrolling.ALWAYS;
    this.memory = memory;
    this.rows = new PagedRows(types, memory, spill);
  }

  private static boolean joins(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Binary
        || plan instanceof PhysicalPlan.LookupJoin
        || Each.any(plan.children(), CursorRows::joins);
  }

  /// Charges the cursor and its parameter values to the session's memory. Closes the cursor if they
  /// do not fit.
  public CursorRows counted(List<@Nullable Object> values) {
    try {
      reserveFor(null);
      parameters = memory.hold(values);
      return this;
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private void reserveFor(@Nullable Batch underWay) {
    long bytes =
        CURSOR_BYTES
            + (underWay == null
                ? 0
                : Math.min(underWay.memoryBytes(), memory.limitBytes() / BATCH_SHARE));
    memory.reserve(bytes - reservedBytes);
    reservedBytes = bytes;
  }

  public void append(@Nullable Object[] row) {
    rows.append(row);
  }

  CursorShape shape() {
    return shape;
  }

  /// Returns the current key of the fetched row, or null if the cursor is not on a row.
  @Nullable List<@Nullable Object> currentKey(long tableId) {
    return isOnRow() && keys != null
        ? keys.current(tableId, shape.key(rows.get(position - 1), tableId), position, mayRepeatRows)
        : null;
  }

  /// Moves the cursor, passes the fetched rows to the sink, and returns their number.
  ///
  /// @param sink null for MOVE
  public long fetch(String direction, long count, @Nullable Consumer<@Nullable Object[]> sink) {
    return switch (direction) {
      case "forward" -> walk(count, sink);
      case "backward" -> walk(-count, sink);
      case "absolute" -> {
        if (count < 0) {
          readAll();
          if (count < -1) {
            requireKept();
          }
        }
        yield to(count < 0 ? rows.size() + 1 + count : count, sink);
      }
      case "relative" -> to(position + count, sink);
      default -> throw new AssertionError("unknown direction " + direction);
    };
  }

  private long walk(long count, @Nullable Consumer<@Nullable Object[]> sink) {
    if (count == 0) {
      return to(position, sink);
    }
    long found = 0;
    while (found < Math.abs(count) && to(position + Long.signum(count), sink) == 1) {
      Work.checkpoint();
      found++;
    }
    return found;
  }

  private long to(long wanted, @Nullable Consumer<@Nullable Object[]> sink) {
    if (wanted < position) {
      requireKept();
    }
    position = wanted <= 0 ? 0 : has(wanted) ? wanted : rows.size() + 1;
    if (!isOnRow()) {
      return 0;
    }
    if (sink != null) {
      sink.accept(Arrays.copyOf(rows.get(position - 1), shape.shown().size()));
    }
    return 1;
  }

  private boolean isOnRow() {
    return position >= 1 && position <= rows.size();
  }

  private void requireKept() {
    if (scrolling == Scrolling.NEVER) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "cursor can only scan forward",
          null,
          "Declare it with SCROLL option to enable backward scan.");
    }
  }

  private boolean has(long number) {
    while (rows.size() < number && read()) {
      // Everything happens in the condition.
    }
    return rows.size() >= number;
  }

  /// Reads all remaining rows, after which the cursor no longer needs its transaction.
  public void hold() {
    closeKeys();
    Scrolling declared = scrolling;
    scrolling = Scrolling.ALWAYS;
    readAll();
    scrolling = declared;
  }

  private void readAll() {
    while (read()) {
      // Everything happens in the condition.
    }
  }

  private boolean read() {
    ResultCursor from = source;
    if (from == null || view == null) {
      return false;
    }
    Batch current = batch;
    if (current == null || nextInBatch == current.size()) {
      current = view.<@Nullable Batch>read(from::next);
      if (source == null) {
        // A routine in the query has closed this cursor.
        return false;
      }
      batch = current;
      nextInBatch = 0;
      reserveFor(current);
      if (current == null) {
        closeQuery();
        return false;
      }
    }
    @Nullable Object[] row = new @Nullable Object[types.size()];
    for (int column = 0; column < row.length; column++) {
      row[column] = current.get(nextInBatch, column);
    }
    nextInBatch++;
    if (!wasChanged(row, view)) {
      if (scrolling == Scrolling.WHILE_SMALL && rows.newestBytes() > SMALL_BYTES) {
        scrolling = Scrolling.NEVER;
      }
      if (scrolling == Scrolling.NEVER) {
        rows.discardNewest();
      }
      rows.append(row);
    }
    return true;
  }

  /// As in PostgreSQL, a locking cursor skips a row that its own transaction has changed since.
  private boolean wasChanged(@Nullable Object[] row, StatementView opened) {
    if (keys == null || shape.lockedTables().isEmpty()) {
      return false;
    }
    if (Each.any(shape.lockedTables(), id -> keys.wasChanged(id, shape.key(row, id), opened))) {
      return true;
    }
    keys.reachedUnchanged(rows.size() + 1);
    return false;
  }

  private void closeKeys() {
    if (keys != null) {
      keys.close();
    }
  }

  void close() {
    closeKeys();
    memory.release(reservedBytes);
    reservedBytes = 0;
    try (rows) {
      closeQuery();
    }
  }

  private void closeQuery() {
    if (parameters != null) {
      parameters.close();
    }
    ResultCursor open = source;
    if (view != null) {
      view.close();
    }
    source = null;
    batch = null;
    if (open != null) {
      open.close();
    }
  }
}
