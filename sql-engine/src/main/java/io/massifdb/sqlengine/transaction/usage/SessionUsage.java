package io.massifdb.sqlengine.transaction.usage;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.state.activity.RunningStatement;
import io.massifdb.sqlengine.state.statistics.StatisticsStore;
import io.massifdb.sqlengine.state.statistics.WrittenRows;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import io.massifdb.sqlfrontend.lexer.SecretWords;
import io.massifdb.systemcatalog.state.Counter;
import io.massifdb.systemcatalog.state.Counts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Counts what one session does: its statements, its transactions, and what its plans read and
/// write. Confined to the session's thread, except for what [NodeUsage] and [#killed] do.
public final class SessionUsage {
  private final NodeUsage node;
  private final CatalogStore catalog;
  private final Clock clock;
  private final SessionUser user;
  private final BlockStatus status;
  private final CatalogView catalogView;
  private final Counters database;
  private final TableCounting tables;
  private final WrittenRows written;
  private final SpillSpace spill;
  private volatile long openedNanos;
  private volatile boolean killed;
  private String userName = "";
  private long userId;
  private long spilledBytes;

  /// Active time of less than a microsecond, carried over to the next statement.
  private long activeNanos;

  private boolean idleInBlock;
  private long endedNanos;

  // The last lookup in the node's registry.
  private @Nullable StatementEntry found;
  private String foundShape = "";

  // The last statement, to which leftover work may still be added.
  private @Nullable StatementEntry last;
  private String lastSql = "";
  private long lastNanos;
  private long lastExecutionNanos;
  private boolean lastFailed;

  /// The statement whose conflict is being repeated.
  private @Nullable StatementEntry undecided;

  public SessionUsage(
      CatalogStore catalog,
      StatisticsStore statistics,
      NodeUsage usage,
      SpillSpace spill,
      Clock clock,
      long databaseId,
      SessionUser user,
      BlockStatus status,
      CatalogView catalogView) {
    this.node = usage;
    this.catalog = catalog;
    this.clock = clock;
    this.user = user;
    this.status = status;
    this.catalogView = catalogView;
    this.database = node.counters.database(databaseId);
    this.written = new WrittenRows(statistics);
    this.tables =
        new TableCounting(
            node.counters, catalog, new TableCounting.OfSession(status, catalogView), written::add);
    this.spill = spill.withListener(this::spilled);
  }

  public TableUsage tables() {
    return tables;
  }

  /// Returns the node's spill space, with this session's files counted.
  public SpillSpace spill() {
    return spill;
  }

  public Counts ofBlock() {
    return tables.ofBlock();
  }

  private void spilled(int files, long bytes) {
    database.add(Counter.TEMPORARY_FILES, files);
    database.add(Counter.TEMPORARY_BYTES, bytes);
    spilledBytes += bytes;
  }

  // ---- the session

  public void opened() {
    openedNanos = clock.monotonicNanos();
    database.add(Counter.SESSIONS, 1);
    node.sessions.add(this);
  }

  /// Notes that an operator terminates the session. Callable from any thread.
  public void killed() {
    killed = true;
  }

  public void closed() {
    if (node.sessions.remove(this)) {
      database.add(Counter.SESSION_MICROS, openMicros());
      database.add(Counter.KILLED_SESSIONS, killed ? 1 : 0);
    }
  }

  void addTo(List<Figure> figures) {
    figures.add(new Figure(database.oid, Counter.OPEN_SESSIONS, 1));
    figures.add(new Figure(database.oid, Counter.SESSION_MICROS, openMicros()));
  }

  /// Restarts the session's time after the counters of a database were reset.
  void restartTime(long databaseId) {
    if (database.oid == databaseId) {
      openedNanos = clock.monotonicNanos();
    }
  }

  private long openMicros() {
    return (clock.monotonicNanos() - openedNanos) / 1000;
  }

  public void transactionEnded(boolean committed) {
    database.add(committed ? Counter.COMMITS : Counter.ROLLBACKS, 1);
    tables.ofBlock().clear();
    written.transactionEnded(committed);
  }

  // ---- statements

  /// Records the planning of a text, which may happen before its run.
  public void planned(String sql, long nanos) {
    entry(sql, sql).planned(nanos);
  }

  public void begins(RunningStatement statement) {
    spilledBytes = 0;
    if (idleInBlock) {
      long idleMicros = Math.max(0, statement.startedNanos() - endedNanos) / 1000;
      database.add(Counter.IDLE_IN_TRANSACTION_MICROS, idleMicros);
    }
  }

  public void ends(RunningStatement statement) {
    idleInBlock = status.inBlock();
    endedNanos = statement.startedNanos() + statement.nanos();
    activeNanos += statement.nanos();
    database.add(Counter.ACTIVE_MICROS, activeNanos / 1000);
    activeNanos %= 1000;
    if (statement.deadlocks() > 0) {
      database.add(Counter.DEADLOCKS, statement.deadlocks());
    }
    String error = errorOf(statement.failure());
    if (SqlState.SYNTAX_ERROR.code().equals(error)) {
      // Do not record text with a syntax error: a password in it cannot be told from a name.
      last = null;
    } else {
      record(statement, error);
    }
  }

  private static @Nullable String errorOf(@Nullable Throwable failure) {
    return switch (failure) {
      case null -> null;
      case SqlException known -> known.state().code();
      case StackOverflowError _ -> SqlState.STATEMENT_TOO_COMPLEX.code();
      case OutOfMemoryError _ -> SqlState.OUT_OF_MEMORY.code();
      default -> SqlState.INTERNAL_ERROR.code();
    };
  }

  @SuppressWarnings("ReferenceEquality") // comparing plans by value would walk them
  private void record(RunningStatement statement, @Nullable String error) {
    StatementEntry entry = last;
    if (entry == null || !statement.isRemainder() || !statement.sql().equals(lastSql)) {
      entry = entry(statement.shape(), statement.executed());
      lastNanos = 0;
      lastExecutionNanos = 0;
    }
    entry.ran(statement, error, spilledBytes, lastNanos, lastExecutionNanos);
    PhysicalPlan plan = statement.plan();
    // A plan shows its constants, so keep none that may hold a secret.
    if (plan != null && plan != entry.plan() && !SecretWords.occurIn(statement.executed())) {
      node.statements.keep(entry, plan, statement.shape().length());
    }
    last = entry;
    lastSql = statement.sql();
    lastNanos += statement.nanos();
    lastExecutionNanos += statement.nanos() - statement.planningNanos();
    lastFailed = error != null;
  }

  /// Notes that the last error is a conflict for which the transaction is repeated.
  public void repeatBegins() {
    if (last != null && lastFailed && undecided != null) {
      last.repeated(); // the client can only get the first conflict
    } else if (lastFailed) {
      undecided = last;
    }
    lastFailed = false;
  }

  /// If the repeat has caught up, the client never sees the error, which then counts as a retry.
  public void repeatEnds(boolean caughtUp) {
    if (undecided != null && caughtUp) {
      undecided.repeated();
    }
    undecided = null;
  }

  @SuppressWarnings("ReferenceEquality") // a prepared statement passes the same object each time
  private StatementEntry entry(String shape, String sql) {
    String name = user.current();
    StatementEntry entry = found;
    if (entry != null && shape == foundShape && name.equals(userName) && !entry.isDropped()) {
      return entry;
    }
    if (!name.equals(userName)) {
      CatalogSnapshot roles =
          catalogView.hasOwnSchemaChanges() ? catalogView.catalog() : catalog.latest();
      userId = roles.role(name).map(RoleDescriptor::id).orElse(RoleDescriptor.BOOTSTRAP_ID);
      userName = name;
    }
    entry = node.statements.entry(shape, sql, userId, userName, database.oid);
    found = entry;
    foundShape = shape;
    return entry;
  }
}
