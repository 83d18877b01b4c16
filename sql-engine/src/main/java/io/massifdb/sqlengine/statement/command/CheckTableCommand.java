package io.massifdb.sqlengine.statement.command;

import io.massifdb.catalog.CatalogDependencies;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.execution.Executor;
import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.bulk.BulkServices;
import io.massifdb.execution.check.IndexCheck;
import io.massifdb.execution.check.Problem;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.context.RowIdSource;
import io.massifdb.execution.reference.ReferenceEvents;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.planner.peek.RunValues;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.portal.TextRows;
import io.massifdb.sqlengine.execution.retry.Attempts;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.state.plancache.PlanCache;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.bind.context.PastMoments;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Utility;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.systemcatalog.SystemTables;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.calcite.sql.SqlIdentifier;

/// Runs CHECK TABLE. All its reads belong to one statement of the session's transaction, so they
/// share a snapshot at every isolation level.
public final class CheckTableCommand {
  private static final List<String> COLUMNS =
      List.of("table_name", "problem", "object_name", "row_key", "detail");

  /// The session's planner settings are ignored, since they could make a join quadratic.
  private static final PlannerSettings SETTINGS = PlannerSettings.without(Technique.FLOWS);

  private final SessionContext session;
  private final TransactionCoordinator transactions;
  private final StatementPlanner planner;
  private final PlanCache plans;
  private final RowIdSource rowIds;
  private final SpillSpace spill;
  private final BlockStatus status;
  private final KvTransaction kv;
  private final TransactionSchema transactionSchema;
  private final TransactionLocks locks;
  private final Attempts attempts;
  private final PlanExecutor executor;
  private final List<TableDescriptor> tables;

  /// Resolves the names; the user must own all the tables.
  public CheckTableCommand(
      SessionContext session,
      TransactionCoordinator transactions,
      StatementPlanner planner,
      PlanCache plans,
      RowIdSource rowIds,
      SpillSpace spill,
      BlockStatus status,
      KvTransaction kv,
      TransactionSchema transactionSchema,
      TransactionLocks locks,
      Attempts attempts,
      PlanExecutor executor,
      Utility.CheckTable statement) {
    this.session = session;
    this.transactions = transactions;
    this.planner = planner;
    this.plans = plans;
    this.rowIds = rowIds;
    this.spill = spill;
    this.status = status;
    this.kv = kv;
    this.transactionSchema = transactionSchema;
    this.locks = locks;
    this.attempts = attempts;
    this.executor = executor;
    this.tables =
        statement.tables().stream()
            .map(this::ownedTable)
            .flatMap(it -> PartitionTree.leaves(transactionSchema.catalog(), it).stream())
            .distinct()
            .toList();
  }

  private boolean isSystem(List<String> parts) {
    List<String> path = session.searchPath().all();
    if (CatalogNames.relation(parts, transactionSchema.catalog(), session.databaseId(), path)
        .isPresent()) {
      return false;
    }
    SystemTables system = planner.systemTables();
    String name = parts.getLast();
    return parts.size() > 1
        ? system.find(parts.get(parts.size() - 2), name).isPresent()
        : system.findInPgCatalog(name).isPresent();
  }

  public static List<Column> columns() {
    return COLUMNS.stream().map(TextRows::column).toList();
  }

  private TableDescriptor ownedTable(SqlIdentifier name) {
    if (isSystem(name.names)) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "\"" + name.names.getLast() + "\" is a system relation",
          "Its rows are computed, not stored, so there is nothing to check.",
          null);
    }
    TableDescriptor table = session.searchPath().table(name);
    SchemaDescriptor schema = transactionSchema.catalog().schema(table.schemaId()).orElseThrow();
    if (!session.user().rights().mayUse(schema)) {
      throw Rights.denied("schema", schema.name());
    }
    if (table.isView()) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "\"" + table.name() + "\" is not a table or materialized view");
    }
    if (!session.user().rights().ownsRelation(table)) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "must be owner of " + table.kindName() + " " + table.name());
    }
    return table;
  }

  /// Emits one row with the values of [#COLUMNS] for each problem.
  public void run(Consumer<String[]> rows) {
    if (attempts.isAlone()) {
      status.readOnlyHint();
    }
    Set<Long> read = new TreeSet<>();
    for (TableDescriptor table : tables) {
      read.add(table.id());
      PartitionTree.foreignKeys(transactionSchema.catalog(), table)
          .forEach(key -> read.add(key.referencedTableId()));
    }
    transactionSchema.noteUse(read);
    locks.require(read.stream().map(id -> LockName.object(id).in(LockMode.ACCESS_SHARE)).toList());
    kv.open().statements().begin();
    kv.applyLockTimeout();
    for (TableDescriptor table : tables) {
      Consumer<Problem> report =
          it ->
              rows.accept(
                  new String[] {
                    table.name(), it.kind().label(), it.object(), it.row(), it.detail()
                  });
      executor
          .internal()
          .run(
              RunAs.ownerOf(table, transactionSchema.catalog()),
              _ -> kv.open().mirrors().bypass(() -> check(table, report)));
    }
  }

  private void check(TableDescriptor table, Consumer<Problem> report) {
    ExecutionContext context = context();
    BulkServices bulk =
        new BulkServices(
            transactions,
            context.memory(),
            spill,
            context.evaluation(),
            session.interruption()::check);
    TableLayout layout = planner.indexedLayout(table, transactionSchema.catalog());
    // A query would fail on a row that cannot be decoded.
    if (new IndexCheck(layout, context.data(), bulk, report).run()) {
      new ConstraintCheck(
              table, transactionSchema.catalog(), this::open, context.evaluation(), report)
          .run();
    }
  }

  private ExecutionContext context() {
    return new ExecutionContext(
        DataAccess.of(kv.open()),
        executor.evaluation(List.of()),
        executor.memoryBudget(),
        spill,
        rowIds,
        planner.systemTables(),
        executor::systemContext,
        null,
        new ReferenceEvents());
  }

  private ResultCursor open(String sql, CatalogSnapshot catalog) {
    // The prefix keeps these plans apart from those of users' queries with the same text.
    PlanCache.Key key =
        new PlanCache.Key(
            "CHECK TABLE " + sql,
            session.databaseId(),
            session.searchPath().all(),
            List.of(),
            SETTINGS,
            null);
    PlannedStatement planned =
        transactionSchema.hasOwnSchemaChanges()
            ? plan(sql, catalog)
            : plans.get(key, catalog, () -> plan(sql, catalog));
    return Executor.execute(planned.plan(), context());
  }

  private PlannedStatement plan(String sql, CatalogSnapshot catalog) {
    return planner.plan(
        SqlParser.parseOne(sql),
        catalog,
        session.databaseId(),
        session.searchPath().all(),
        List.of(),
        SETTINGS,
        null,
        null,
        Variables.NONE,
        new CatalogDependencies(),
        RunValues.NONE,
        PastMoments.NONE);
  }
}
