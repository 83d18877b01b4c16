package io.massifdb.sqlengine.schemachange;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.DdlStatements;
import io.massifdb.ddl.Definitions;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.index.IndexIds;
import io.massifdb.ddl.partition.PartitionUpkeep;
import io.massifdb.ddl.publication.ReplicatedTables;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.ddl.type.DroppedFields;
import io.massifdb.ddl.type.TableRowTypes;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.sqlengine.authorization.Authorizer;
import io.massifdb.sqlengine.authorization.OwnerWork;
import io.massifdb.sqlengine.authorization.TypeUsage;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.largeobject.LargeObjectOwners;
import io.massifdb.sqlengine.prepared.Arguments;
import io.massifdb.sqlengine.replication.ReplicationDdl;
import io.massifdb.sqlengine.replication.record.DdlJournal;
import io.massifdb.sqlengine.schedule.ScheduleOwners;
import io.massifdb.sqlengine.session.SessionContext;
import io.massifdb.sqlengine.session.SqlServices;
import io.massifdb.sqlengine.transaction.Attempts;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Runs DDL: computes the next catalog, writes it in the session's transaction, and after the commit
 * {@link DdlCommit} tells all nodes before the statement is acknowledged. Three ways, by how much
 * two versions of a table differ:
 *
 * <ul>
 *   <li>Others cannot see the table yet, or what changes means nothing to them (a name, a default):
 *       the catalog is changed, that is all.
 *   <li>Columns, constraints and the place of the rows: the table is fenced, so that nobody uses it
 *       under the older version when the change commits. If the change reads or fills rows, it is
 *       fenced before, else just before the commit. What is read then is validated at the commit.
 *   <li>Indexes of a table with rows, which take long: DELETE_ONLY, WRITE_ONLY, backfill in chunks,
 *       PUBLIC, a dropped one the same way back, while others go on. Each step is published to all
 *       nodes before the next, so that no two users of the table are two steps apart. An index of
 *       an empty table takes the second way, and so does one that has to succeed or fail together
 *       with something else.
 * </ul>
 */
public final class DdlRunner {
  private final SessionContext session;
  private final SqlServices services;
  private final MessageWriter writer;
  private final SessionTransaction transaction;
  private final Attempts attempts;
  private final PlanExecutor executor;
  private final DdlContexts contexts;
  private final DdlDispatcher dispatcher;
  private final DdlFences fences;
  private final DdlRows rows;
  private final DdlJournal journal;
  private final DatabaseUse databaseUse;

  /** Of a CREATE TABLE AS; -1 when it made none. */
  private long rowsWritten;

  public DdlRunner(
      SessionContext session,
      SqlServices services,
      MessageWriter writer,
      SessionTransaction transaction,
      Attempts attempts,
      PlanExecutor executor,
      DdlContexts contexts) {
    this.session = session;
    this.services = services;
    this.writer = writer;
    this.transaction = transaction;
    this.attempts = attempts;
    this.executor = executor;
    this.contexts = contexts;
    this.dispatcher = new DdlDispatcher(transaction, executor, services);
    this.fences = new DdlFences(session, transaction);
    this.rows = new DdlRows(services, transaction, executor, contexts);
    this.journal = new DdlJournal(transaction, executor, services.spill(), writer);
    this.databaseUse =
        new DatabaseUse(services.backends(), services.clock(), session.interruption()::check);
  }

  public void run(ParsedStatement parsed, Arguments arguments) {
    arguments.requireFor(parsed);
    transaction.ensure();
    rowsWritten = -1;
    if (transaction.isReadOnly()) {
      throw new SqlException(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          "cannot execute "
              + DdlTags.of(parsed.statement(), rowsWritten)
              + " in a read-only transaction");
    }
    switch (parsed.statement()) {
      case Statement.Truncate truncate -> truncateWithTriggers(truncate);
      case Statement.Alter alter when isSplit(alter) -> split(alter);
      case Statement statement ->
          transaction.runDdl(
              () -> changeCatalog(statement, isAlone(statement), parsed.sql(), arguments));
    }
    writer.commandComplete(DdlTags.of(parsed.statement(), rowsWritten));
  }

  private void changeCatalog(
      Statement statement, boolean onlyStatement, String sql, Arguments arguments) {
    CatalogSnapshot before = withDefinitionsResolved();
    session.user().requireRole(before);
    DdlContext context = contexts.of(before);
    Authorizer.check(statement, () -> context);
    SchemaChange change =
        DdlStatements.withDefaultGrants(
            Definitions.settled(dispatcher.change(statement, arguments, context), context),
            context);
    TypeUsage.requireForNewUses(change.catalog(), context);
    if (statement instanceof Statement.Alter alter
        && alter.actions().size() > 1
        && RowRewrite.hasCompany(change)) {
      // The rows are written anew for each action, all within this transaction.
      for (Statement.AlterAction action : alter.actions()) {
        changeCatalog(
            new Statement.Alter(alter.kind(), alter.name(), alter.ifExists(), List.of(action)),
            false,
            sql,
            arguments);
      }
      return;
    }
    change = Definitions.settled(PartitionUpkeep.settled(change, statement, context), context);
    DroppedFields fields = DroppedFields.of(statement, change.catalog(), context);
    for (SchemaChange.Notice warning : fields.warnings()) {
      change = change.with(warning);
    }
    change =
        TableRowTypes.settled(
            change, services.settings().isActive(FormatFeature.TABLE_ROW_TYPES), context);
    change = ReplicatedTables.settled(change, statement, before);
    ReplicationDdl.check(before, change.catalog(), services);
    new LargeObjectOwners(services, transaction).follow(statement, context, change.catalog());
    change = ScheduleOwners.follow(statement, context, change, transaction);
    if (statement instanceof Statement.Drop drop && drop.kind() == Statement.ObjectKind.DATABASE) {
      databaseUse.end(before, change.catalog(), drop.cascade());
    } else if (statement instanceof Statement.Alter alter
        && alter.kind() == Statement.ObjectKind.DATABASE) {
      databaseUse.end(before, change.catalog(), false);
    }
    change
        .notices()
        .forEach(it ->
            writer.notice(
                it.sqlState().startsWith("01") ? "WARNING" : "NOTICE",
                it.sqlState(),
                it.message(),
                it.detail()));
    if (change.catalog() == before) {
      return;
    }
    if (session.user().isRestricted()) {
      OwnerWork.requireNoTemporary(before, change.catalog());
    }
    executor.triggers().requireIdle(DdlTags.of(statement, -1), before, change.catalog());
    RowRewrite.requireAlone(change);
    change = IndexIds.madeUnique(before, change, context.newId());
    Set<Long> knownEmpty = new TreeSet<>();
    boolean alone =
        onlyStatement
            && fields.conversions().isEmpty()
            && !PartitionUpkeep.spansTree(before, change.catalog());
    // A job has no session in which to evaluate expressions.
    boolean inJob = alone && !indexesExpressions(change);
    Set<Long> own = fences.ownTables(before, change, knownEmpty, inJob);
    CatalogSnapshot after = IndexStates.publicWhereOwn(change, own);
    List<SchemaWork> work = new ArrayList<>(work(change, own, sql));
    List<SchemaWork.RetireIndex> dropped = new ArrayList<>();
    CatalogSnapshot retiring =
        IndexStates.retiring(fences.committed(before), before, after, dropped, sql);
    if (alone) {
      after = retiring;
      work.addAll(dropped);
    } else {
      // A unique index that is still maintained would refuse the transaction's next rows.
      dropped.forEach(it -> fences.fence(Set.of(it.index().tableId())));
    }
    transaction.change(after, work);
    if (statement instanceof Statement.DefineRoutine(RoutineChange.Create _)) {
      transaction.change(executor.routines().validated(before, after), List.of());
    }
    planGeneratedColumns(before, after);
    SchemaChange made = change;
    journal.adapting(made, before, () -> rows.adapt(statement, made, before, own, knownEmpty));
    for (String conversion : fields.conversions()) {
      changeCatalog(SqlParser.parseOne(conversion).statement(), false, sql, arguments);
    }
    rowsWritten = rows.fillFromQuery(statement, arguments, before);
  }

  /**
   * The catalog to change. The first DDL in a database of an earlier release resolves its
   * definitions, while their names still mean what they meant.
   */
  private CatalogSnapshot withDefinitionsResolved() {
    CatalogSnapshot found = transaction.catalog();
    CatalogSnapshot resolved = Definitions.migrated(contexts.of(found));
    if (resolved.changesSince(found).isEmpty()) {
      return found;
    }
    transaction.change(resolved, List.of());
    return transaction.catalog();
  }

  /** Only the planner sees whether a new generated value would depend on the session. */
  private void planGeneratedColumns(CatalogSnapshot before, CatalogSnapshot after) {
    for (TableDescriptor table : after.tablesChangedSince(before)) {
      List<ColumnDescriptor> old =
          before.table(table.id()).map(TableDescriptor::columns).orElse(List.of());
      if (!table.isView()
          && table.columns().stream().anyMatch(it -> it.isGenerated() && !old.contains(it))) {
        var _ =
            executor
                .plans()
                .under(
                    table.isMaterializedView() ? after.with(table.asTable()) : after,
                    "INSERT INTO " + Names.qualified(table, after) + " DEFAULT VALUES");
      }
    }
  }

  /**
   * The transaction does one thing: if a job for that fails after the commit, nothing is left of
   * it.
   */
  private boolean isAlone(Statement statement) {
    return attempts.isAlone()
        && !(statement
            instanceof Statement.Reindex) // the old index goes only if the new one is built
        && !(statement instanceof Statement.Alter alter
            && (alter.actions().size() > 1
                || alter.actions().getFirst() instanceof Statement.AlterAction.AddColumn));
  }

  private static boolean indexesExpressions(SchemaChange change) {
    for (SchemaChange.NewIndex index : change.newIndexes()) {
      TableDescriptor table = change.catalog().table(index.tableId()).orElseThrow();
      if (table
          .findIndex(index.indexId())
          .filter(it -> !table.expressionsOf(it).isEmpty())
          .isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** What is left for after the commit; a table that nobody else uses needs nothing more. */
  private static List<SchemaWork> work(SchemaChange change, Set<Long> own, String sql) {
    List<SchemaWork> work = new ArrayList<>();
    change.newIndexes().stream()
        .filter(index -> !own.contains(index.tableId()))
        .forEach(index -> work.add(new SchemaWork.FillIndex(index, sql)));
    change.restarts().forEach(restart -> work.add(new SchemaWork.Restart(restart)));
    return work;
  }

  private void truncateWithTriggers(Statement.Truncate statement) {
    List<TableDescriptor> tables = new ArrayList<>();
    transaction.runDdl(() -> {
      contexts.authorize(statement);
      tables.addAll(Truncation.tables(statement, contexts.of(transaction.catalog())));
    });
    executor.triggers().fireForTruncate(tables, Trigger.Time.BEFORE);
    transaction.runDdl(() -> truncate(statement));
    executor.triggers().fireForTruncate(tables, Trigger.Time.AFTER);
  }

  private void truncate(Statement.Truncate statement) {
    CatalogSnapshot before = transaction.catalog();
    DdlContext context = contexts.of(before);
    Authorizer.check(statement, () -> context);
    CatalogSnapshot after = before;
    List<Long> emptied = new ArrayList<>();
    for (TableDescriptor table : Truncation.tables(statement, context)) {
      emptied.add(table.id());
      after = after.with(Truncation.emptied(after.table(table.id()).orElseThrow()));
      if (statement.restartIdentity()) {
        after = Truncation.restarted(table.id(), after, context.newId());
      }
    }
    after = IndexIds.madeUnique(before, SchemaChange.of(after), context.newId()).catalog();
    executor.triggers().requireIdle("TRUNCATE", before, after);
    transaction.change(after, List.of(new SchemaWork.RemoveStatistics(emptied)));
    journal.truncated(emptied);
  }

  private static boolean isSplit(Statement.Alter alter) {
    return alter.actions().stream()
        .anyMatch(it ->
            it instanceof Statement.AlterAction.SplitAt
                || it instanceof Statement.AlterAction.Unsplit);
  }

  private void split(Statement.Alter alter) {
    SplitPoints points = new SplitPoints(session.searchPath(), executor);
    contexts.authorize(alter);
    if (alter.actions().getFirst() instanceof Statement.AlterAction.Unsplit(var which)) {
      if (which.isEmpty()) {
        services.ranges().unsplitAll(points.all(alter));
      }
      points.of(alter).forEach(services.ranges()::unsplitAt);
    } else {
      points.of(alter).forEach(services.ranges()::splitAt);
    }
  }
}
