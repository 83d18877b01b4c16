package io.massifdb.sqlengine.statement.subscription;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.partition.InheritedIdentities;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.index.IndexIds;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.bulk.TableProbe;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.call.Effect;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.effects.PlanEffects;
import io.massifdb.sqlengine.execution.OwnerWork;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.state.plancache.RoutineEffects;
import io.massifdb.sqlengine.statement.copy.CopyIn;
import io.massifdb.sqlengine.statement.copy.CopyOptions;
import io.massifdb.sqlengine.statement.copy.CopyRunner;
import io.massifdb.sqlengine.statement.lifecycle.StatementLifecycle;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Writes the rows that a subscription has received, in the transaction of its worker's session.
///
/// The writes pass no check of privileges or policies, since a superuser has set them up. But the
/// table's defaults, checks, index expressions and triggers are code of its owner, so callers wrap
/// all work on a table in [#asOwnerOf]. Confined to the session's thread.
public final class ReplicaWrites {
  /// The relation under which a statement of [#write] finds its rows. Its columns are `v0`, `v1`
  /// and so on.
  public static final String ROWS = Names.quoted(StoredRows.SCHEMA) + ".received";

  private static final String ROWS_NAME = "received";

  private final SessionContext session;
  private final CatalogStore catalogStore;
  private final SessionTransaction transaction;
  private final PlanExecutor executor;
  private final StatementLifecycle lifecycle;
  private final CopyRunner copies;

  public ReplicaWrites(
      SessionContext session,
      CatalogStore catalogStore,
      SessionTransaction transaction,
      PlanExecutor executor,
      StatementLifecycle lifecycle,
      CopyRunner copies) {
    this.session = session;
    this.catalogStore = catalogStore;
    this.transaction = transaction;
    this.executor = executor;
    this.lifecycle = lifecycle;
    this.copies = copies;
  }

  /// Runs work as one statement of the open block. The other methods are for such work.
  ///
  /// @param shown the text for `pg_stat_activity`
  public void statement(String shown, Runnable work) {
    lifecycle.attempt(shown, false, _ -> work.run());
  }

  public Transaction transaction() {
    return transaction.kv().open();
  }

  public CatalogSnapshot catalog() {
    return transaction.schema().catalog();
  }

  public EvaluationContext evaluation() {
    return executor.evaluation(List.of());
  }

  /// Locks the tables that `wanted` finds in the catalog, until the catalog stays the same.
  public void lock(Function<CatalogSnapshot, List<TableDescriptor>> wanted, LockMode mode) {
    while (!transaction
        .locks()
        .admit(Each.map(wanted.apply(catalog()), it -> LockName.object(it.id()).in(mode)), true)) {
      session.interruption().check();
    }
  }

  /// Runs work with the rights of the table's owner. It can leave nothing in the session.
  public <T extends @Nullable Object> T asOwnerOf(TableDescriptor table, Supplier<T> work) {
    return new OwnerWork(session, transaction.deferred().references())
        .get(
            RunAs.ownerOf(table, catalog()),
            () -> {
              session.user().foreignCode().requireNoneInReplica(table);
              return work.get();
            });
  }

  /// Runs work, and undoes it if it returns false.
  public boolean tentatively(BooleanSupplier work) {
    transaction.savepoints().beginSubtransaction();
    boolean keep = work.getAsBoolean();
    transaction.savepoints().endSubtransaction(keep);
    return keep;
  }

  /// Runs work under other settings.
  public <T extends @Nullable Object> T withSettings(Map<String, String> values, Supplier<T> work) {
    List<DefaultSetting> clauses = new ArrayList<>();
    values.forEach((name, value) -> {
      if (!value.equals(session.settings().get(name))) {
        clauses.add(new DefaultSetting(0, name, value));
      }
    });
    return session.settings().during(clauses, work);
  }

  /// Runs work that tells values apart by their texts, which the database's settings may shorten.
  public <T extends @Nullable Object> T withExactFloats(Supplier<T> work) {
    boolean exact = Integer.parseInt(session.settings().get("extra_float_digits")) > 0;
    return exact ? work.get() : withSettings(Map.of("extra_float_digits", "1"), work);
  }

  /// Plans a statement that reads [#ROWS] with columns of these types.
  public PlannedStatement planWrite(TableDescriptor table, String sql, List<SqlType> types) {
    return plan(forReplica(table, Trigger::forEachRow), sql, types);
  }

  PlannedStatement plan(CatalogSnapshot catalog, String sql, List<SqlType> types) {
    List<String> names = IntStream.range(0, types.size()).mapToObj(i -> "v" + i).toList();
    return executor.plans().lookingUp(new StoredRows(ROWS_NAME, names, types), sql, catalog);
  }

  /// Returns the strongest effect of a plan's defaults and checks. A routine that is not immutable
  /// counts as one that reads tables.
  public Effect effectOf(PlannedStatement plan) {
    RoutineEffects routines =
        new RoutineEffects(catalog(), session.databaseId(), session.searchPath().all());
    return PlanEffects.strongest(
        plan.plan(), id -> routines.apply(id) == Effect.NONE ? Effect.NONE : Effect.TABLES);
  }

  /// A plan of [#planWrite], with the rows that it finds in [#ROWS].
  public record Write(PlannedStatement plan, List<SqlType> types, List<@Nullable Object[]> rows) {}

  /// Returns how many rows the write has changed.
  public long write(Write write) {
    try (RowSpool rows = executor.spool(write.types(), write.rows())) {
      return write(write.plan(), rows);
    }
  }

  long write(PlannedStatement plan, RowSpool rows) {
    try (ResultCursor cursor = drained(plan, rows)) {
      executor.runKeyActionsAndTriggers(cursor.references());
      return cursor.rowCount();
    }
  }

  /// Runs two writes, and then the AFTER triggers of both. Returns how many rows the first has
  /// changed.
  public long writeBoth(Write first, Write second) {
    try (RowSpool firstRows = executor.spool(first.types(), first.rows());
        RowSpool secondRows = executor.spool(second.types(), second.rows());
        ResultCursor one = drained(first.plan(), firstRows);
        ResultCursor other = drained(second.plan(), secondRows)) {
      executor.runKeyActionsAndTriggers(one.references());
      executor.runKeyActionsAndTriggers(other.references());
      return one.rowCount();
    }
  }

  private ResultCursor drained(PlannedStatement plan, RowSpool rows) {
    return executor.retries().drained(() -> open(plan, rows), _ -> {}, () -> true, () -> {});
  }

  ResultCursor open(PlannedStatement plan, RowSpool rows) {
    return executor.openNested(plan, evaluation(), Map.of(ROWS_NAME, rows), true);
  }

  /// Returns the first row of a query with parameters, or null if it has none.
  public @Nullable Object @Nullable [] firstRow(
      String sql, List<SqlType> types, List<@Nullable Object> values) {
    PlannedStatement plan = executor.plans().withoutPolicies(sql, new ArrayList<>(types));
    try (ResultCursor cursor = executor.open(plan, executor.evaluation(values))) {
      Batch batch = cursor.next();
      return batch == null ? null : batch.datums(0);
    }
  }

  /// Gives an empty table new indexes that only this transaction knows, so that the next copy into
  /// it is ingested (ADR 0043). That locks the table as TRUNCATE does. It leaves alone a table with
  /// rows, and one whose change streams would take the new indexes for a truncation.
  public void prepareIngestion(long tableId) {
    if (!mayReplace(tableId)) {
      return;
    }
    transaction
        .schema()
        .runDdl(() -> {
          transaction
              .locks()
              .lockForDdl(
                  List.of(
                      LockName.object(tableId).in(LockMode.ACCESS_EXCLUSIVE),
                      LockName.definition(tableId).in(LockMode.EXCLUSIVE)));
          transaction.kv().open().statements().begin();
          if (mayReplace(tableId)) {
            CatalogSnapshot before = catalog();
            SchemaChange emptied =
                SchemaChange.of(
                    before.with(Truncation.emptied(before.table(tableId).orElseThrow())));
            transaction
                .schema()
                .change(
                    IndexIds.madeUnique(before, emptied, catalogStore::newId).catalog(), List.of());
          }
        });
  }

  private boolean mayReplace(long tableId) {
    TableDescriptor table = catalog().table(tableId).orElse(null);
    transaction.kv().open().statements().begin();
    return table != null
        && !table.isPartitioned()
        && Truncation.mayMove(table)
        && PublishedTable.of(table, catalog()).isEmpty()
        && TableProbe.count(table, transaction.kv().open(), 1) == 0;
  }

  /// Begins to load the text format of COPY into these columns.
  public CopyIn beginCopy(TableDescriptor table, List<ColumnDescriptor> columns) {
    CatalogSnapshot catalog = forReplica(table, _ -> true);
    return copies.load(
        table,
        columns,
        CopyOptions.of(Map.of(), TextEncoding.UTF8),
        (sql, types) -> executor.plans().under(catalog, sql, types),
        false);
  }

  /// Begins a copy like [#beginCopy] that leaves out the rows which the table has already.
  public CopyCompletion beginCompletion(TableDescriptor table, List<ColumnDescriptor> columns) {
    return new CopyCompletion(this, executor, table, columns);
  }

  /// Others may write to the table meanwhile, which does not fail this transaction.
  public boolean hasRows(TableDescriptor table) {
    String sql = "SELECT 1 FROM " + Names.ownRows(table, catalog()) + " LIMIT 1";
    return asOwnerOf(table, () -> firstRow(sql, List.of(), List.of()) != null);
  }

  /// Returns the catalog in which the table has only what applies to a replica's writes. Foreign
  /// keys and triggers that do not fire would keep the plan from batching and ingesting its rows.
  /// An identity column takes the publisher's values also in an UPDATE.
  CatalogSnapshot forReplica(TableDescriptor root, Predicate<Trigger> mayFire) {
    CatalogSnapshot catalog = catalog();
    for (TableDescriptor table : PartitionTree.subtree(catalog, root)) {
      TableDescriptor plain =
          withOpenIdentities(InheritedIdentities.of(catalog, table))
              .withForeignKeys(List.of())
              .withTriggers(
                  table.triggers().without(it -> !it.mode().firesIn(true) || !mayFire.test(it)))
              .withVersion(table.version());
      catalog = plain.equals(table) ? catalog : catalog.with(plain);
    }
    return catalog;
  }

  private static TableDescriptor withOpenIdentities(TableDescriptor table) {
    return table.withColumns(
        Each.map(
            table.columns(),
            it ->
                it.filling() == ColumnDescriptor.Filling.IDENTITY_ALWAYS
                    ? it.withFilling(ColumnDescriptor.Filling.IDENTITY_BY_DEFAULT)
                    : it));
  }
}
