package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.ResultCursor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.ClosableRows;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.HistoryAccess;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.AsOfTimestamp;
import io.massifdb.sqlengine.transaction.PastSnapshot;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlengine.transaction.user.PolicyInputs;
import io.massifdb.sqlfrontend.bind.context.PastMoments;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.txnlayer.RecentTime;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the reads of the past that a statement of the present contains. Each is a query of its own
/// in a read-only transaction of its own, which
/// [io.massifdb.sqlengine.transaction.KvTransaction#inPast] puts in the place of the session's
/// while that query works. Confined to the session's thread.
public final class PastReads implements PastMoments {
  /// A routine may read at ever new moments, and each snapshot holds a catalog.
  private static final int IDLE_MAX = 4;

  private final SessionContext session;
  private final SessionTransaction transaction;
  private final TransactionCoordinator transactions;
  private final CatalogStore catalogs;
  private final History history;
  private final PlanExecutor executor;

  /// The oldest comes first.
  private final Map<HistoryAccess.Reader, View> views = new LinkedHashMap<>();

  /// The moments of this transaction that were recent when a statement last named them. A cursor
  /// may open its view much later.
  private final Set<HistoryAccess.Reader> recent = new HashSet<>();

  private @Nullable View current;

  /// A snapshot, with what was checked under it.
  public static final class View {
    private final PastSnapshot snapshot;
    private final PolicyInputs policyInputs;
    private int cursors;

    private View(PastSnapshot snapshot, PolicyInputs policyInputs) {
      this.snapshot = snapshot;
      this.policyInputs = policyInputs;
    }

    public CatalogSnapshot catalog() {
      return snapshot.catalog();
    }
  }

  PastReads(
      SessionContext session,
      SessionTransaction transaction,
      TransactionCoordinator transactions,
      CatalogStore catalogs,
      History history,
      PlanExecutor executor) {
    this.session = session;
    this.transaction = transaction;
    this.transactions = transactions;
    this.catalogs = catalogs;
    this.history = history;
    this.executor = executor;
    transaction.shown().activity().afterEachStatement(() -> closeIdle(0));
    transaction.status().onEnd(this::transactionEnded);
  }

  private void transactionEnded(boolean committed) {
    if (committed && transaction.status().isNested()) {
      transaction.anchors().statementEnded(); // a procedure may run for hours
    }
    recent.clear();
    if (!views.isEmpty()) {
      views.values().forEach(it -> it.snapshot.reader().rollback());
      views.clear();
    }
  }

  /// An open snapshot keeps garbage collection from passing it.
  private void closeIdle(int kept) {
    if (views.size() <= kept) {
      return;
    }
    for (Iterator<View> all = views.values().iterator(); all.hasNext() && views.size() > kept; ) {
      View view = all.next();
      if (view.cursors == 0) {
        view.snapshot.reader().rollback();
        all.remove();
      }
    }
  }

  @Override
  public Moment of(AsOf clause) {
    requirePresent();
    HistoryAccess.Reader reader =
        new HistoryAccess.Reader(session.user().current(), millisOf(clause));
    long present = transaction.anchors().millis(() -> transactions.now().millis());
    if (AsOfTimestamp.isRecent(reader.millis(), present)) {
      recent.add(reader);
    } else {
      recent.remove(reader);
    }
    return new Moment(reader, during(view(reader), session.searchPath()::order));
  }

  /// Far from the oracle, intervals count from an estimate if that gives a time which is surely
  /// past.
  private long millisOf(AsOf clause) {
    LongSupplier now = () -> transactions.now().millis();
    EvaluationContext context = executor.evaluation(List.of());
    RecentTime known = transactions.recentTime();
    if (known == null) {
      return AsOfTimestamp.millis(clause, transaction.anchors().millis(now), now, context);
    }
    long issued = known.issued().millis();
    long estimate = known.presentMillis();
    LongSupplier present =
        () ->
            AsOfTimestamp.millis(clause, estimate, () -> Long.MAX_VALUE, context) < issued
                ? estimate
                : now.getAsLong();
    long millis = AsOfTimestamp.millis(clause, transaction.anchors().millis(present), now, context);
    // An earlier clause of the statement may have left an estimate that is slightly ahead.
    return millis < issued ? millis : Math.min(millis, now.getAsLong() - 1);
  }

  private void requirePresent() {
    if (transaction.kv().readsPast()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "a read of the past cannot read at another time");
    }
  }

  private View view(HistoryAccess.Reader reader) {
    View view = views.get(reader);
    if (view == null) {
      closeIdle(IDLE_MAX);
      Transaction begun = transactions.beginAsOf(reader.millis());
      try {
        view = view(begun, reader.role(), recent.contains(reader));
      } catch (RuntimeException | Error e) {
        begun.rollback();
        throw e;
      }
      views.put(reader, view);
    }
    return view;
  }

  /// Returns a role's view of an exact timestamp. It keeps no history and needs no end.
  public View at(Timestamp timestamp, String role) {
    requirePresent();
    return view(history.readAt(timestamp), role, /* isRecent= */ false);
  }

  private View view(Transaction reader, String role, boolean isRecent) {
    return new View(
        new PastSnapshot(reader, catalogs.read(reader), role, isRecent),
        new PolicyInputs(transaction.status(), transaction.kv(), transaction.schema(), history));
  }

  /// Runs work under the rows and the catalog of that time.
  public <T extends @Nullable Object> T during(HistoryAccess.Reader reader, Supplier<T> work) {
    return during(view(reader), work);
  }

  public <T extends @Nullable Object> T during(View view, Supplier<T> work) {
    requirePresent();
    String role = view.snapshot.role();
    Supplier<T> inPast =
        () -> transaction.kv().inPast(view.snapshot, () -> executor.plans().aside(work));
    current = view;
    try {
      // Another role may fetch from a cursor, and must not lend its rights to the cursor's query.
      return role.equals(session.user().current())
          ? inPast.get()
          : session.user().as(Owner.named(role), inPast);
    } finally {
      current = null;
    }
  }

  /// Null unless the work of a read of the past is running.
  @Nullable PolicyInputs policyInputs() {
    return current == null ? null : current.policyInputs;
  }

  public Iterator<RecordValue> query(
      HistoryAccess.Reader reader,
      String sql,
      List<SqlType> types,
      List<@Nullable Object> parameters) {
    return query(view(reader), sql, types, parameters);
  }

  public QueryRows query(
      View view, String sql, List<SqlType> types, List<@Nullable Object> parameters) {
    ResultCursor cursor =
        during(
            view,
            () -> {
              PlannedStatement plan =
                  executor
                      .plans()
                      .forRun(SqlParser.parseOne(sql), new ArrayList<>(types), parameters);
              executor.requireRights(plan);
              executor.requireWritable(plan);
              return executor.open(plan, executor.evaluation(parameters));
            });
    return new QueryRows(view, cursor);
  }

  /// The rows of a query, which are fetched one batch at a time.
  public final class QueryRows implements Iterator<RecordValue>, ClosableRows {
    private final View view;
    private final ResultCursor cursor;
    private final List<SqlType> types;
    private @Nullable Batch batch;
    private int next;
    private boolean closed;

    private QueryRows(View view, ResultCursor cursor) {
      this.view = view;
      this.cursor = cursor;
      this.types = Each.map(cursor.columns(), OutputColumn::type);
      view.cursors++;
    }

    @Override
    public boolean hasNext() {
      if (!closed && (batch == null || next == batch.size())) {
        batch = PastReads.this.<@Nullable Batch>during(view, cursor::next);
        next = 0;
        if (batch == null) {
          close();
        }
      }
      return !closed;
    }

    @Override
    public RecordValue next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      Batch rows = Objects.requireNonNull(batch);
      List<@Nullable Object> values = new ArrayList<>();
      for (int column = 0; column < types.size(); column++) {
        values.add(rows.get(next, column));
      }
      next++;
      return new RecordValue(types, values);
    }

    @Override
    public void close() {
      if (!closed) {
        closed = true;
        view.cursors--;
        cursor.close();
      }
    }
  }
}
