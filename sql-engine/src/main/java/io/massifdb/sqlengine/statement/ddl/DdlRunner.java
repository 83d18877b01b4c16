package io.massifdb.sqlengine.statement.ddl;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.collation.CollationRefresh;
import io.massifdb.ddl.column.ColumnTypes;
import io.massifdb.ddl.column.VirtualColumnRules;
import io.massifdb.ddl.database.Schemas;
import io.massifdb.ddl.declaration.DeclarationUpkeep;
import io.massifdb.ddl.declaration.TtlOptions;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.ddl.grant.DefaultGrants;
import io.massifdb.ddl.grant.OwnerGrants;
import io.massifdb.ddl.index.IndexIds;
import io.massifdb.ddl.partition.PartitionUpkeep;
import io.massifdb.ddl.publication.ReplicatedTables;
import io.massifdb.ddl.table.KeyChange;
import io.massifdb.ddl.table.NotNullUpkeep;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.ddl.trigger.LaterKeys;
import io.massifdb.ddl.type.DroppedFields;
import io.massifdb.ddl.type.TableRowTypes;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.OwnerWork;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.execution.retry.Attempts;
import io.massifdb.sqlengine.state.RangeAdministration;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.authorization.DefinedCalls;
import io.massifdb.sqlengine.state.authorization.TypeUsage;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.statement.ddl.job.DetachSteps;
import io.massifdb.sqlengine.statement.ddl.job.IndexStates;
import io.massifdb.sqlengine.statement.ddl.rows.DdlJournal;
import io.massifdb.sqlengine.statement.ddl.rows.RowRewrite;
import io.massifdb.sqlengine.statement.job.BackupStatements;
import io.massifdb.sqlengine.statement.subscription.SubscriptionStatements;
import io.massifdb.sqlengine.transaction.SchemaWork;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.systemcatalog.dependency.IndexZoneRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Runs DDL: computes the next catalog, takes the locks that the change needs ([DdlLocks]) and
/// adapts the rows in the session's transaction. After the commit [DdlCommit] tells all nodes.
///
/// If a transaction does nothing but create or drop an index, it goes through [IndexSteps] instead,
/// so that other sessions can keep using the table.
public final class DdlRunner {
  private final SessionContext session;
  private final BackupStatements backups;
  private final SubscriptionStatements.OfSession subscriptions;
  private final StatementPlanner planner;
  private final RangeAdministration ranges;
  private final ResultSink results;
  private final SessionTransaction transaction;
  private final Attempts attempts;
  private final PlanExecutor executor;
  private final DdlContexts contexts;
  private final DdlDispatcher dispatcher;

  private final DdlRows rows;
  private final LargeObjectOwners largeObjects;
  private final DdlJournal journal;
  private final DatabaseUse databaseUse;

  /// The rows written by CREATE TABLE AS or selected by an UPDATE of the catalog; -1 if no query
  /// ran.
  private long rowsWritten;

  /// The events of the innermost statement that runs; null between statements.
  private @Nullable StatementEvents running;

  public DdlRunner(
      SessionContext session,
      BackupStatements backups,
      SubscriptionStatements.OfSession subscriptions,
      StatementPlanner planner,
      RangeAdministration ranges,
      ResultSink results,
      SessionTransaction transaction,
      Attempts attempts,
      PlanExecutor executor,
      DdlContexts contexts,
      DdlDispatcher dispatcher,
      DdlJournal journal,
      DdlRows rows,
      DatabaseUse databaseUse,
      LargeObjectOwners largeObjects) {
    this.session = session;
    this.backups = backups;
    this.subscriptions = subscriptions;
    this.planner = planner;
    this.ranges = ranges;
    this.results = results;
    this.transaction = transaction;
    this.attempts = attempts;
    this.executor = executor;
    this.contexts = contexts;
    this.dispatcher = dispatcher;

    this.journal = journal;
    this.rows = rows;
    this.databaseUse = databaseUse;
    this.largeObjects = largeObjects;
  }

  public DdlHandler handler(Ddl statement) {
    return dispatcher.handler(statement);
  }

  public void run(Ddl statement, ParsedStatement parsed, Arguments arguments) {
    arguments.requireFor(parsed);
    transaction.status().ensure();
    if (transaction.characteristics().isReadOnly()) {
      throw new SqlException(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          "cannot execute " + statement.tag() + " in a read-only transaction");
    }
    StatementEvents outer = running;
    StatementEvents events =
        new StatementEvents(
            StatementEvents.tagOf(statement, parsed.sql()),
            StatementEvents.concernsDatabase(statement),
            session,
            transaction.schema(),
            executor.routines());
    running = events;
    try {
      events.start();
      String completion = execute(statement, parsed, arguments, events);
      events.end();
      results.commandComplete(completion);
    } finally {
      running = outer;
    }
  }

  /// Returns the command tag for the client.
  private String execute(
      Ddl statement, ParsedStatement parsed, Arguments arguments, StatementEvents events) {
    rowsWritten = -1;
    switch (statement) {
      case Ddl.SetPostgresVersion _ when transaction.status().inBlock() ->
          throw new SqlException(
              SqlState.ACTIVE_SQL_TRANSACTION,
              statement.tag() + " cannot run inside a transaction block");
      case Ddl.Truncate truncate -> truncateWithTriggers(truncate);
      case Ddl.InvalidateConstraints update ->
          transaction.schema().runDdl(() -> invalidate(update, parsed.sql(), arguments));
      case Ddl.Alter alter when alter.splits() -> split(alter);
      case Ddl.Drop drop when drop.kind() == Ddl.ObjectKind.ROLE ->
          dropRoles(drop, parsed.sql(), events);
      case Ddl.CreateSchema create when !create.elements().isEmpty() ->
          createSchema(create, parsed.sql(), events);
      default -> {
        // What a trigger writes would outlast the failure of a job that runs after the commit.
        boolean alone =
            isAlone(statement) && (handler(statement).concurrently || !events.areWatched());
        step(statement, events, () -> changeCatalog(statement, alone, parsed.sql(), arguments));
      }
    }
    return switch (statement) {
      case Ddl.CreateTableAs _ when rowsWritten >= 0 -> "SELECT " + rowsWritten;
      case Ddl.InvalidateConstraints _ -> "UPDATE " + rowsWritten;
      default -> statement.tag();
    };
  }

  private void step(Ddl statement, StatementEvents events, Runnable change) {
    transaction.schema().runDdl(() -> events.watch(statement, change));
  }

  private void dropRoles(Ddl.Drop drop, String sql, StatementEvents events) {
    try {
      step(drop, events, () -> changeCatalog(drop, false, sql, Arguments.NONE));
    } catch (SqlException e) {
      throw e.state().equals(SqlState.DEPENDENT_OBJECTS_STILL_EXIST)
          ? RoleDependents.listedIn(e, drop, transaction.schema().catalog(), executor)
          : e;
    }
  }

  /// Each attempt selects the rows again, because other DDL can change the oid of a check.
  private void invalidate(Ddl.InvalidateConstraints update, String sql, Arguments arguments) {
    // The parser cannot know whether a table on the search path hides the system catalog.
    if (!contexts.current().isSystemRelation(update.table())) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "this UPDATE is not supported for a table that hides a system catalog")
          .withHint("Write the table's name with its schema.");
    }
    Authorizer.check(handler(update).rule, contexts::current);
    ArrayValue selected =
        (ArrayValue)
            requireNonNull(executor.call(update.querySql(), arguments.types(), arguments.values()));
    List<Long> oids = selected.values().stream().map(it -> (Long) requireNonNull(it)).toList();
    changeCatalog(
        new Ddl.InvalidateConstraints(update.table(), update.querySql(), oids),
        false,
        sql,
        arguments);
    rowsWritten = oids.size();
  }

  /// Marks the index that CLUSTER names. CLUSTER also runs in a read-only transaction, and then
  /// leaves the catalog alone.
  public void markClustered(SqlIdentifier table, String index) {
    transaction.status().ensure();
    DdlContext context = contexts.current();
    if (!transaction.characteristics().isReadOnly()
        && context.findRelation(table).orElse(null) instanceof TableDescriptor found
        && !found.isPartitioned()
        && context.rights().may(Privilege.MAINTAIN, found)) {
      String sql =
          "ALTER TABLE %s CLUSTER ON %s"
              .formatted(Names.qualified(found, context.catalog()), Names.quoted(index));
      Owner role =
          context.rights().owns(found.owner()) ? Owner.named(context.user()) : found.owner();
      session
          .user()
          .<@Nullable Void>as(
              role,
              () -> {
                runAsPart(sql);
                return null;
              });
    }
  }

  /// Pauses the TTLs by which the rows of these tables expire, as one step of another statement.
  public void pauseTtls(List<Long> tableIds) {
    for (long id : tableIds) {
      CatalogSnapshot catalog = transaction.schema().catalog();
      for (TableDescriptor table : TtlOptions.runningOver(id, catalog)) {
        runAsPart("ALTER TABLE " + Names.qualified(table, catalog) + " SET (ttl_pause = true)");
        results.notice("NOTICE", "00000", TtlOptions.pausedRemark(table, catalog));
      }
    }
  }

  /// Runs DDL as one step of another statement, which sends the command tag.
  void runAsPart(String sql) {
    Ddl statement = (Ddl) SqlParser.parseOne(sql).statement();
    transaction.schema().runDdl(() -> changeCatalog(statement, false, sql, Arguments.NONE));
  }

  private void changeCatalog(
      Ddl statement, boolean onlyStatement, String sql, Arguments arguments) {
    CatalogSnapshot before = transaction.schema().catalog();
    session.user().requireRole(before);
    DdlContext context = contexts.of(before);
    DdlHandler handler = handler(statement);
    Authorizer.check(handler.rule, () -> context);
    boolean concurrently = onlyStatement && handler.concurrently;
    Runnable lockNamed = () -> locks(statement, concurrently, context).named().take();
    SchemaChange computed = orAfterWaiting(() -> compute(handler, arguments, context), lockNamed);
    if (running != null
        && running.announceRewrites(
            () -> PartitionUpkeep.propagate(computed, statement, context), lockNamed)) {
      changeCatalog(statement, false, sql, arguments);
      return;
    }
    SchemaChange change = computed;
    // A refresh either rewrites a table or rebuilds its indexes, never both.
    if (!CollationRefresh.isRefresh(statement) && RowRewrite.hasOtherRowChanges(change, before)) {
      lockNamed.run();
      turnKeysIntoIndexes(statement, change, context);
      changeCatalog(statement, false, sql, arguments);
      return;
    }
    change =
        Definitions.resolveChanged(PartitionUpkeep.propagate(change, statement, context), context);
    DroppedFields fields = DroppedFields.of(change.catalog(), context);
    change = withConsequences(statement, change, context);
    if (change.catalog() == before) {
      lockNamed.run();
      sendNotices(change);
      return;
    }
    if (session.user().isRestricted()) {
      OwnerWork.requireNoTemporary(before, change.catalog());
    }
    executor.triggers().requireIdle(statement.tag(), before, change.catalog());
    if (context.values().isActive(FormatFeature.INDEX_ZONE_RULES)) {
      change = change.then(SchemaChange.of(IndexZoneRules.recordedSince(before, change.catalog())));
    }

    apply(
        statement,
        IndexIds.madeUnique(before, change, context.newId()),
        context,
        onlyStatement && fields.conversions().isEmpty(),
        sql);
    for (String conversion : fields.conversions()) {
      changeCatalog((Ddl) SqlParser.parseOne(conversion).statement(), false, sql, arguments);
    }
    rowsWritten = rows.fillFromQuery(statement, arguments, before);
  }

  /// First turns the keys that the change rewrites into indexes. The statement then runs as a
  /// whole, and moves the rows under the key that it builds.
  private void turnKeysIntoIndexes(Ddl statement, SchemaChange wanted, DdlContext context) {
    CatalogSnapshot before = context.catalog();
    SchemaChange change =
        PartitionUpkeep.propagate(KeyChange.asIndexes(wanted, context), statement, context);
    change =
        IndexIds.madeUnique(before, withConsequences(statement, change, context), context.newId());
    executor.triggers().requireIdle(statement.tag(), before, change.catalog());
    locks(statement, false, context).changing(change).reading().take();
    transaction.schema().change(change.catalog(), List.of());
    rows.adapt(
        statement,
        change,
        before,
        IndexBuilds.of(change, before, false, false, transaction.kv(), transaction.schema()),
        List.of(),
        false);
  }

  private DdlLocks locks(Ddl statement, boolean concurrent, DdlContext context) {
    return new DdlLocks(
        statement,
        handler(statement),
        concurrent,
        context,
        transaction.schema(),
        transaction.locks());
  }

  private SchemaChange compute(DdlHandler handler, Arguments arguments, DdlContext context) {
    SchemaChange change =
        Definitions.resolveChanged(handler.change.apply(context, arguments), context);
    // New owners take over grants, and new objects get their default grants.
    CatalogSnapshot handedOver = OwnerGrants.handedOver(context.catalog(), change.catalog());
    change = change.then(SchemaChange.of(DefaultGrants.applied(context, handedOver)));
    change = change.then(SchemaChange.of(LaterKeys.noted(context.catalog(), change.catalog())));
    TypeUsage.requireForNewUses(change.catalog(), context);
    DefinedCalls.requireForNewDefinitions(change.catalog(), context);
    return KeyChange.withRewrites(change, context.catalog());
  }

  /// Runs a step and, before reporting its error, waits for the table's lock, since another
  /// transaction may be changing the table.
  private static <T> T orAfterWaiting(Supplier<T> step, Runnable lockNamed) {
    try {
      return step.get();
    } catch (SqlException e) {
      if (e.state().code().matches("(42|2B|0A)...|55000|55006")
          && !e.state().equals(SqlState.INSUFFICIENT_PRIVILEGE)) {
        lockNamed.run();
      }
      throw e;
    }
  }

  private SchemaChange withConsequences(Ddl statement, SchemaChange computed, DdlContext context) {
    CatalogSnapshot before = context.catalog();
    if (CollationRefresh.isRefresh(statement)) {
      // It has changed every copy of a type itself, and keeps all columns and indexes.
      return computed;
    }
    SchemaChange change =
        TableRowTypes.followChanges(
            CollationRefresh.withVersionsRecorded(computed, before), context);
    change = ReplicatedTables.followChanges(change, statement, before);
    change = DeclarationUpkeep.withoutOrphans(NotNullUpkeep.settle(change, context), before);
    VirtualColumnRules.check(before, change.catalog());
    ReplicationDdl.check(before, change.catalog(), planner);
    change = TtlDdl.checked(change, before, planner);
    change = largeObjects.follow(statement, context, change);
    change = backups.followRoles(statement, context, change, transaction.kv());
    subscriptions.follow(statement, context, change.catalog());
    if (statement instanceof Ddl.Drop drop && drop.kind() == Ddl.ObjectKind.DATABASE) {
      databaseUse.end(before, change.catalog(), drop.cascade());
    } else if (statement instanceof Ddl.Alter alter && alter.kind() == Ddl.ObjectKind.DATABASE) {
      databaseUse.end(before, change.catalog(), false);
    }
    return change;
  }

  private void sendNotices(SchemaChange change) {
    change
        .notices()
        .forEach(it ->
            results.notice(
                it.sqlState().startsWith("01") ? "WARNING" : "NOTICE",
                it.sqlState(),
                it.message(),
                it.detail()));
  }

  private void apply(
      Ddl statement, SchemaChange computed, DdlContext context, boolean alone, String sql) {
    CatalogSnapshot before = context.catalog();
    boolean asked = handler(statement).concurrently;
    boolean concurrent =
        alone && asked && ConcurrentChanges.isPossible(statement, before, computed);
    SchemaChange change =
        ConcurrentChanges.adapted(statement, asked, concurrent, computed, context);
    List<TableDescriptor> moving = rows.moving(statement, change, before);
    boolean mayRunJobs =
        concurrent
            || (alone
                && moving.isEmpty()
                && !(statement instanceof Ddl.Reindex)
                && !PartitionUpkeep.spansTree(before, change.catalog()));
    boolean inJob = concurrent || (mayRunJobs && !ConcurrentChanges.indexesExpressions(change));
    for (TableDescriptor leaving : DetachSteps.finalizedBy(statement, context)) {
      locks(statement, false, context).named().take();
      DetachSteps.awaitOlderUsers(leaving, before, transaction.locks().owner());
    }
    locks(statement, concurrent, context)
        .named()
        .changing(change)
        .emptying(moving)
        .forJobs(inJob ? change.newIndexes() : List.of())
        .brief(alone && !(statement instanceof Ddl.CreateTableAs))
        .reading()
        .take();
    sendNotices(change);
    IndexBuilds builds =
        IndexBuilds.of(change, before, inJob, concurrent, transaction.kv(), transaction.schema());
    List<SchemaWork> work = builds.work(change, sql);
    CatalogSnapshot after = IndexStates.publicWhereOwn(change, builds.inside());
    if (mayRunJobs) {
      after =
          IndexStates.retiring(
              transaction.schema().committed(), before, after, concurrent, work, sql);
    }
    if (concurrent && statement instanceof Ddl.Alter detach) {
      work.add(new SchemaWork.FinalizeDetach(DetachSteps.partition(detach, context).id()));
    }
    if (CollationRefresh.isRefresh(statement)) {
      // Statistics hold sort keys too.
      work.add(
          new SchemaWork.RemoveStatistics(
              Each.map(after.tablesChangedSince(before), TableDescriptor::id)));
    }
    transaction.schema().change(after, work);
    if (statement instanceof Ddl.DefineRoutine(RoutineChange.Create _)) {
      transaction.schema().change(executor.routines().validated(before, after), List.of());
      locks(statement, false, context).reading().take();
    }
    ColumnTypes.requireNamedRows(before, after);
    planGeneratedColumns(before, after);
    rows.adapt(statement, change, before, builds, moving, concurrent);
  }

  /// Only the planner sees whether a new generated value would depend on the session.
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
        for (ColumnDescriptor column : table.columns()) {
          if (isNewExpression(column, old) && !table.isPartition()) {
            planner.requireSessionFree(table, column, after);
          }
        }
      }
    }
  }

  /// A definition that exists is not judged again, so that its table can still be altered.
  private static boolean isNewExpression(ColumnDescriptor column, List<ColumnDescriptor> old) {
    return column.isGenerated()
        && !Each.any(old, it -> Objects.equals(it.defaultSql(), column.defaultSql()));
  }

  /// Whether the transaction does only this one thing, so that nothing of it remains if its job
  /// fails after the commit.
  private boolean isAlone(Ddl statement) {
    return attempts.isAlone()
        && !CollationRefresh.isRefresh(statement)
        && !(statement instanceof Ddl.Alter alter
            && (alter.actions().size() > 1
                || alter.actions().getFirst() instanceof Ddl.AlterAction.AddColumn));
  }

  private void createSchema(Ddl.CreateSchema create, String sql, StatementEvents events) {
    step(create, events, () -> changeCatalog(create, false, sql, Arguments.NONE));
    DdlContext context = contexts.current();
    new SchemaElements(
            session, transaction.schema(), context.schemaNamed(Schemas.name(create, context)))
        .run(create.elements(), element -> runElement(element, events));
  }

  /// An element is audited like the same statement by itself, so that it cannot hide a GRANT.
  private void runElement(Ddl.SchemaElement element, StatementEvents events) {
    Ddl statement = element.statement();
    Runnable change = () -> changeCatalog(statement, false, element.sql(), Arguments.NONE);
    transaction
        .audit()
        .run(
            new ParsedStatement(statement, element.sql(), 0, 0, List.of()),
            handler(statement).audit(),
            () -> step(statement, events, change));
  }

  private void truncateWithTriggers(Ddl.Truncate statement) {
    List<TableDescriptor> tables = new ArrayList<>();
    transaction
        .schema()
        .runDdl(() -> {
          contexts.authorize(statement, handler(statement).rule);
          DdlContext context = contexts.of(transaction.schema().catalog());
          tables.clear();
          tables.addAll(
              orAfterWaiting(
                  () -> Truncation.tables(statement, context),
                  () -> locks(statement, false, context).named().take()));
          locks(statement, false, context).emptying(tables).take();
        });
    executor.triggers().fireForTruncate(tables, Trigger.Time.BEFORE);
    transaction.schema().runDdl(() -> truncate(statement));
    executor.triggers().fireForTruncate(tables, Trigger.Time.AFTER);
  }

  private void truncate(Ddl.Truncate statement) {
    CatalogSnapshot before = transaction.schema().catalog();
    DdlContext context = contexts.of(before);
    DdlHandler handler = handler(statement);
    Authorizer.check(handler.rule, () -> context);
    List<Long> emptied = Each.map(Truncation.tables(statement, context), TableDescriptor::id);
    SchemaChange change = handler.change.apply(context, Arguments.NONE);
    CatalogSnapshot after = IndexIds.madeUnique(before, change, context.newId()).catalog();
    executor.triggers().requireIdle("TRUNCATE", before, after);
    locks(statement, false, context).changing(SchemaChange.of(after)).take();
    transaction.schema().change(after, List.of(new SchemaWork.RemoveStatistics(emptied)));
    journal.truncated(statement, emptied);
  }

  private void split(Ddl.Alter alter) {
    SplitPoints points = new SplitPoints(session.searchPath(), executor);
    contexts.authorize(alter, handler(alter).rule);
    if (alter.kind() == Ddl.ObjectKind.INDEX) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "an index cannot be split or unsplit by hand",
          null,
          "Ranges of indexes split by themselves. ALTER TABLE ... SPLIT AT splits a table by its"
              + " primary key.");
    }
    if (alter.actions().getFirst() instanceof Ddl.AlterAction.Unsplit(var which)) {
      if (which.isEmpty()) {
        ranges.unsplitAll(points.all(alter));
      }
      points.of(alter).forEach(ranges::unsplitAt);
    } else {
      // From the highest key down, each split cuts a range that already has a leader.
      points.of(alter).stream().sorted(Comparator.reverseOrder()).forEach(ranges::splitAt);
    }
  }
}
