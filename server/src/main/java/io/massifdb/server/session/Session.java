package io.massifdb.server.session;

import io.massifdb.expression.BinaryFormat;
import io.massifdb.expression.CatalogFunctions;
import io.massifdb.expression.EvaluationContext;
import io.massifdb.expression.SequenceAccess;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.SqlType;
import io.massifdb.expression.TextFormat;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.server.backend.StatementProgress;
import io.massifdb.sqlfrontend.catalog.CatalogSnapshot;
import io.massifdb.sqlfrontend.catalog.CatalogTypes;
import io.massifdb.sqlfrontend.catalog.Rights;
import io.massifdb.sqlfrontend.parser.Fingerprint;
import io.massifdb.sqlfrontend.parser.FingerprintLexer;
import io.massifdb.sqlfrontend.parser.ParsedStatement;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.parser.Statement;
import io.massifdb.sqlfrontend.protocol.Authentication;
import io.massifdb.sqlfrontend.protocol.FrontendMessage;
import io.massifdb.sqlfrontend.protocol.MessageWriter;
import io.massifdb.sqlfrontend.protocol.SessionPort;
import io.massifdb.sqlfrontend.system.CalledFunction;
import io.massifdb.sqlfrontend.system.CatalogFunctionLibrary;
import io.massifdb.sqlfrontend.system.SystemContext;
import io.massifdb.sqlfrontend.system.SystemState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's conversation. The protocol calls it through {@link SessionPort}; it parses, keeps
 * prepared statements and portals, and leaves each statement to {@link StatementRunner} inside the
 * {@link SessionTransaction}, again if need be ({@link Attempts}).
 *
 * <p>Confined to its connection's thread, except {@link #cancel}, {@link #terminate} and {@link
 * #activity}.
 */
public final class Session implements SessionPort {
  private static final Logger LOG = LoggerFactory.getLogger(Session.class);

  /** A shorter text is fingerprinted too quickly to be worth a timer. */
  private static final int LONG_TEXT_CHARS = 1 << 16;

  private final SqlServices services;
  private final MessageWriter writer;
  private final int processId;
  private final int secretKey;
  private final SessionUser user;
  private final long databaseId;
  private final SessionSettings settings;
  private final SessionTransaction transaction;
  private final StatementRunner runner;
  private final SessionSequences sequences;
  private final SessionLocks locks;
  private final SessionRandom random;
  private final SessionLargeObjects largeObjects;
  private final SessionNotifications notifications;
  private final SessionSignals signals;
  private final SessionState state;
  private final String login;
  private final ShownActivity activity;
  private @Nullable CopyIn copy;
  private Clock.Timer copyTimeout = () -> {};

  /** The copy is part of an extended query, whose Sync commits. */
  private boolean copyOfPortal;

  private final Map<String, PreparedStatement> statements = new LinkedHashMap<>();
  private final Portals portals = new Portals();
  private final RoundUndo round = new RoundUndo(statements);
  private final Timeouts timeouts;
  private final TransactionTokens tokens;
  private final SearchPath searchPath;
  private final Interruption interruption;
  private final SessionAdmission admission;
  private final Attempts attempts;

  /**
   * @param parameters {@code user}, {@code database} and settings of the start-up message
   * @throws SqlException 28000 when the authenticated role is gone, 3D000 when there is no such
   *     database
   */
  public Session(
      SqlServices services,
      MessageWriter writer,
      int processId,
      int secretKey,
      Map<String, String> parameters,
      Authentication authentication) {
    this.services = services;
    this.writer = writer;
    this.processId = processId;
    this.secretKey = secretKey;
    this.login = parameters.getOrDefault("user", "massif");
    Login identity = Login.of(login, authentication, services.catalog().latest());
    String database = parameters.getOrDefault("database", login);
    this.databaseId =
        services
            .catalog()
            .latest()
            .database(database)
            .orElseThrow(() ->
                new SqlException(
                    SqlState.INVALID_CATALOG_NAME, "database \"" + database + "\" does not exist"))
            .id();
    this.settings = new SessionSettings();
    settings.fix("is_superuser", identity.superuser() ? "on" : "off");
    SessionStart start =
        new SessionStart(
            settings,
            DefaultSettings.of(services.catalog().latest(), databaseId, login),
            parameters);
    start.settings();
    this.activity = new ShownActivity(this::nowMicros, settings.get("application_name"));
    settings.onChange(this::settingChanged);
    this.transaction =
        new SessionTransaction(services.transactions(), services.catalog(), settings);
    this.user = new SessionUser(identity, settings, this::catalogOfRights);
    requireConnect(database);
    start.role(user);
    this.searchPath = new SearchPath(transaction, databaseId, settings, user);
    this.interruption = new Interruption(services.clock(), transaction::cancel);
    this.admission = new SessionAdmission(services.admission(), interruption);
    this.attempts =
        new Attempts(services, writer, transaction, portals, interruption, this::finishImplicit);
    this.random = new SessionRandom(services.random());
    this.timeouts = new Timeouts(settings);
    this.tokens = new TransactionTokens(settings, transaction, writer::parameterStatus);
    this.sequences =
        new SessionSequences(
            services.sequences(),
            transaction::catalog,
            () -> settings.get("transaction_read_only").equals("on"),
            user::rights);
    this.locks = new SessionLocks(transaction, services.transactions(), databaseId);
    this.largeObjects =
        new SessionLargeObjects(transaction, user, databaseId, services.catalog()::newId);
    this.signals = new SessionSignals(this, services.backends(), writer);
    this.notifications = new SessionNotifications(services, transaction, databaseId, processId);
    this.state =
        new SessionState(
            services.system(), this::nowMicros, statements, portals.all(), largeObjects::all);
    this.runner = new StatementRunner(this, services, writer, transaction);
  }

  /** Today's, even if the transaction reads the past. */
  private CatalogSnapshot catalogOfRights() {
    return transaction.readsPast() || transaction.status() == SessionTransaction.Status.IDLE
        ? services.catalog().latest()
        : transaction.catalog();
  }

  private void requireConnect(String database) {
    boolean allowed =
        services
            .catalog()
            .latest()
            .database(databaseId)
            .filter(it -> user.rights().may("connect", it))
            .isPresent();
    if (!allowed) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied for database \"" + database + "\"",
          "User does not have CONNECT privilege.",
          null);
    }
  }

  // ---- facts

  @Override
  public int processId() {
    return processId;
  }

  @Override
  public int secretKey() {
    return secretKey;
  }

  @Override
  public Map<String, String> reportedSettings() {
    return settings.reported();
  }

  @Override
  public char transactionStatus() {
    return transaction.protocolStatus();
  }

  /** {@code current_user}. */
  String user() {
    return user.current();
  }

  SessionUser sessionUser() {
    return user;
  }

  Rights rights() {
    return user.rights();
  }

  long databaseId() {
    return databaseId;
  }

  String databaseName() {
    return transaction.catalog().database(databaseId).map(it -> it.name()).orElse("");
  }

  SessionSettings settings() {
    return settings;
  }

  SessionLocks advisoryLocks() {
    round.giveUp();
    return locks;
  }

  SessionRandom random() {
    return random;
  }

  SessionLargeObjects largeObjects() {
    return largeObjects;
  }

  SessionNotifications notifications() {
    return notifications;
  }

  /** {@code action} is run, on a foreign thread, when a notification has come. */
  public void onNotifications(Runnable action) {
    notifications.onArrival(action);
  }

  @Override
  public void deliverNotifications() {
    notifications.deliver(writer);
  }

  SequenceAccess sequences() {
    return sequences;
  }

  CatalogFunctions catalogFunctions() {
    return new CatalogFunctionLibrary(systemContext());
  }

  /** For whom the system tables and catalog functions answer. */
  SystemContext systemContext() {
    return new SystemContext(
        transaction.catalog(),
        databaseId,
        user.current(),
        searchPath.all(),
        state,
        user.isTrusted());
  }

  /** A named statement was prepared by this text; {@code fromSql}: by PREPARE. */
  void notePrepared(String name, String text, boolean fromSql) {
    state.prepared(name, text, fromSql);
  }

  private long nowMicros() {
    return services.clock().wallMillis() * 1000;
  }

  Map<String, PreparedStatement> statements() {
    return statements;
  }

  Portals portals() {
    return portals;
  }

  SearchPath searchPath() {
    return searchPath;
  }

  /** {@code now()} of the open transaction. */
  long transactionMicros(long statementMicros) {
    return transaction.beganMicros(statementMicros);
  }

  private void settingChanged(String name, String value) {
    writer.parameterStatus(name, value);
    if (name.equals("application_name")) {
      activity.application(value);
    }
  }

  /** From any thread: what {@code pg_stat_activity} shows. */
  public SystemState.SessionActivity activity(@Nullable String address, int port) {
    return activity.show(processId, databaseId, login, address, port);
  }

  /** Where the running statement reports how far it has come. */
  StatementProgress progress() {
    return activity.progress();
  }

  SessionSignals signals() {
    return signals;
  }

  // ---- simple queries

  @Override
  public void simpleQuery(String sql) {
    Fingerprint shape =
        sql.length() < LONG_TEXT_CHARS ? shape(sql) : stoppable(sql, () -> shape(sql));
    if (shape != null) {
      portals.close("");
      attempt(sql, true, _ -> runner.runShape(sql, shape));
      return;
    }
    List<ParsedStatement> parsed = stoppable(sql, () -> parseText(sql));
    if (parsed.isEmpty()) {
      writer.emptyQueryResponse();
      return;
    }
    portals.close("");
    boolean single = parsed.size() == 1;
    int left = parsed.size();
    for (ParsedStatement statement : parsed) {
      left--;
      parsedNotices(statement);
      admit(statement.statement());
      if (statement.statement() instanceof Statement.Copy from && from.from()) {
        if (left > 0) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "COPY FROM STDIN must be the last statement of a query text");
        }
        beginCopy(statement, from);
        copyOfPortal = false;
        return;
      }
      attempt(
          statement.sql(),
          single,
          again -> runner.runSimple(again ? SqlParser.parseOne(statement.sql()) : statement));
    }
    finishRound();
  }

  /** The text without its constants; null when it is not one statement over rows, or has none. */
  private @Nullable Fingerprint shape(String sql) {
    boolean wanted =
        transaction.status() != SessionTransaction.Status.FAILED
            && settings.get("auto_parameterize").equals("on");
    return wanted ? FingerprintLexer.of(sql) : null;
  }

  private List<ParsedStatement> parseText(String sql) {
    return SqlParser.parse(sql);
  }

  private void parsedNotices(ParsedStatement statement) {
    statement.notices().forEach(text -> writer.notice("NOTICE", "42622", text));
  }

  /**
   * Runs a statement, again and again while that can be hidden from the client.
   *
   * @param alone the implicit transaction consists of this statement: it is committed here
   */
  private void attempt(String sql, boolean alone, Attempts.Body body) {
    begin(sql);
    Clock.Timer timeout =
        interruption.stopAfter(timeouts.statement(services.clock().monotonicNanos()));
    long started = services.clock().monotonicNanos();
    boolean failed = true;
    try {
      attempts.run(alone, body);
      failed = false;
      tokens.report();
      if (transaction.inBlock()) {
        var _ = transaction.beganMicros(nowMicros());
      }
    } finally {
      timeout.cancel();
      services.metrics().statement(failed, services.clock().monotonicNanos() - started);
      interruption.end();
      activity.rests(transaction.protocolStatus());
      if (transaction.status() == SessionTransaction.Status.IDLE) {
        timeouts.transactionEnded();
      }
    }
  }

  /** Parsing and planning outside of a running statement obey cancel requests and timeouts too. */
  private <T extends @Nullable Object> T stoppable(String sql, Supplier<T> step) {
    transaction.clearCancel();
    interruption.begin(sql);
    Clock.Timer timeout =
        interruption.stopAfter(timeouts.statement(services.clock().monotonicNanos()));
    try {
      return step.get();
    } catch (RuntimeException e) {
      SqlException reason = interruption.reason();
      throw reason == null
          ? StatementErrors.sql(e, services.catalog().latest(), EvaluationContext.NONE)
          : reason;
    } finally {
      timeout.cancel();
      interruption.end();
    }
  }

  private void begin(String sql) {
    transaction.clearCancel();
    interruption.begin(sql);
    activity.begins(sql);
    if (transaction.status() == SessionTransaction.Status.IDLE) {
      timeouts.transactionBegins(services.clock().monotonicNanos());
    }
  }

  @Override
  public boolean mustEnd() {
    return interruption.mustEnd();
  }

  /** How long to wait for the client, and the error to end with; null: for ever. */
  public Map.@Nullable Entry<Duration, SqlException> idleLimit() {
    Timeouts.Limit limit =
        timeouts.idle(transaction.protocolStatus(), services.clock().monotonicNanos());
    return limit == null ? null : Map.entry(limit.after(), limit.error());
  }

  String transactionStatus(String token) {
    return TransactionTokens.status(services.transactions(), token);
  }

  /** A setting is about to be read by its name. */
  void noteToken(String setting) {
    if (setting.equalsIgnoreCase(TransactionTokens.TOKEN)) {
      tokens.note();
    }
  }

  private void admit(Statement statement) {
    round.aboutToRun(statement);
    if (transaction.status() != SessionTransaction.Status.FAILED) {
      return;
    }
    switch (statement) {
      case Statement.Rollback _, Statement.Commit _, Statement.RollbackTo _ -> {}
      default ->
          throw new SqlException(
              SqlState.IN_FAILED_SQL_TRANSACTION,
              "current transaction is aborted, commands ignored until end of transaction block");
    }
  }

  /** Commits what is open outside of a block. */
  private void finishImplicit() {
    if (transaction.status() == SessionTransaction.Status.IMPLICIT) {
      holdCursors();
      runner.commit();
    }
  }

  /** A function by its number: as a query, with the value by itself for an answer. */
  @Override
  public void functionCall(FrontendMessage.FunctionCall call) {
    CalledFunction function = CalledFunction.of(call.function());
    String sql = function.query();
    ParsedStatement parsed = SqlParser.parseOne(sql);
    admit(parsed.statement());
    List<SqlType> types = function.arguments();
    if (call.arguments().size() != types.size()) {
      throw new SqlException(
          SqlState.PROTOCOL_VIOLATION,
          "function call message contains %d arguments but function requires %d"
              .formatted(call.arguments().size(), types.size()));
    }
    List<@Nullable Object> values =
        ParameterDecoder.decoded(
            call.arguments(), call.argumentFormats(), types, runner.evaluation(List.of()));
    attempt(
        sql,
        true,
        _ -> {
          Object value = runner.call(sql, new ArrayList<>(types), values);
          writer.functionCallResponse(
              value == null
                  ? null
                  : call.resultFormat() == 1
                      ? BinaryFormat.encode(value, function.result())
                      : TextFormat.format(value, function.result(), runner.evaluation(List.of()))
                          .getBytes(StandardCharsets.UTF_8));
          if (transaction.inBlock()) {
            transaction.seen();
          }
        });
  }

  // ---- extended queries

  @Override
  public void parse(FrontendMessage.Parse message) {
    if (!message.name().isEmpty() && statements.containsKey(message.name())) {
      throw new SqlException(
          SqlState.DUPLICATE_PREPARED_STATEMENT,
          "prepared statement \"" + message.name() + "\" already exists");
    }
    round.aboutToReplace(message.name());
    statements.put(
        message.name(),
        stoppable(message.sql(), () -> prepare(message.sql(), message.parameterOids())));
    notePrepared(message.name(), message.sql(), false);
  }

  /** The type that a name of the parser's means. */
  SqlType resolve(SqlType type) {
    return CatalogTypes.resolve(type, services.catalog().latest(), databaseId, searchPath.all());
  }

  /** Null when there is none: then the statement says which type it is. */
  private @Nullable SqlType type(int oid) {
    SqlType type = SqlType.fromOid(oid, -1);
    return type == null ? CatalogTypes.byOid(oid, services.catalog().latest(), databaseId) : type;
  }

  PreparedStatement prepare(String sql, int[] oids) {
    List<@Nullable SqlType> given = new ArrayList<>();
    for (int oid : oids) {
      given.add(oid == 0 || oid == SqlType.UNKNOWN.oid() ? null : type(oid));
    }
    List<ParsedStatement> parsed = parseText(sql);
    if (parsed.isEmpty()) {
      return new PreparedStatement(sql, null, given, List.of());
    }
    if (parsed.size() > 1) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR, "cannot insert multiple commands into a prepared statement");
    }
    ParsedStatement statement = parsed.getFirst();
    admit(statement.statement());
    parsedNotices(statement);
    return runner.prepare(statement, given);
  }

  @Override
  public void bind(FrontendMessage.Bind message) {
    PreparedStatement statement = statement(message.statement());
    List<SqlType> types = statement.parameterTypes();
    if (message.parameters().size() != types.size()) {
      throw new SqlException(
          SqlState.PROTOCOL_VIOLATION,
          "bind message supplies %d parameters, but prepared statement \"%s\" requires %d"
              .formatted(message.parameters().size(), message.statement(), types.size()));
    }
    if (!message.portal().isEmpty() && portals.find(message.portal()) != null) {
      throw new SqlException(
          SqlState.DUPLICATE_CURSOR, "cursor \"" + message.portal() + "\" already exists");
    }
    portals.close(message.portal());
    EvaluationContext evaluation = runner.evaluation(List.of());
    List<@Nullable Object> values =
        ParameterDecoder.decoded(
            message.parameters(), message.parameterFormats(), types, evaluation);
    portals.put(
        message.portal(),
        new Portal(statement, values, message.resultFormats()).createdAt(nowMicros()));
  }

  private PreparedStatement statement(String name) {
    PreparedStatement statement = statements.get(name);
    if (statement == null) {
      throw new SqlException(
          SqlState.INVALID_SQL_STATEMENT_NAME,
          name.isEmpty()
              ? "unnamed prepared statement does not exist"
              : "prepared statement \"" + name + "\" does not exist");
    }
    return statement;
  }

  private Portal portal(String name) {
    Portal portal = portals.find(name);
    if (portal == null) {
      throw new SqlException(
          SqlState.INVALID_CURSOR_NAME, "portal \"" + name + "\" does not exist");
    }
    return portal;
  }

  @Override
  public void describeStatement(String name) {
    PreparedStatement statement = statement(name);
    writer.parameterDescription(
        statement.parameterTypes().stream().mapToInt(SqlType::oid).toArray());
    describe(statement, new short[0]);
  }

  @Override
  public void describePortal(String name) {
    Portal portal = portal(name);
    describe(portal.statement(), portal.resultFormats());
  }

  private void describe(PreparedStatement statement, short[] formats) {
    var _ =
        stoppable(
            statement.sql(),
            () -> {
              runner.describe(statement, formats);
              return statement;
            });
  }

  @Override
  public void execute(FrontendMessage.Execute message, boolean lastBeforeSync) {
    Portal portal = portal(message.portal());
    ParsedStatement parsed = portal.statement().parsed();
    if (parsed == null) {
      writer.emptyQueryResponse();
      return;
    }
    if (portal.heldColumns() != null) {
      round.giveUp();
    }
    int maxRows = givesRows(parsed.statement()) ? message.maxRows() : 0;
    boolean alone =
        lastBeforeSync
            && maxRows == 0
            && portal.cursor() == null
            && transaction.status() == SessionTransaction.Status.IDLE;
    admit(parsed.statement());
    if (parsed.statement() instanceof Statement.Copy from && from.from()) {
      beginCopy(parsed, from);
      copyOfPortal = true;
      portal.finish();
      return;
    }
    attempt(
        parsed.sql(),
        alone,
        again -> {
          ParsedStatement fresh = again ? SqlParser.parseOne(parsed.sql()) : parsed;
          runner.runPortal(portal, fresh, maxRows);
        });
  }

  /**
   * A change without RETURNING runs to its end whatever the limit of rows, as in PostgreSQL; PgJDBC
   * sends a limit of one with every executeUpdate.
   */
  private static boolean givesRows(Statement statement) {
    return !(statement instanceof Statement.Change change && change.returning().isEmpty());
  }

  @Override
  public void closeStatement(String name) {
    round.aboutToReplace(name);
    statements.remove(name);
  }

  @Override
  public void closePortal(String name) {
    portals.close(name);
  }

  @Override
  public void sync() {
    finishRound();
    if (!transaction.inBlock()) {
      portals.closeUnheld();
    }
    activity.rests(transaction.protocolStatus());
  }

  /** The transaction commits: cursors WITH HOLD read what is left. */
  void holdCursors() {
    portals.forEachToHold(runner::hold);
  }

  @Override
  public void failed() {
    endCopy();
    boolean block = transaction.inBlock();
    transaction.fail();
    if (!block || !transaction.hasSavepoints()) {
      portals.closeUnheld();
    }
    activity.rests(transaction.protocolStatus());
  }

  // ---- rounds

  @Override
  public Work.Scope serve(boolean inRound) {
    return admission.serve(inRound);
  }

  @Override
  public void beginRound() {
    admission.beginRound();
    var _ = attempts.takeConflict();
    round.begin(transaction.status() == SessionTransaction.Status.IDLE);
  }

  @Override
  public boolean mayRepeatRound() {
    return attempts.takeConflict() && round.isPossible();
  }

  @Override
  public void undoRound() {
    portals.closeUnheld();
    transaction.rollback();
    interruption.begin("ROLLBACK");
    try {
      attempts.pause(round.undo());
    } finally {
      interruption.end();
    }
  }

  void commitBegins() {
    admission.commitBegins();
  }

  /** What has been committed is not done a second time. */
  void committed() {
    round.giveUp();
  }

  private void finishRound() {
    try {
      finishImplicit();
    } catch (RuntimeException e) {
      throw attempts.translated(e);
    }
  }

  // ---- copy

  @Override
  public boolean isCopying() {
    return copy != null;
  }

  private void beginCopy(ParsedStatement statement, Statement.Copy from) {
    begin(statement.sql());
    copyTimeout = interruption.stopAfter(timeouts.statement(services.clock().monotonicNanos()));
    try {
      admit(statement.statement());
      copy = runner.copyIn(from);
    } catch (RuntimeException e) {
      throw attempts.translated(e);
    }
  }

  @Override
  public void copyData(byte[] content) {
    copying(open -> open.data(content));
  }

  private void copying(java.util.function.Consumer<CopyIn> body) {
    CopyIn open = copy;
    if (open == null) {
      throw notCopying();
    }
    try {
      interruption.check();
      body.accept(open);
    } catch (RuntimeException e) {
      throw attempts.translated(e);
    }
  }

  private void closeCopy() {
    if (copy != null) {
      copy.close();
      copy = null;
    }
  }

  private void endCopy() {
    copyTimeout.cancel();
    closeCopy();
    interruption.end();
    activity.rests(transaction.protocolStatus());
  }

  @Override
  public void copyDone(boolean lastBeforeSync) {
    copying(open -> {
      long rows = open.finish();
      if (!copyOfPortal || lastBeforeSync) {
        finishImplicit();
      }
      writer.commandComplete("COPY " + rows);
    });
    endCopy();
    if (transaction.inBlock()) {
      transaction.seen();
    }
  }

  @Override
  public void copyFail(String message) {
    copying(_ -> {
      throw new SqlException(SqlState.QUERY_CANCELED, "COPY from stdin failed: " + message);
    });
  }

  private static SqlException notCopying() {
    return new SqlException(SqlState.PROTOCOL_VIOLATION, "no COPY is in progress");
  }

  /** The running statement is the whole of its transaction. */
  boolean isAloneInTransaction() {
    return attempts.isAlone();
  }

  // ---- cancelling and closing

  /** From any thread: the running statement ends with 57014; nothing happens when none runs. */
  public void cancel() {
    interruption.cancel();
  }

  /** From any thread: as {@link #cancel}, and no later statement runs for long. */
  public void clientDisconnected() {
    admission.clientDisconnected();
    interruption.cancel();
  }

  /** From any thread: as {@link #cancel}, and no further statement begins. */
  public void terminate() {
    interruption.terminate();
  }

  void checkCancelled() {
    interruption.check();
  }

  @Override
  public void close() {
    interruption.close();
    closeCopy();
    portals.closeAll();
    transaction.rollback();
    locks.unlockAll();
    notifications.unlistenAll();
    try {
      runner.dropTemporary();
    } catch (RuntimeException e) {
      LOG.warn("temporary tables are left over in schema {}", searchPath.temporarySchema(), e);
    }
  }

  long transactionId() {
    return transaction.open().id().begin().value();
  }
}
