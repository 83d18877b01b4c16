package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.partition.TenantGroups;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.index.IndexIds;
import io.massifdb.ddl.partition.Regrouping;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.ddl.table.StorageKeys;
import io.massifdb.ddl.view.Views;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.bulk.IndexBackfill;
import io.massifdb.execution.bulk.TableProbe;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.execution.InternalExecutor;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.state.authorization.AccessCheck;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.statement.ddl.rows.ColumnBackfill;
import io.massifdb.sqlengine.statement.ddl.rows.DdlJournal;
import io.massifdb.sqlengine.statement.ddl.rows.RowRewrite;
import io.massifdb.sqlengine.statement.ddl.rows.StoredCode;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The work on rows that DDL does inside the session's transaction: it rewrites tables, fills
/// columns and indexes, validates constraints, and fills a table from its query.
public final class DdlRows {
  private final CatalogStore catalogStore;
  private final StatementPlanner planner;
  private final KvTransaction kv;
  private final TransactionSchema schema;
  private final PlanExecutor executor;
  private final DdlContexts contexts;
  private final DdlJournal journal;

  private final InternalExecutor ownStatements;

  public DdlRows(
      CatalogStore catalogStore,
      StatementPlanner planner,
      KvTransaction kv,
      TransactionSchema schema,
      PlanExecutor executor,
      DdlContexts contexts,
      DdlJournal journal) {
    this.journal = journal;
    this.catalogStore = catalogStore;
    this.planner = planner;
    this.kv = kv;
    this.schema = schema;
    this.executor = executor;
    this.contexts = contexts;
    this.ownStatements = executor.internal();
  }

  /// Makes the stored rows fit a change that the transaction has just written to its catalog.
  ///
  /// @param moving see [#moving]
  /// @param concurrent whether writers continue meanwhile; they cannot violate what is checked
  void adapt(
      Statement statement,
      SchemaChange change,
      CatalogSnapshot before,
      IndexBuilds builds,
      List<TableDescriptor> moving,
      boolean concurrent) {
    Set<Long> updated = new TreeSet<>();
    journal.adapting(
        change,
        before,
        () -> {
          for (SchemaChange.Rewrite rewrite : change.rewrites()) {
            RunAs role = rewriter(rewrite.old().id(), /* movesKeys= */ true, statement, before);
            new RowRewrite(executor, rewrite).run(role, before, schema.catalog());
          }
          updated.addAll(backfillColumns(change, statement, before));
        });
    Set<Long> unfilled = new TreeSet<>(builds.inside());
    unfilled.removeAll(builds.empty());
    // This comes before any check, which might read the key's index.
    if (!moving.isEmpty()) {
      Set<Long> keyed =
          Set.copyOf(Each.map(StorageKeys.candidates(change, before), TableDescriptor::id));
      Set<Long> regrouped = Regrouping.tables(change).keySet();
      for (TableDescriptor table : moving) {
        move(table.id(), keyed.contains(table.id()), regrouped.contains(table.id()));
        unfilled.remove(table.id());
      }
    }
    change.newIndexes().stream()
        .filter(index -> unfilled.contains(index.tableId()))
        .forEach(index -> fillInside(index, !updated.contains(index.tableId())));
    change
        .checks()
        .forEach(it -> check(it, concurrent || isEnforcedByWriters(statement, it, before)));
  }

  /// Returns the tables whose rows the statement moves from a hidden row id to their primary key,
  /// or to another tenant group.
  List<TableDescriptor> moving(Statement statement, SchemaChange change, CatalogSnapshot before) {
    if (!(statement instanceof Ddl.Alter alter)) {
      return List.of();
    }
    List<TableDescriptor> candidates = StorageKeys.candidates(change, before);
    List<TableDescriptor> moving = Each.filter(candidates, journal::canRecordMove);
    // ADD PRIMARY KEY can fall back to an index, but ALTER PRIMARY KEY would then do nothing.
    if (moving.size() < candidates.size()
        && Each.any(alter.actions(), it -> it instanceof Ddl.AlterAction.AlterPrimaryKey)) {
      throw new SqlException(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "cannot convert a published table in this transaction")
          .withHint("Run ALTER PRIMARY KEY in a transaction of its own.");
    }
    Map<Long, TableDescriptor> all = Regrouping.tables(change);
    for (TableDescriptor table : all.values()) {
      if (!journal.canRecordMove(table)) {
        throw new SqlException(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "cannot move the published table \"%s\" to another tenant group in this transaction"
                    .formatted(table.name()))
            .withHint("Run the statement in a transaction of its own.");
      }
    }
    moving.forEach(it -> all.put(it.id(), it));
    return List.copyOf(all.values());
  }

  /// Copies the rows once, even if both their key and their group change.
  private void move(long tableId, boolean toPrimaryKey, boolean toGroup) {
    CatalogSnapshot before = schema.catalog();
    TableDescriptor old = before.table(tableId).orElseThrow();
    TableDescriptor target = toPrimaryKey ? StorageKeys.underPrimaryKey(old) : old;
    if (toGroup) {
      target = Regrouping.moved(target, TenantGroups.wantedNumber(before::table, old));
    }
    SchemaChange moved = SchemaChange.of(before.with(target));
    CatalogSnapshot after = IndexIds.madeUnique(before, moved, catalogStore::newId).catalog();
    executor.triggers().requireIdle("ALTER TABLE", before, after);
    schema.change(after, List.of());
    TableDescriptor table = after.table(tableId).orElseThrow();
    if (!table.isPartitioned()
        && executor.bulk().moveRows(old, table, executor.memoryBudget(), ownStatements.evaluation())
            > 0) {
      table.indexes().forEach(it -> fillInside(new SchemaChange.NewIndex(tableId, it.id()), true));
    }
  }

  /// Runs the query of CREATE TABLE AS or REFRESH. Returns the rows written, or -1 if none ran.
  long fillFromQuery(Statement statement, Arguments arguments, CatalogSnapshot before) {
    return switch (statement) {
      case Ddl.CreateTableAs create when create.withData() -> insertRows(create, arguments, before);
      case Ddl.RefreshMaterializedView refresh -> refresh(refresh, arguments, before);
      default -> -1;
    };
  }

  private long insertRows(Ddl.CreateTableAs create, Arguments arguments, CatalogSnapshot before) {
    long rows = -1;
    for (TableDescriptor table : schema.catalog().tablesChangedSince(before)) {
      if (before.table(table.id()).isEmpty()) {
        rows =
            insertRows(table, create.querySql(), arguments, contexts.of(schema.catalog()).rights());
      }
    }
    return rows;
  }

  /// Fills a table from a query; the INSERT sees a materialized view as a table.
  private long insertRows(
      TableDescriptor table, String querySql, Arguments arguments, Rights reader) {
    String columns =
        table.visibleColumns().stream()
            .map(column -> Names.quoted(column.name()))
            .collect(Collectors.joining(", ", " (", ") "));
    return ownStatements.runWithoutKeyActions(
        table.isMaterializedView() ? ownerOf(table.id()) : RunAs.CALLER,
        "INSERT INTO " + StoredText.relation(table.id()) + columns + querySql,
        arguments,
        asTable(table),
        reader);
  }

  private CatalogSnapshot asTable(TableDescriptor table) {
    return table.isMaterializedView() ? schema.catalog().with(table.asTable()) : schema.catalog();
  }

  private long refresh(
      Ddl.RefreshMaterializedView statement, Arguments arguments, CatalogSnapshot before) {
    DdlContext context = contexts.of(schema.catalog());
    TableDescriptor view = Views.materializedView(statement, context);
    // The planner inlines routines, so it must not see the search path of a mere maintainer either.
    return context.rights().ownsRelation(view)
        ? refill(view, statement.withData(), arguments, before)
        : ownStatements.call(
            ownerOf(view.id()), _ -> refill(view, statement.withData(), arguments, before));
  }

  private long refill(
      TableDescriptor view, boolean withData, Arguments arguments, CatalogSnapshot before) {
    if (before.table(view.id()).orElseThrow().primary().id() == view.primary().id()) {
      ownStatements.runWithoutKeyActions(
          ownerOf(view.id()), "DELETE FROM " + qualified(view.id()), asTable(view));
    }
    String sql = view.viewSql();
    if (withData && sql != null) {
      CatalogSnapshot catalog = schema.catalog();
      Rights owner = contexts.of(catalog).rights().ofViewOwner(view.owner());
      AccessCheck.require(
          executor.plans().under(catalog, sql, List.of(), owner).accesses().stream()
              .filter(Access.OnRelation.class::isInstance)
              .toList(),
          catalog,
          catalog,
          owner);
      return insertRows(view, sql, arguments, owner);
    }
    return -1;
  }

  /// Returns the tables that were updated in place, which leaves entries in their new indexes.
  private Set<Long> backfillColumns(
      SchemaChange change, Statement statement, CatalogSnapshot before) {
    Set<Long> updated = new TreeSet<>();
    for (long table : ColumnBackfill.tables(change)) {
      ColumnBackfill fill =
          new ColumnBackfill(executor, schema, catalogStore::newId, change, table);
      boolean copied = fill.run(rewriter(table, /* movesKeys= */ false, statement, before));
      if (!copied) {
        updated.add(table);
      }
    }
    return updated;
  }

  private void fillInside(SchemaChange.NewIndex index, boolean isEmpty) {
    TableDescriptor table = schema.catalog().table(index.tableId()).orElseThrow();
    IndexDescriptor descriptor = table.findIndex(index.indexId()).orElseThrow();
    ownStatements.run(
        ownerOf(table.id()), evaluation -> fill(table, descriptor, isEmpty, evaluation));
  }

  private void fill(
      TableDescriptor table,
      IndexDescriptor descriptor,
      boolean isEmpty,
      EvaluationContext evaluation) {
    TableLayout layout = planner.indexedLayout(table, schema.catalog());
    kv.open().statements().begin();
    if (isEmpty
        && executor
            .bulk()
            .buildIndex(table, layout, descriptor, executor.memoryBudget(), evaluation)) {
      return;
    }
    var _ =
        IndexBackfill.runAll(DataAccess.guarding(kv.open()), layout, descriptor.id(), evaluation);
  }

  /// Whether all writers already enforce the constraint. If so, rows written during the check are
  /// valid, and the commit need not validate the check's reads.
  private boolean isEnforcedByWriters(
      Statement statement, SchemaChange.NewCheck check, CatalogSnapshot before) {
    return DdlLocks.onlyValidates(statement)
        && schema
            .committed()
            .table(check.tableId())
            .filter(it ->
                before
                    .table(it.id())
                    .filter(own -> constraints(it).equals(constraints(own)))
                    .isPresent())
            .isPresent();
  }

  private static Set<String> constraints(TableDescriptor table) {
    return Stream.of(
            table.checks().stream()
                .filter(CheckConstraint::enforced)
                .map(CheckConstraint::expressionSql),
            table.foreignKeys().stream()
                .filter(ForeignKey::enforced)
                .map(it -> Long.toString(it.oid())),
            table.columns().stream()
                .filter(ColumnDescriptor::rejectsNull)
                .map(it -> "NOT NULL " + it.id()))
        .flatMap(it -> it)
        .collect(Collectors.toSet());
  }

  private boolean isViolated(SchemaChange.NewCheck check, boolean keptByWriters) {
    if (keptByWriters) {
      return kv.open()
          .reads()
          .withoutValidation(() ->
              ownStatements.ownValue(ownerOf(check.definerId()), ofViolation("1", check)) != null);
    }
    return schema
            .catalog()
            .table(check.tableId())
            .filter(it -> !canSkipCheck(check, it))
            .isPresent()
        && ownStatements.define(ownerOf(check.definerId()), ofViolation("1", check)) > 0;
  }

  /// Whether the check can be skipped because the table is empty, which saves planning a query. A
  /// user's CHECK is never skipped, since planning it may find an error.
  private boolean canSkipCheck(SchemaChange.NewCheck check, TableDescriptor table) {
    return !check.error().apply(table).state().equals(SqlState.CHECK_VIOLATION)
        && !table.isPartitioned()
        && TableProbe.count(table, kv.open(), 1) == 0;
  }

  private String ofViolation(String value, SchemaChange.NewCheck check) {
    return ofViolation(value, check, "");
  }

  /// @param more further conditions, each after an AND
  private String ofViolation(String value, SchemaChange.NewCheck check, String more) {
    return "SELECT %s FROM %s AS %s WHERE (%s)%s LIMIT 1"
        .formatted(value, qualified(check.tableId()), SchemaChange.ROW, check.violated(), more);
  }

  private void check(SchemaChange.NewCheck check, boolean keptByWriters) {
    CatalogSnapshot catalog = schema.catalog();
    TableDescriptor table = catalog.table(check.tableId()).orElse(null);
    if (table == null
        || !table.isPartitioned()
        || !Each.any(table.visibleColumns(), ColumnDescriptor::isComputedOnRead)) {
      checkRows(check, keptByWriters);
      return;
    }
    // A partition may compute a virtual column by its own expression, which only a query that names
    // the partition uses.
    String detail = check.detail();
    for (TableDescriptor leaf : PartitionTree.leaves(catalog, table)) {
      checkRows(
          new SchemaChange.NewCheck(
              leaf.id(),
              PartitionTree.text(table, check.violated(), leaf),
              check.error(),
              detail == null ? null : PartitionTree.text(table, detail, leaf),
              check.definerId()),
          keptByWriters);
    }
  }

  private void checkRows(SchemaChange.NewCheck check, boolean keptByWriters) {
    if (!isViolated(check, keptByWriters)) {
      return;
    }
    RunAs owner = ownerOf(check.definerId());
    TableDescriptor holder = schema.catalog().table(check.tableId()).orElseThrow();
    String within = "";
    String partition = SchemaChange.ROW + ".tableoid";
    if (PartitionTree.showsLeaves(holder)
        && ownStatements.ownValue(owner, ofViolation(partition, check)) instanceof Long id) {
      holder = schema.catalog().table(id).orElseThrow();
      within = " AND %s OPERATOR(pg_catalog.=) '%s'".formatted(partition, id);
    }
    SqlException error = check.error().apply(holder);
    String detail = check.detail();
    throw detail != null
            && ownStatements.ownValue(owner, ofViolation(detail, check, within))
                instanceof String text
        ? error.withDetail(text)
        : error;
  }

  private RunAs.OwningRole ownerOf(long id) {
    CatalogSnapshot catalog = schema.catalog();
    return RunAs.ownerOf(catalog.relation(id).orElseThrow(), catalog);
  }

  /// Chooses the role for a rewrite, which computes both the DEFAULT or USING of an ALTER TABLE and
  /// the table's own expressions in one pass. It keeps the caller's rights, as in PostgreSQL, only
  /// if it can run no code of another role.
  private RunAs rewriter(
      long tableId, boolean movesKeys, Statement statement, CatalogSnapshot before) {
    TableDescriptor table = schema.catalog().table(tableId).orElseThrow();
    if (!(statement instanceof Ddl.Alter)) {
      return ownerOf(tableId);
    }
    return StoredCode.runsInRewrite(
            before.table(tableId).orElse(table), table, movesKeys, schema.catalog())
        ? new RunAs.InPlaceOfCaller(ownerOf(tableId).role())
        : RunAs.CALLER;
  }

  private String qualified(long tableId) {
    CatalogSnapshot catalog = schema.catalog();
    return Names.ownRows(catalog.table(tableId).orElseThrow(), catalog);
  }
}
