package io.massifdb.sqlengine.session;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.CatalogTypes;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.system.CatalogFunctionPort;
import io.massifdb.expression.ignored.IgnoredNotice;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.pgwire.FrontendMessage;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.SessionPort;
import io.massifdb.pgwire.auth.Authentication;
import io.massifdb.sqlengine.audit.AuditLog;
import io.massifdb.sqlengine.audit.SessionAudit;
import io.massifdb.sqlengine.authorization.Authorizer;
import io.massifdb.sqlengine.authorization.ErrorDetails;
import io.massifdb.sqlengine.backend.SessionSignals;
import io.massifdb.sqlengine.backend.ShownActivity;
import io.massifdb.sqlengine.backend.StatementProgress;
import io.massifdb.sqlengine.copy.CopySubprotocol;
import io.massifdb.sqlengine.cursor.Portals;
import io.massifdb.sqlengine.largeobject.SessionLargeObjects;
import io.massifdb.sqlengine.notification.SessionNotifications;
import io.massifdb.sqlengine.prepared.ExtendedQueries;
import io.massifdb.sqlengine.prepared.PreparedStatement;
import io.massifdb.sqlengine.sequence.SessionSequences;
import io.massifdb.sqlengine.settings.DefaultSettings;
import io.massifdb.sqlengine.settings.SearchPath;
import io.massifdb.sqlengine.settings.SessionSettings;
import io.massifdb.sqlengine.settings.SessionStart;
import io.massifdb.sqlengine.settings.Timeouts;
import io.massifdb.sqlengine.transaction.Attempts;
import io.massifdb.sqlengine.transaction.RetryUndo;
import io.massifdb.sqlengine.transaction.SessionLocks;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.TransactionTokens;
import io.massifdb.sqlfrontend.system.SystemContext;
import io.massifdb.sqlfrontend.system.SystemState;
import io.massifdb.sqlfrontend.system.function.CatalogFunctionImplementations;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's conversation. It owns the session's state and implements {@link SessionPort} by
 * delegating to {@link SimpleQueries}, {@link ExtendedQueries} and {@link CopySubprotocol}. They
 * leave each statement to {@link StatementRunner} inside the {@link SessionTransaction}.
 *
 * <p>Confined to its connection's thread, except {@link #cancel}, {@link #terminate} and {@link
 * #activity}.
 */
public final class Session implements SessionPort {
  private static final Logger LOG = LoggerFactory.getLogger(Session.class);

  private final SqlServices services;
  private final MessageWriter writer;
  private final int processId;
  private final int secretKey;
  private final SessionUser user;
  private final long databaseId;
  private final SessionSettings settings;
  private final List<IgnoredNotice> startupNotices;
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
  private final Map<String, PreparedStatement> statements = new LinkedHashMap<>();
  private final Portals portals = new Portals();
  private final RetryUndo round = new RetryUndo(statements);
  private final Timeouts timeouts;
  private final TransactionTokens tokens;
  private final SearchPath searchPath;
  private final Interruption interruption;
  private final SessionAdmission admission;
  private final Attempts attempts;
  private final CopySubprotocol copy;
  private final SimpleQueries simple;
  private final ExtendedQueries extended;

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
    writer.filterNotices(settings::wantsNotice);
    this.activity = new ShownActivity(this::nowMicros, settings.get("application_name"));
    settings.onChange(this::settingChanged);
    this.transaction =
        new SessionTransaction(services.transactions(), services.catalog(), settings);
    this.user = new SessionUser(identity, settings, this::catalogOfRights);
    requireConnect(database);
    start.role(user);
    this.startupNotices = start.notices();
    this.searchPath = new SearchPath(transaction, databaseId, settings, user);
    this.interruption = new Interruption(services.clock(), transaction::cancel);
    this.admission = new SessionAdmission(services.admission(), interruption);
    this.attempts =
        new Attempts(
            services,
            writer,
            transaction,
            portals,
            interruption,
            this::finishImplicit,
            error -> ErrorDetails.visible(error, databaseId, user::rights));
    this.random = new SessionRandom(services.random());
    this.timeouts = new Timeouts(settings);
    this.tokens = new TransactionTokens(settings, transaction, writer::parameterStatus);
    this.sequences =
        new SessionSequences(
            services.sequences(),
            transaction,
            () -> settings.get("transaction_read_only").equals("on"),
            user::rights,
            searchPath::temporarySchema);
    this.locks = new SessionLocks(transaction, services.transactions(), databaseId);
    this.largeObjects =
        new SessionLargeObjects(transaction, user, databaseId, services.catalog()::newId);
    this.signals = new SessionSignals(this, services.backends(), writer);
    this.notifications = new SessionNotifications(services, transaction, databaseId, processId);
    this.state =
        new SessionState(
            services.system(),
            this::nowMicros,
            statements,
            portals.all(),
            largeObjects::all,
            sequences,
            settings,
            this::report);
    this.runner = new StatementRunner(this, services, writer, transaction);
    StatementLifecycle lifecycle =
        new StatementLifecycle(
            this,
            services,
            writer,
            transaction,
            interruption,
            attempts,
            activity,
            timeouts,
            tokens,
            round);
    this.copy =
        new CopySubprotocol(
            this, writer, transaction, runner, lifecycle, interruption, attempts, activity);
    this.simple = new SimpleQueries(this, writer, transaction, runner, lifecycle, copy);
    this.extended =
        new ExtendedQueries(this, services, writer, transaction, runner, lifecycle, copy, round);
  }

  /** Today's, even if the transaction reads the past. */
  private CatalogSnapshot catalogOfRights() {
    return transaction.readsPast() || transaction.status() == SessionTransaction.Status.IDLE
        ? services.catalog().latest()
        : transaction.catalog();
  }

  private void requireConnect(String database) {
    Authorizer.checkConnect(
        user.rights(), database, services.catalog().latest().database(databaseId).orElse(null));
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
  public List<IgnoredNotice> startupNotices() {
    return startupNotices;
  }

  void report(IgnoredNotice notice) {
    writer.ignored(notice);
  }

  @Override
  public char transactionStatus() {
    return transaction.protocolStatus();
  }

  /** {@code current_user}. */
  public String user() {
    return user.current();
  }

  public SessionUser sessionUser() {
    return user;
  }

  public Rights rights() {
    return user.rights();
  }

  public long databaseId() {
    return databaseId;
  }

  String databaseName() {
    return transaction.catalog().database(databaseId).map(it -> it.name()).orElse("");
  }

  public SessionSettings settings() {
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

  /** From now on the session records into this log; its connection reports errors to the result. */
  public SessionAudit auditTo(AuditLog log, String client) {
    SessionAudit audit = transaction.audit();
    audit.start(
        log,
        event ->
            event
                .with("client", client)
                .with("user", login)
                .with("role", user.current())
                .with(
                    "database",
                    services
                        .catalog()
                        .latest()
                        .database(databaseId)
                        .map(it -> it.name())
                        .orElse(null))
                .with("pid", processId));
    return audit;
  }

  /** Sets read-only settings that describe the server and the connection. */
  public void fixSettings(Map<String, String> values) {
    values.forEach(settings::fix);
  }

  /** {@code action} is run, on a foreign thread, when a notification has come. */
  public void onNotifications(Runnable action) {
    notifications.onArrival(action);
  }

  @Override
  public void deliverNotifications() {
    notifications.deliver(writer);
  }

  SessionSequences sequences() {
    return sequences;
  }

  CatalogFunctionPort catalogFunctions() {
    return new CatalogFunctionImplementations(systemContext());
  }

  /** For whom the system tables and catalog functions answer. */
  public SystemContext systemContext() {
    return new SystemContext(
        transaction.catalog(),
        databaseId,
        user.current(),
        searchPath.all(),
        state,
        user.isTrusted());
  }

  /** A named statement was prepared by this text; {@code fromSql}: by PREPARE. */
  public void notePrepared(String name, String text, boolean fromSql) {
    state.prepared(name, text, fromSql);
  }

  public long nowMicros() {
    return services.clock().wallMillis() * 1000;
  }

  public Map<String, PreparedStatement> statements() {
    return statements;
  }

  public Portals portals() {
    return portals;
  }

  public SearchPath searchPath() {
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
  public StatementProgress progress() {
    return activity.progress();
  }

  SessionSignals signals() {
    return signals;
  }

  // ---- simple queries

  @Override
  public void simpleQuery(String sql) {
    simple.simpleQuery(sql);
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

  /** Commits what is open outside of a block. */
  public void finishImplicit() {
    if (transaction.status() == SessionTransaction.Status.IMPLICIT) {
      holdCursors();
      runner.commit();
    }
  }

  @Override
  public void functionCall(FrontendMessage.FunctionCall call) {
    simple.functionCall(call);
  }

  // ---- extended queries

  @Override
  public void parse(FrontendMessage.Parse message) {
    extended.parse(message);
  }

  /** The type that a name of the parser's means. */
  SqlType resolve(SqlType type) {
    return CatalogTypes.resolve(type, services.catalog().latest(), databaseId, searchPath.all());
  }

  PreparedStatement prepare(String sql, int[] oids) {
    return extended.prepare(sql, oids);
  }

  @Override
  public void bind(FrontendMessage.Bind message) {
    extended.bind(message);
  }

  @Override
  public void describeStatement(String name) {
    extended.describeStatement(name);
  }

  @Override
  public void describePortal(String name) {
    extended.describePortal(name);
  }

  @Override
  public void execute(FrontendMessage.Execute message, boolean lastBeforeSync) {
    extended.execute(message, lastBeforeSync);
  }

  @Override
  public void closeStatement(String name) {
    extended.closeStatement(name);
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
    copy.endCopy();
    sequences.statementEnded();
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

  void finishRound() {
    try {
      finishImplicit();
    } catch (RuntimeException e) {
      throw attempts.translated(e);
    }
  }

  // ---- copy

  @Override
  public boolean isCopying() {
    return copy.isCopying();
  }

  @Override
  public void copyData(byte[] content) {
    copy.copyData(content);
  }

  @Override
  public void copyDone(boolean lastBeforeSync) {
    copy.copyDone(lastBeforeSync);
    sequences.statementEnded();
  }

  @Override
  public void copyFail(String message) {
    copy.copyFail(message);
  }

  /** The running statement is the whole of its transaction. */
  public boolean isAloneInTransaction() {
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

  public void checkCancelled() {
    interruption.check();
  }

  @Override
  public void close() {
    interruption.close();
    copy.closeCopy();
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
