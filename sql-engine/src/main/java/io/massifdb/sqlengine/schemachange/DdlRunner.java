package io.massifdb.sqlengine.schemachange;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.ChangedTables;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.DdlStatements;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.index.IndexIds;
import io.massifdb.ddl.index.Reindexing;
import io.massifdb.ddl.job.SchemaJob;
import io.massifdb.ddl.table.StoredExpressions;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.execution.TransactionAccess;
import io.massifdb.execution.bulk.IndexBackfill;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.MessageWriter.Column;
import io.massifdb.pgwire.auth.Passwords;
import io.massifdb.sqlengine.authorization.AccessCheck;
import io.massifdb.sqlengine.authorization.Authorizer;
import io.massifdb.sqlengine.plancache.PlannedStatement;
import io.massifdb.sqlengine.prepared.Arguments;
import io.massifdb.sqlengine.session.InternalExecutor;
import io.massifdb.sqlengine.session.Session;
import io.massifdb.sqlengine.session.SqlServices;
import io.massifdb.sqlengine.session.StatementRunner;
import io.massifdb.sqlengine.settings.DefaultSettings;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.validate.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Runs definitions: computes the next catalog, writes it in the session's transaction, and after
 * the commit tells all nodes before the statement is acknowledged. Three ways, by how much two
 * versions of a table differ:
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
  /** How the names of dropped indexes begin while they are still maintained. */
  private static final String RETIRED = "........dropped.";

  private final Session session;
  private final SqlServices services;
  private final MessageWriter writer;
  private final SessionTransaction transaction;
  private final StatementRunner statements;
  private final InternalExecutor ownStatements;
  private final DatabaseUse databaseUse;

  private Arguments arguments = Arguments.NONE;

  /** Of a CREATE TABLE AS; -1 when it made none. */
  private long rowsWritten;

  public DdlRunner(
      Session session,
      SqlServices services,
      MessageWriter writer,
      SessionTransaction transaction,
      StatementRunner statements) {
    this.session = session;
    this.services = services;
    this.writer = writer;
    this.transaction = transaction;
    this.statements = statements;
    this.ownStatements = statements.own();
    this.databaseUse =
        new DatabaseUse(services.backends(), services.clock(), session::checkCancelled);
  }

  public boolean isSchemaStatement(Statement statement) {
    return switch (statement) {
      case Statement.CreateTable _,
          Statement.CreateTableAs _,
          Statement.CreateIndex _,
          Statement.CreateView _,
          Statement.DefineType _,
          Statement.RefreshMaterializedView _,
          Statement.CreateSchema _,
          Statement.CreateDatabase _,
          Statement.CreateSequence _,
          Statement.AlterSequence _,
          Statement.CreateRole _,
          Statement.AlterRole _,
          Statement.Drop _,
          Statement.Alter _,
          Statement.Truncate _,
          Statement.Reindex _,
          Statement.Comment _,
          Statement.Grant _,
          Statement.GrantRole _,
          Statement.GrantByDefault _,
          Statement.AlterSettings _,
          Statement.Owned _ ->
          true;
      default -> false;
    };
  }

  public void run(ParsedStatement parsed, Arguments bound) {
    bound.requireFor(parsed);
    arguments = bound;
    transaction.ensure();
    if (transaction.isReadOnly()) {
      throw new SqlException(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          "cannot execute "
              + DdlTags.of(parsed.statement(), rowsWritten)
              + " in a read-only transaction");
    }
    rowsWritten = -1;
    switch (parsed.statement()) {
      case Statement.Truncate truncate -> truncate(truncate);
      case Statement.Alter alter when isSplit(alter) -> split(alter);
      case Statement statement -> define(statement, parsed.sql());
    }
    writer.commandComplete(DdlTags.of(parsed.statement(), rowsWritten));
  }

  private void define(Statement statement, String sql) {
    transaction.open().beginStatement();
    CatalogSnapshot before = transaction.catalogForChange();
    session.sessionUser().requireRole(before);
    DdlContext context = context(before);
    Authorizer.check(statement, () -> context);
    SchemaChange change = DdlStatements.withDefaultGrants(change(statement, context), context);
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
    RowRewrite.requireAlone(change);
    change = IndexIds.madeUnique(before, change, context.newId());
    Set<Long> knownEmpty = new TreeSet<>();
    Set<Long> own = ownTables(before, change, knownEmpty, isAlone(statement));
    CatalogSnapshot after = publicWhereOwn(change, own);
    List<SchemaWork> work = new ArrayList<>(work(change, own, sql));
    List<SchemaWork.RetireIndex> dropped = new ArrayList<>();
    CatalogSnapshot retiring = retiring(before, after, dropped, sql);
    if (isAlone(statement)) {
      after = retiring;
      work.addAll(dropped);
    } else {
      // A unique index that is still maintained would refuse the transaction's next rows.
      dropped.forEach(it -> fence(Set.of(it.index().tableId())));
    }
    transaction.change(before, after, work);
    if (statement instanceof Statement.CreateTable || statement instanceof Statement.Alter) {
      StoredExpressions.check(before, context(after), ownStatements::planOnly);
    }
    change
        .rewrites()
        .forEach(it -> new RowRewrite(statements, it).run(before, transaction.catalog()));
    Set<Long> updated = backfillColumns(change);
    change.newIndexes().stream()
        .filter(index -> own.contains(index.tableId()))
        .filter(index -> !knownEmpty.contains(index.tableId()))
        .forEach(index -> fillInside(index, !updated.contains(index.tableId())));
    change.checks().forEach(this::check);
    if (statement instanceof Statement.CreateTableAs create && create.withData()) {
      insertRows(create, before);
    }
    if (statement instanceof Statement.RefreshMaterializedView refresh) {
      refresh(refresh, before);
    }
  }

  /**
   * The transaction does one thing: if a job for that fails after the commit, nothing is left of
   * it.
   */
  private boolean isAlone(Statement statement) {
    return session.isAloneInTransaction()
        && !(statement
            instanceof Statement.Reindex) // the old index goes only if the new one is built
        && !(statement instanceof Statement.Alter alter
            && (alter.actions().size() > 1
                || alter.actions().getFirst() instanceof Statement.AlterAction.AddColumn));
  }

  public DdlContext context(CatalogSnapshot catalog) {
    return new DdlContext(
        catalog,
        session.databaseId(),
        session.user(),
        session.searchPath().all().stream().filter(name -> !SystemSchemas.isSystem(name)).toList(),
        services.catalog()::newId,
        new DdlValues(session, transaction, services.planner(), ownStatements),
        () -> session.searchPath().makeTemporarySchema(services.catalog()::newId),
        false,
        session.sessionUser().isTrusted());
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

  private SchemaChange change(Statement statement, DdlContext context) {
    UnaryOperator<String> verifier = this::verifier;
    return switch (statement) {
      case Statement.CreateTable create -> DdlStatements.createTable(create, context);
      case Statement.CreateTableAs create -> {
        PlannedStatement query = planned(create.query(), create.querySql());
        statements.requireRights(query);
        yield DdlStatements.createTableAs(create, names(query), query.types(), context);
      }
      case Statement.RefreshMaterializedView refresh -> DdlStatements.refresh(refresh, context);
      case Statement.DefineType define -> DdlStatements.defineType(define, context);
      case Statement.CreateIndex create -> DdlStatements.createIndex(create, context);
      case Statement.Reindex reindex -> Reindexing.reindex(reindex, context);
      case Statement.CreateView create -> {
        PlannedStatement query = planned(create.query(), create.querySql());
        yield DdlStatements.createView(create, names(query), storable(query.types()), context);
      }
      case Statement.CreateSchema create -> DdlStatements.createSchema(create, context);
      case Statement.CreateDatabase create -> {
        requireNoBlock("CREATE DATABASE");
        yield DdlStatements.createDatabase(create, context);
      }
      case Statement.CreateSequence create -> DdlStatements.createSequence(create, context);
      case Statement.Comment comment -> DdlStatements.comment(comment, context);
      case Statement.AlterSequence alter -> DdlStatements.alterSequence(alter, context);
      case Statement.CreateRole create -> DdlStatements.createRole(create, context, verifier);
      case Statement.AlterRole alter -> DdlStatements.alterRole(alter, context, verifier);
      case Statement.Drop drop -> DdlStatements.drop(drop, context);
      case Statement.Grant grant ->
          DdlStatements.grant(grant, context, Authorizer.grantAuthority(context.rights()));
      case Statement.GrantRole grant -> DdlStatements.grantRole(grant, context);
      case Statement.GrantByDefault grant -> DdlStatements.grantByDefault(grant, context);
      case Statement.AlterSettings alter -> DefaultSettings.alter(alter, context);
      case Statement.Owned owned -> DdlStatements.owned(owned, context);
      case Statement.Alter alter -> DdlStatements.alter(alter, context);
      default -> throw new AssertionError("not a definition: " + statement);
    };
  }

  private void requireNoBlock(String command) {
    if (transaction.inBlock()) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION, command + " cannot run inside a transaction block");
    }
  }

  private String verifier(String password) {
    byte[] salt = new byte[Passwords.SALT_BYTES];
    services.random().nextBytes(salt);
    return Passwords.verifier(password, salt);
  }

  private PlannedStatement planned(Statement.Query query, String sql) {
    return statements
        .plans()
        .of(new ParsedStatement(query, sql, 0, 0, List.of()), arguments.types());
  }

  private static List<String> names(PlannedStatement query) {
    return query.columns().stream().map(Column::name).toList();
  }

  static List<SqlType> storable(List<SqlType> types) {
    return types.stream().map(type -> type.equals(SqlType.UNKNOWN) ? SqlType.TEXT : type).toList();
  }

  private void insertRows(Statement.CreateTableAs create, CatalogSnapshot before) {
    for (TableDescriptor table : transaction.catalog().tables(session.databaseId())) {
      if (before.table(table.id()).isEmpty()) {
        insertRows(table, create.querySql());
      }
    }
  }

  /** Fills a table from a query; a materialised view is a table to us. */
  private void insertRows(TableDescriptor table, String querySql) {
    String columns =
        table.visibleColumns().stream()
            .map(column -> Names.quoted(column.name()))
            .collect(java.util.stream.Collectors.joining(", ", " (", ") "));
    rowsWritten =
        ownStatements.runUnwatched(
            "INSERT INTO " + qualified(table.id()) + columns + querySql, arguments, asTable(table));
  }

  private CatalogSnapshot asTable(TableDescriptor table) {
    return table.isMaterializedView()
        ? transaction.catalog().with(table.asTable())
        : transaction.catalog();
  }

  private void refresh(Statement.RefreshMaterializedView statement, CatalogSnapshot before) {
    TableDescriptor view =
        DdlStatements.materializedView(statement, context(transaction.catalog()));
    if (before.table(view.id()).orElseThrow().primary().id() == view.primary().id()) {
      ownStatements.runUnwatched("DELETE FROM " + qualified(view.id()), asTable(view));
    }
    String sql = view.viewSql();
    if (statement.withData() && sql != null) {
      CatalogSnapshot catalog = transaction.catalog();
      AccessCheck.require(
          statements.plans().under(catalog, sql).accesses().stream()
              .filter(Access.OnRelation.class::isInstance)
              .toList(),
          catalog,
          catalog,
          Rights.of(catalog, view.owner(), /* trusted= */ true));
      insertRows(view, sql);
    }
  }

  // ---- inside the transaction

  /**
   * Tables that nobody else uses until the commit, to be changed and filled inside the transaction:
   * those that it made, those whose rows the change computes, and those that get an index which
   * cannot be a job or, as they are empty, need not.
   *
   * @param knownEmpty the empty ones are added here
   */
  private Set<Long> ownTables(
      CatalogSnapshot before, SchemaChange change, Set<Long> knownEmpty, boolean alone) {
    Set<Long> own = createdHere(before, change.catalog());
    Set<Long> filled = ColumnBackfill.tables(change);
    change.rewrites().forEach(rewrite -> filled.add(rewrite.old().id()));
    if (!alone) {
      change.newIndexes().forEach(index -> filled.add(index.tableId()));
    }
    Set<Long> read = new TreeSet<>(filled);
    change.checks().forEach(check -> read.add(check.tableId()));
    read.removeAll(own);
    if (!read.isEmpty()) {
      read.addAll(ChangedTables.incompatible(before, change.catalog()));
      fence(read);
    }
    for (SchemaChange.NewIndex index : change.newIndexes()) {
      long table = index.tableId();
      if (!own.contains(table) && !filled.contains(table) && isEmpty(before, table)) {
        fence(Set.of(table));
        if (isEmpty(before, table)) {
          filled.add(table);
          knownEmpty.add(table);
        }
      }
    }
    own.addAll(filled);
    return own;
  }

  /** What others committed before shows from now on, where the isolation level allows it. */
  private void fence(Set<Long> tables) {
    if (transaction.fence(tables, session::checkCancelled)) {
      transaction.open().moveSnapshot();
    }
  }

  /** Looks itself: to plan a query for that takes far longer than the look. */
  private boolean isEmpty(CatalogSnapshot catalog, long tableId) {
    transaction.touch(Set.of(tableId), session::checkCancelled);
    transaction.open().beginStatement();
    return !IndexBackfill.hasRows(
        new TransactionAccess(transaction.open(), false, true, null),
        catalog.table(tableId).orElseThrow());
  }

  /** Before the commit: whoever uses a table that it changes under others' eyes must have ended. */
  public void fenceChanges() {
    CatalogSnapshot before = transaction.catalogBefore();
    if (before != null) {
      transaction.fence(
          ChangedTables.incompatible(before, transaction.catalog()), session::checkCancelled);
    }
  }

  /** Tables of {@code after} that no other transaction can know. */
  private Set<Long> createdHere(CatalogSnapshot before, CatalogSnapshot after) {
    Set<Long> created = new TreeSet<>();
    CatalogSnapshot committed = committed(before);
    for (TableDescriptor table : after.tables(session.databaseId())) {
      if (committed.table(table.id()).isEmpty()) {
        created.add(table.id());
      }
    }
    return created;
  }

  /** The catalog beneath this transaction's definitions. */
  private CatalogSnapshot committed(CatalogSnapshot before) {
    CatalogSnapshot committed = transaction.catalogBefore();
    return committed == null ? before : committed;
  }

  private static CatalogSnapshot publicWhereOwn(SchemaChange change, Set<Long> created) {
    CatalogSnapshot catalog = change.catalog();
    for (SchemaChange.NewIndex index : change.newIndexes()) {
      if (created.contains(index.tableId())) {
        catalog = withState(catalog, index, SchemaState.PUBLIC);
      }
    }
    return catalog;
  }

  /**
   * Others read a dropped index until they have moved on, so it stays, maintained and under no name
   * of the user's, until nobody does.
   */
  private CatalogSnapshot retiring(
      CatalogSnapshot before,
      CatalogSnapshot after,
      List<SchemaWork.RetireIndex> work,
      String sql) {
    CatalogSnapshot result = after;
    for (TableDescriptor old : before.tables(session.databaseId())) {
      TableDescriptor table = after.table(old.id()).orElse(null);
      if (table == null
          || !table.isShapedAs(old) // fenced: nobody reads it any more
          || committed(before).table(old.id()).isEmpty()) {
        continue;
      }
      for (IndexDescriptor index : old.publicIndexes()) {
        if (table.findIndex(index.id()).isEmpty()) {
          String name = RETIRED + index.id() + "........";
          table = table.withIndex(index.withName(name).withState(SchemaState.WRITE_ONLY));
          SchemaChange.NewIndex dropped = new SchemaChange.NewIndex(old.id(), index.id());
          work.add(new SchemaWork.RetireIndex(dropped, sql));
          result = result.with(table);
        }
      }
    }
    return result;
  }

  /** Whether an index that is not public is on its way out. */
  static boolean isRetired(IndexDescriptor index) {
    return index.name().startsWith(RETIRED);
  }

  private static CatalogSnapshot withState(
      CatalogSnapshot catalog, SchemaChange.NewIndex index, SchemaState state) {
    TableDescriptor table = catalog.table(index.tableId()).orElseThrow();
    IndexDescriptor descriptor = table.findIndex(index.indexId()).orElseThrow();
    return catalog.with(
        table.withIndex(descriptor.withState(state)).withVersion(table.version() + 1));
  }

  /** Returns the tables that were updated in place, which leaves entries in their new indexes. */
  private Set<Long> backfillColumns(SchemaChange change) {
    Set<Long> updated = new TreeSet<>();
    for (long table : ColumnBackfill.tables(change)) {
      if (!new ColumnBackfill(statements, transaction, services.catalog()::newId, change, table)
          .run()) {
        updated.add(table);
      }
    }
    return updated;
  }

  private void fillInside(SchemaChange.NewIndex index, boolean isEmpty) {
    TableDescriptor table = transaction.catalog().table(index.tableId()).orElseThrow();
    IndexDescriptor descriptor = table.findIndex(index.indexId()).orElseThrow();
    transaction.open().beginStatement();
    if (isEmpty
        && statements
            .bulk()
            .buildIndex(table, descriptor, statements.memoryBudget(), ownStatements.evaluation())) {
      return;
    }
    var _ =
        IndexBackfill.runAll(
            new TransactionAccess(transaction.open(), false, true, null),
            table,
            descriptor,
            ownStatements.evaluation());
  }

  private boolean isViolated(SchemaChange.NewCheck check) {
    return transaction.catalog().table(check.tableId()).isPresent()
        && ownStatements.define(
                "SELECT 1 FROM "
                    + qualified(check.tableId())
                    + " AS "
                    + SchemaChange.ROW
                    + " WHERE "
                    + check.violated()
                    + " LIMIT 1")
            > 0;
  }

  private void check(SchemaChange.NewCheck check) {
    if (isViolated(check)) {
      throw check.error();
    }
  }

  private String qualified(long tableId) {
    CatalogSnapshot catalog = transaction.catalog();
    return Names.qualified(catalog.table(tableId).orElseThrow(), catalog);
  }

  private void truncate(Statement.Truncate statement) {
    transaction.open().beginStatement();
    CatalogSnapshot before = transaction.catalogForChange();
    DdlContext context = context(before);
    Authorizer.check(statement, () -> context);
    CatalogSnapshot after = before;
    for (TableDescriptor table : Truncation.tables(statement, context)) {
      after = after.with(Truncation.emptied(after.table(table.id()).orElseThrow()));
      if (statement.restartIdentity()) {
        after = Truncation.restarted(table.id(), after, context.newId());
      }
    }
    after = IndexIds.madeUnique(before, SchemaChange.of(after), context.newId()).catalog();
    transaction.change(before, after, List.of());
  }

  // ---- splits

  private static boolean isSplit(Statement.Alter alter) {
    return alter.actions().stream()
        .anyMatch(it ->
            it instanceof Statement.AlterAction.SplitAt
                || it instanceof Statement.AlterAction.Unsplit);
  }

  private void split(Statement.Alter alter) {
    SplitPoints points = new SplitPoints(session, statements);
    statements.authorize(alter);
    if (alter.actions().getFirst() instanceof Statement.AlterAction.Unsplit(var which)) {
      if (which.isEmpty()) {
        services.ranges().unsplitAll(points.all(alter));
      }
      points.of(alter).forEach(services.ranges()::unsplitAt);
    } else {
      points.of(alter).forEach(services.ranges()::splitAt);
    }
  }

  // ---- after the commit

  /**
   * Publishes the committed catalog and does what is left; an error leaves a consistent catalog
   * behind.
   */
  public void afterCommit(SessionTransaction.Committed committed) {
    CatalogSnapshot before = requireNonNull(committed.before());
    CatalogSnapshot changed = requireNonNull(committed.catalog());
    try {
      // First, because publishing may wait for other transactions or be cancelled.
      for (SchemaWork item : committed.work()) {
        if (item instanceof SchemaWork.Restart restart) {
          services.sequences().set(restart.sequence, restart.position);
        }
      }
    } finally {
      services
          .catalog()
          .publish(
              before,
              changed,
              ChangedTables.of(before, changed),
              committed.fences(),
              session::checkCancelled);
    }
    for (SchemaWork item : committed.work()) {
      switch (item) {
        case SchemaWork.FillIndex(var index, String statement) ->
            runJob(index, SchemaJob.Kind.CREATE_INDEX, statement);
        case SchemaWork.RetireIndex(var index, String statement) ->
            runJob(index, SchemaJob.Kind.DROP_INDEX, statement);
        case SchemaWork.Restart _ -> {}
      }
    }
  }

  private void runJob(SchemaChange.NewIndex index, SchemaJob.Kind kind, String statement) {
    steps()
        .run(
            services
                .catalog()
                .jobs()
                .start(
                    services.catalog().newId(), kind, index.tableId(), index.indexId(), statement),
            statements.memoryBudget(),
            session.progress());
  }

  private IndexSteps steps() {
    return new IndexSteps(services, ownStatements.evaluation(), session::checkCancelled);
  }
}
