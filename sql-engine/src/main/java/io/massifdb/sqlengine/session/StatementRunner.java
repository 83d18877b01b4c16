package io.massifdb.sqlengine.session;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.execution.ExecutionContext;
import io.massifdb.execution.Executor;
import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.TransactionAccess;
import io.massifdb.execution.bulk.BulkLoad;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.execution.write.KeyEvents;
import io.massifdb.execution.write.PointWrite;
import io.massifdb.execution.write.ReferenceEvents;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.text.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.MessageWriter.Column;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.authorization.AccessCheck;
import io.massifdb.sqlengine.authorization.ErrorDetails;
import io.massifdb.sqlengine.constraint.DeferredChecks;
import io.massifdb.sqlengine.constraint.ReferentialActions;
import io.massifdb.sqlengine.copy.BulkLoads;
import io.massifdb.sqlengine.copy.CopyIn;
import io.massifdb.sqlengine.copy.CopyRunner;
import io.massifdb.sqlengine.cursor.CursorRows;
import io.massifdb.sqlengine.cursor.Portal;
import io.massifdb.sqlengine.explain.ExplainText;
import io.massifdb.sqlengine.notification.NotificationRequests;
import io.massifdb.sqlengine.plancache.PlannedStatement;
import io.massifdb.sqlengine.plancache.SessionPlans;
import io.massifdb.sqlengine.prepared.Arguments;
import io.massifdb.sqlengine.prepared.PreparedStatement;
import io.massifdb.sqlengine.schemachange.DdlCommit;
import io.massifdb.sqlengine.schemachange.DdlContexts;
import io.massifdb.sqlengine.schemachange.DdlRunner;
import io.massifdb.sqlengine.schemachange.TemporaryTables;
import io.massifdb.sqlengine.settings.SessionSettings;
import io.massifdb.sqlengine.transaction.AsOfTimestamp;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.fingerprint.Fingerprint;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.validate.Access;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.PointWriteResult;
import io.massifdb.txnlayer.StatementRetryException;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one statement in the session's transaction and writes its result: rows and changes through
 * plan and executor, everything else through {@link CommandRunner} and {@link DdlRunner}.
 */
public final class StatementRunner {
  private static final int STATEMENT_REPEATS_MAX = 100;

  private final Session session;
  private final SqlServices services;
  private final MessageWriter writer;
  private final SessionTransaction transaction;
  private final SessionPlans plans;
  private final InternalExecutor own;
  private final BulkLoads bulk;
  private final DeferredChecks deferred;
  private final DdlRunner schema;
  private final DdlCommit ddlCommit;
  private final TemporaryTables temporary;
  private final CommandRunner commands;

  StatementRunner(
      Session session, SqlServices services, MessageWriter writer, SessionTransaction transaction) {
    this.session = session;
    this.services = services;
    this.writer = writer;
    this.transaction = transaction;
    this.plans = new SessionPlans(session, services, transaction);
    this.own = new InternalExecutor(this, plans, transaction);
    this.bulk = new BulkLoads(session, services, transaction);
    this.deferred = new DeferredChecks(own, transaction, session.databaseId());
    DdlContexts contexts = new DdlContexts(session, services, transaction, own);
    this.schema = new DdlRunner(session, services, writer, transaction, this, contexts);
    this.ddlCommit = new DdlCommit(session, services, transaction, this);
    this.temporary = new TemporaryTables(session, services, transaction, own);
    this.commands = new CommandRunner(session, services, writer, transaction, this, contexts);
  }

  public SessionPlans plans() {
    return plans;
  }

  public InternalExecutor own() {
    return own;
  }

  public BulkLoads bulk() {
    return bulk;
  }

  DeferredChecks deferred() {
    return deferred;
  }

  // ---- preparing

  public PreparedStatement prepare(ParsedStatement parsed, List<@Nullable SqlType> given) {
    if (!StatementKinds.isPlanned(parsed.statement())) {
      return new PreparedStatement(parsed.sql(), parsed, given, parametersOfCommand(parsed, given));
    }
    PlannedStatement plan =
        withoutBeginning(() -> {
          begin(parsed);
          return plans.of(parsed, given);
        });
    return new PreparedStatement(
        parsed.sql(), parsed, given, plan.parameterTypes(), plan.columns());
  }

  private List<SqlType> parametersOfCommand(ParsedStatement parsed, List<@Nullable SqlType> given) {
    String query =
        switch (parsed.statement()) {
          case Statement.Explain explain when StatementKinds.isPlanned(explain.statement()) ->
              ExplainText.withoutExplain(parsed.sql());
          case Statement.DeclareCursor cursor -> cursor.querySql();
          case Statement.CreateTableAs create when !create.materializedView() -> create.querySql();
          default -> null;
        };
    return query == null || parsed.parameterCount() == 0
        ? List.of()
        : prepare(SqlParser.parseOne(query), given).parameterTypes();
  }

  /**
   * A look at the catalog takes a transaction. Left open, it would make the statement that follows
   * the second of its transaction, which is not run again after a conflict.
   */
  private <T> T withoutBeginning(Supplier<T> look) {
    boolean opened = transaction.status() == SessionTransaction.Status.IDLE;
    try {
      return look.get();
    } finally {
      if (opened && transaction.status() == SessionTransaction.Status.IMPLICIT) {
        transaction.rollback();
      }
    }
  }

  /** Opens a transaction for the statement unless one is open, in the past if it says so. */
  private void begin(ParsedStatement parsed) {
    boolean inBlock = transaction.inBlock();
    transaction.ensure();
    AsOf asOf = parsed.asOf();
    if (asOf != null) {
      if (inBlock) {
        throw new SqlException(
            SqlState.READ_ONLY_SQL_TRANSACTION,
            "AS OF SYSTEM TIME needs a transaction of its own",
            null,
            "Use BEGIN AS OF SYSTEM TIME.");
      }
      transaction.readPast(asOf, chosen(asOf));
    }
  }

  /** How a clause finds its moment when the transaction begins. */
  LongUnaryOperator chosen(AsOf asOf) {
    EvaluationContext context = evaluation(List.of());
    return now -> AsOfTimestamp.millis(asOf, now, context);
  }

  // ---- describing

  /** RowDescription or NoData of a prepared statement. */
  public void describe(PreparedStatement statement, short[] formats) {
    List<Column> columns = withoutBeginning(() -> columns(statement));
    ParsedStatement parsed = statement.parsed();
    boolean query = parsed != null && parsed.statement() instanceof Statement.Query;
    if (columns.isEmpty() && !query) {
      writer.noData();
    } else {
      writer.rowDescription(withFormats(columns, formats));
    }
  }

  /** Columns of the statement's result; empty when it gives no rows. */
  List<Column> columns(PreparedStatement statement) {
    ParsedStatement parsed = statement.parsed();
    if (parsed == null) {
      return List.of();
    }
    if (!StatementKinds.isPlanned(parsed.statement())) {
      return commands.columns(parsed.statement());
    }
    begin(parsed);
    return plans.of(statement, parsed).columns();
  }

  private static List<Column> withFormats(List<Column> columns, short[] formats) {
    List<Column> described = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      described.add(
          new Column(
              column.name(),
              column.tableOid(),
              column.columnNumber(),
              column.type(),
              ResultEncoder.format(formats, i, columns.size())));
    }
    return described;
  }

  // ---- running

  /** A statement of a simple query: describes its rows itself, always in text. */
  void runSimple(ParsedStatement parsed) {
    if (!StatementKinds.isPlanned(parsed.statement())) {
      runCommand(parsed, Arguments.NONE, true);
      return;
    }
    begin(parsed);
    runAtOnce(prepared(parsed), plans.usingUp(parsed), List.of());
  }

  /**
   * One statement over rows of a simple query: by the plan of its shape, neither parsed nor
   * planned, or else the ordinary way, from which the shape is learnt.
   */
  void runShape(String sql, Fingerprint shape) {
    transaction.ensure();
    if (transaction.hasOwnSchemaChanges()) {
      ParsedStatement parsed = SqlParser.parseOne(sql);
      runAtOnce(prepared(parsed), plans.usingUp(parsed), List.of());
      return;
    }
    PlannedStatement known = plans.ofShape(shape);
    List<Object> values = known == null ? null : values(shape, known.parameterTypes());
    if (known != null && values != null) {
      runAtOnce(
          new PreparedStatement(sql, null, shape.types(), known.parameterTypes()), known, values);
      return;
    }
    ParsedStatement parsed = SqlParser.parseOne(sql);
    PlannedStatement plan = plans.usingUp(parsed);
    plans.learn(shape, plan);
    runAtOnce(prepared(parsed), plan, List.of());
  }

  private static PreparedStatement prepared(ParsedStatement parsed) {
    return new PreparedStatement(parsed.sql(), parsed, List.of(), List.of());
  }

  /** Null when one is not of its type: the error, with its position, is the parser's to find. */
  private @Nullable List<Object> values(Fingerprint shape, List<SqlType> types) {
    EvaluationContext evaluation = evaluation(List.of());
    List<Object> values = new ArrayList<>(types.size());
    try {
      for (int i = 0; i < types.size(); i++) {
        values.add(TextParser.parse(shape.literals().get(i).text(), types.get(i), evaluation));
      }
      return values;
    } catch (SqlException _) {
      return null;
    }
  }

  private void runAtOnce(
      PreparedStatement statement, PlannedStatement plan, List<? extends @Nullable Object> values) {
    Portal portal = new Portal(statement, new ArrayList<>(values), new short[0]);
    try {
      runPlanned(portal, plan, 0, true);
    } finally {
      portal.close();
    }
  }

  /** A portal, from its beginning or from where it stopped. */
  public void runPortal(Portal portal, ParsedStatement parsed, int maxRows) {
    if (portal.isFinished()) {
      // As PostgreSQL: a finished portal gives no more rows.
      writer.commandComplete("SELECT 0");
      return;
    }
    if (!StatementKinds.isPlanned(parsed.statement())) {
      runCommand(parsed, Arguments.of(portal), false);
      portal.finish();
      return;
    }
    begin(parsed);
    runPlanned(portal, plans.of(portal.statement(), parsed), maxRows, false);
  }

  /** FETCH and MOVE: rows of a cursor, with their description and a tag of its own. */
  void fetch(Portal portal, Statement.Fetch fetch, Arguments arguments, boolean describeRows) {
    CursorRows rows = portal.rows();
    if (rows == null) {
      rows = cursorRows(portal, portal.scrolls());
      portal.keep(rows);
    }
    List<@Nullable Object[]> found = rows.fetch(fetch.direction(), fetch.count());
    if (fetch.move()) {
      transaction.seen();
      writer.commandComplete("MOVE " + found.size());
      return;
    }
    List<Column> columns = portal.heldColumns();
    if (columns == null) {
      ParsedStatement parsed = java.util.Objects.requireNonNull(portal.statement().parsed());
      columns = plans.of(parsed, portal.statement().given()).columns();
    }
    // What Bind says goes before the BINARY of the cursor.
    short[] formats = describeRows ? portal.resultFormats() : arguments.formats();
    if (describeRows) {
      writer.rowDescription(withFormats(columns, formats));
    }
    if (!found.isEmpty()) {
      new ResultEncoder(
              writer, evaluation(List.of()), columns.stream().map(Column::type).toList(), formats)
          .rows(rows.batch(found), 0, found.size());
    }
    transaction.seen();
    writer.commandComplete("FETCH " + found.size());
  }

  /** WITH HOLD: what is left is read now, since the transaction ends. */
  void hold(Portal portal) {
    CursorRows rows = portal.rows();
    if (rows == null) {
      rows = cursorRows(portal, portal.scrolls());
      portal.keep(rows);
    }
    if (portal.heldColumns() == null) {
      portal.holdColumns(columns(portal.statement()));
    }
    rows.hold();
  }

  /** 42501 unless the user may do what the statement does. */
  public void requireRights(PlannedStatement plan) {
    requireRights(plan.accesses());
  }

  public void requireRights(List<Access> accesses) {
    CatalogSnapshot catalog = transaction.catalog();
    CatalogSnapshot now = transaction.readsPast() ? services.catalog().latest() : catalog;
    Rights rights = session.rights();
    AccessCheck.requireOwnTemporary(
        accesses, catalog, session.searchPath().temporarySchema(), rights);
    AccessCheck.require(accesses, catalog, now, rights);
  }

  private void runPlanned(Portal portal, PlannedStatement plan, int maxRows, boolean describeRows) {
    requireRights(plan);
    requireWritable(plan);
    if (plan.readOnly() && session.isAloneInTransaction()) {
      transaction.readOnlyHint();
      // It never meets a conflict, so its rows need not wait for its end.
      writer.release();
    }
    if (describeRows && plan.givesRows()) {
      writer.rowDescription(plan.columns());
    }
    EvaluationContext evaluation = evaluation(portal.parameters());
    ResultEncoder encoder =
        new ResultEncoder(writer, evaluation, plan.types(), portal.resultFormats());
    if (isWrittenAtOnce(portal, plan, maxRows, evaluation, encoder)) {
      return;
    }
    boolean more = repeatStatement(portal, plan, evaluation, encoder, maxRows);
    ResultCursor ended = portal.cursor();
    if (more) {
      transaction.seen();
      writer.portalSuspended();
    } else {
      String tag = ended == null ? "SELECT 0" : ended.commandTag();
      noteChanges(plan.plan(), ended);
      portal.finish();
      writer.commandComplete(tag);
    }
    if (transaction.inBlock()) {
      transaction.seen();
    }
  }

  private void noteChanges(PhysicalPlan plan, @Nullable ResultCursor ended) {
    if (plan instanceof PhysicalPlan.Mutation mutation && ended != null) {
      noteChanges(mutation.table().tableId(), ended.rowCount());
    }
  }

  public void noteChanges(long tableId, long rows) {
    services.statistics().noteChanges(tableId, rows);
  }

  private void requireWritable(PlannedStatement plan) {
    if (!plan.readOnly() && transaction.isReadOnly()) {
      throw new SqlException(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          plan.plan().isReadOnly()
              ? "cannot write large objects in a read-only transaction"
              : "cannot execute " + tagOf(plan.plan()) + " in a read-only transaction");
    }
  }

  /**
   * A statement that is its whole transaction and changes one row by key: done and committed by one
   * request. False when it is not of that sort; then nothing was done.
   */
  private boolean isWrittenAtOnce(
      Portal portal,
      PlannedStatement plan,
      int maxRows,
      EvaluationContext evaluation,
      ResultEncoder encoder) {
    PointWrite write = plan.pointWrite();
    if (write == null
        || maxRows != 0
        || portal.cursor() != null
        || !session.isAloneInTransaction()
        || !transaction.isUntouched()) {
      return false;
    }
    PointWrite.Bound bound = write.bind(evaluation);
    if (bound == null) {
      return false;
    }
    Transaction open = beginStatement(plan.tables());
    if (!(open.writeAndCommit(bound.key(), bound.program())
        instanceof PointWriteResult.Done(long rows, byte[] output))) {
      return false;
    }
    List<SqlType> types = write.returningTypes();
    if (types != null && rows > 0) {
      Batch returned = BatchCodec.decode(output, types);
      encoder.rows(returned, 0, returned.size());
    }
    portal.finish();
    writer.commandComplete(tagOf(plan.plan()) + " " + rows);
    return true;
  }

  /** At READ COMMITTED, and in a first statement, a conflict repeats it with a fresh snapshot. */
  private boolean repeatStatement(
      Portal portal,
      PlannedStatement plan,
      EvaluationContext evaluation,
      ResultEncoder encoder,
      int maxRows) {
    long mark = writer.mark();
    boolean resumed = portal.cursor() != null; // then the client has some of its rows
    for (int repeats = 0; ; repeats++) {
      ResultCursor cursor = portal.cursor();
      if (cursor == null) {
        cursor = open(plan, evaluation);
        portal.open(cursor);
      }
      boolean written = false;
      try {
        boolean more = portal.fetch(cursor, maxRows, encoder);
        written = true;
        if (more) {
          portal.suspend(transaction.open(), !plan.readOnly());
        }
        consequences(cursor.references());
        return more;
      } catch (StatementRetryException e) {
        // What only a later statement of ours met cannot be repeated by repeating this one.
        if (written || resumed || repeats >= STATEMENT_REPEATS_MAX || !writer.rewind(mark)) {
          throw e;
        }
        portal.close();
        transaction.open().restartStatement();
      }
    }
  }

  /** What foreign keys ask for when the rows of a statement are written. */
  public void consequences(ReferenceEvents events) {
    if (!events.isEmpty()) {
      new ReferentialActions(own, transaction).run(events);
    }
  }

  private static String tagOf(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Insert _ -> "INSERT";
      case PhysicalPlan.Update _ -> "UPDATE";
      case PhysicalPlan.Delete _ -> "DELETE";
      default -> "SELECT FOR UPDATE";
    };
  }

  private ResultCursor open(PlannedStatement plan, EvaluationContext evaluation) {
    return open(plan, evaluation, false);
  }

  /**
   * @param guards what is read is validated at commit at every isolation level
   */
  public ResultCursor open(PlannedStatement plan, EvaluationContext evaluation, boolean guards) {
    if (plan.plan() instanceof PhysicalPlan.Insert insert
        && !(insert.input() instanceof PhysicalPlan.Values)) {
      return Executor.execute(insert, beginInsert(insert, plan.tables(), evaluation, guards));
    }
    beginStatement(plan.tables());
    return Executor.execute(plan.plan(), context(evaluation, null, guards));
  }

  /** Opens a statement that keeps a constraint and reads the keys as stored rows of that name. */
  ResultCursor openOver(PlannedStatement plan, String name, KeyEvents keys) {
    beginStatement(plan.tables());
    return Executor.execute(plan.plan(), context(evaluation(List.of()), null, true), name, keys);
  }

  /** Begins a statement that inserts; its data access is a {@link BulkLoad} where that may be. */
  public ExecutionContext beginInsert(PhysicalPlan.Insert insert, Set<Long> tables) {
    return beginInsert(insert, tables, evaluation(List.of()), false);
  }

  private ExecutionContext beginInsert(
      PhysicalPlan.Insert insert, Set<Long> tables, EvaluationContext evaluation, boolean guards) {
    boolean ingests = bulk.mayIngest(insert);
    beginStatement(tables);
    ExecutionContext context = context(evaluation, null, guards);
    return ingests
        ? context.withData(bulk.load(insert, context.data(), context.memory(), evaluation))
        : context;
  }

  private Transaction beginStatement(Set<Long> tables) {
    transaction.noteUse(tables);
    transaction.touch(tables, session::checkCancelled);
    Transaction open = transaction.open();
    open.beginStatement();
    transaction.applyLockTimeout();
    return open;
  }

  private ExecutionContext context(
      EvaluationContext evaluation, @Nullable PlanProfile profile, boolean guards) {
    boolean alone = transaction.status() == SessionTransaction.Status.IMPLICIT;
    return new ExecutionContext(
        new TransactionAccess(transaction.open(), alone, guards, services.flows()),
        evaluation,
        memoryBudget(),
        services.spill(),
        services.rowIds(),
        services.planner().systemTables(),
        session::systemContext,
        profile,
        new ReferenceEvents());
  }

  public MemoryBudget memoryBudget() {
    SessionSettings settings = session.settings();
    long query = Long.parseLong(settings.get("query_memory_limit")) << 10;
    long operator = Long.parseLong(settings.get("work_mem")) << 10;
    // An operator has to go to disk before it, or a few of its kind, reach the query's limit.
    return new MemoryBudget(Math.min(operator, query / 4), query, services.memory());
  }

  public EvaluationContext evaluation(List<@Nullable Object> parameters) {
    return new SessionEvaluation(session, parameters, services.clock(), services.random());
  }

  private void runCommand(ParsedStatement parsed, Arguments arguments, boolean describeRows) {
    boolean definition = StatementKinds.isDdl(parsed.statement());
    Runnable body =
        definition
            ? () -> schema.run(parsed, arguments)
            : () -> commands.run(parsed, arguments, describeRows);
    transaction.audit().run(parsed, definition, body);
  }

  void dropTemporary() {
    temporary.drop();
  }

  public CopyIn copyIn(Statement.Copy copy) {
    return new CopyRunner(session, writer, transaction, this).begin(copy);
  }

  public void forEachBatch(PlannedStatement plan, Consumer<Batch> sink) {
    requireRights(plan);
    requireWritable(plan);
    try (ResultCursor cursor = open(plan, evaluation(List.of()))) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        sink.accept(batch);
      }
      consequences(cursor.references());
    }
  }

  /** The one value of a call that a client makes outside of a query. */
  @Nullable Object call(
      String sql, List<@Nullable SqlType> types, List<@Nullable Object> parameters) {
    transaction.ensure();
    PlannedStatement plan = plans.of(sql, types);
    requireRights(plan);
    try (ResultCursor cursor = open(plan, evaluation(parameters))) {
      Batch batch = cursor.next();
      return batch == null ? null : batch.get(0, 0);
    }
  }

  /** The rows of a cursor that is being declared. */
  CursorRows cursorRows(Portal portal, boolean keeps) {
    ParsedStatement parsed = java.util.Objects.requireNonNull(portal.statement().parsed());
    PlannedStatement plan = plans.of(parsed, portal.statement().given());
    requireRights(plan);
    ResultCursor source = open(plan, evaluation(portal.parameters()));
    transaction.seen(); // a restart of the transaction would lose the cursor
    return new CursorRows(
        source, transaction.open().suspendStatement(!plan.readOnly()), plan.types(), keeps);
  }

  /** Runs a plan to its end inside the session's transaction, without output. */
  public void runProfiled(PlannedStatement plan, Arguments arguments, PlanProfile profile) {
    requireRights(plan);
    requireWritable(plan);
    Transaction open = beginStatement(plan.tables());
    ExecutionContext context = context(evaluation(arguments.values()), profile, false);
    open.observe(profile::add);
    try {
      try (ResultCursor cursor = Executor.execute(plan.plan(), context)) {
        cursor.drain();
        consequences(cursor.references());
      }
      if (session.isAloneInTransaction()) {
        commit(); // the writes leave the gateway only now
      }
    } finally {
      open.observe(null);
    }
  }

  /** Commits; what definitions left to do is done before it returns. */
  void commit() {
    // A failed commit undoes SET LOCAL ROLE, so its error is filtered for the role noted here.
    String user = session.user();
    boolean trusted = session.sessionUser().isTrusted();
    try {
      commitAndPublish();
    } catch (SqlException | ConditionFailedException e) {
      CatalogSnapshot catalog = services.catalog().latest();
      throw ErrorDetails.visible(
          StatementErrors.sql(e, catalog, EvaluationContext.NONE),
          session.databaseId(),
          () -> Rights.of(catalog, user, trusted));
    }
  }

  private void commitAndPublish() {
    session.commitBegins();
    List<NotificationRequests.Request> requests;
    boolean readOnly = transaction.isReadOnly();
    try {
      temporary.beforeCommit();
      deferred.run();
      ddlCommit.beforeCommit();
      requests = transaction.notifications().all();
      session.notifications().beforeCommit(requests);
    } catch (RuntimeException e) {
      transaction.rollback();
      throw e;
    }
    SessionTransaction.Committed committed = transaction.commit();
    session.committed();
    if (committed.catalog() != null) {
      ddlCommit.afterCommit(committed);
    }
    session.notifications().afterCommit(requests, readOnly);
  }
}
