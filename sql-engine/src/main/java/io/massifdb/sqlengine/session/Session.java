package io.massifdb.sqlengine.session;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.ConnectionEnds;
import io.massifdb.expression.ignored.IgnoredNotice;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.pgwire.FrontendMessage;
import io.massifdb.pgwire.MessageLookahead;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.SessionPort;
import io.massifdb.pgwire.StreamingClient;
import io.massifdb.pgwire.auth.Authentication;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.execution.retry.Attempts;
import io.massifdb.sqlengine.execution.retry.TransactionRepeats;
import io.massifdb.sqlengine.session.protocol.CopySubprotocol;
import io.massifdb.sqlengine.session.protocol.ExtendedQueries;
import io.massifdb.sqlengine.session.protocol.SimpleQueries;
import io.massifdb.sqlengine.session.resources.SessionResources;
import io.massifdb.sqlengine.session.resources.StateReports;
import io.massifdb.sqlengine.session.services.ChangeStreams;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.sqlengine.state.activity.ShownActivity;
import io.massifdb.sqlengine.state.audit.AuditLog;
import io.massifdb.sqlengine.state.audit.SessionAudit;
import io.massifdb.sqlengine.state.settings.Interruption;
import io.massifdb.sqlengine.state.settings.Timeouts;
import io.massifdb.sqlengine.statement.ddl.TemporaryTables;
import io.massifdb.sqlengine.statement.lifecycle.StatementLifecycle;
import io.massifdb.sqlengine.statement.subscription.ReplicaWrites;
import io.massifdb.sqlengine.statement.ttl.ExpiredRows;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.lexer.LegacyStrings;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.state.SystemState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One client's session. It implements [SessionPort] by delegating to [SimpleQueries],
/// [ExtendedQueries] and [CopySubprotocol], which pass each statement to [StatementRunner].
/// [SessionWiring] builds these components.
///
/// Confined to its connection's thread, except [#cancel], [#terminate] and [#activity].
public final class Session implements SessionPort {
  private static final Logger LOG = LoggerFactory.getLogger(Session.class);

  private final SqlServices services;
  private final MessageWriter writer;
  private final int processId;
  private final int secretKey;
  private final SessionOpening opening;
  private final SessionContext context;
  private final SessionTransaction transaction;
  private final ShownActivity activity;
  private final Interruption interruption;
  private final Portals portals;
  private final TransactionRepeats kept;
  private final SessionRepeats repeats;
  private final SessionAdmission admission;
  private final Attempts attempts;
  private final Timeouts timeouts;
  private final SessionResources resources;
  private final StateReports reports;
  private final TemporaryTables temporary;
  private final CopySubprotocol copy;
  private final SimpleQueries simple;
  private final ExtendedQueries extended;
  private final Runnable commitImplicit;
  private final StatementLifecycle lifecycle;
  private final ReplicaWrites replicaWrites;
  private final Supplier<ExpiredRows> expiredRows;

  /// Null unless this is a replication connection.
  private ChangeStreams.@Nullable Commands replication;

  /// @param parameters `user`, `database` and settings of the start-up message
  /// @throws SqlException 28000 when the authenticated role is gone, 3D000 when there is no such
  ///   database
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
    this.opening = new SessionOpening(services, writer, processId, parameters, authentication);
    this.context = opening.context();
    this.transaction = opening.transaction();
    this.activity = opening.activity();
    this.interruption = context.interruption();
    SessionWiring parts = new SessionWiring(services, writer, processId, opening);
    this.portals = parts.portals;
    this.kept = parts.repeats;
    this.admission = parts.admission;
    this.attempts = parts.attempts;
    this.timeouts = parts.timeouts;
    this.resources = parts.resources;
    this.reports = parts.reports;
    this.temporary = parts.temporary;
    this.copy = parts.copy;
    this.simple = parts.simple;
    this.extended = parts.extended;
    this.commitImplicit = parts.lifecycle::commitImplicit;
    this.lifecycle = parts.lifecycle;
    this.replicaWrites = parts.replicaWrites;
    this.expiredRows = parts::expiredRows;
    this.repeats =
        new SessionRepeats(
            transaction,
            kept,
            attempts,
            lifecycle,
            extended,
            copy,
            resources,
            interruption,
            parts.speculations);
    context.usage().opened();
  }

  // ---- properties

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
    return context.settings().reported();
  }

  @Override
  public List<IgnoredNotice> startupNotices() {
    return opening.notices();
  }

  @Override
  public char transactionStatus() {
    return transaction.status().protocolStatus();
  }

  /// Starts auditing to this log. The connection reports errors to the returned object.
  public SessionAudit auditTo(AuditLog log, String client) {
    SessionAudit audit = transaction.audit();
    audit.start(log, event -> opening.identify(event, client));
    return audit;
  }

  /// Sets read-only settings that describe the server and the connection.
  public void fixSettings(Map<String, String> values) {
    values.forEach(context.settings()::fix);
  }

  /// Tells a session whose client came over TCP what `inet_client_addr()` and its kin return.
  public void connectedBy(ConnectionEnds ends) {
    resources.connectedBy(ends);
  }

  /// Sets an action that runs, on another thread, when a notification arrives.
  public void onNotifications(Runnable action) {
    resources.notifications().onArrival(action);
  }

  @Override
  public void deliverNotifications() {
    transaction.settings().followPostgresVersion();
    resources.notifications().deliver(writer);
  }

  @Override
  public @Nullable SqlException notificationLoss() {
    return resources.notifications().loss();
  }

  /// Tells a driver that has asked for it how the session has changed.
  public void reportState() {
    reports.send();
  }

  /// Returns the session's row of `pg_stat_activity`. Callable from any thread.
  public SystemState.SessionActivity activity(@Nullable String address, int port) {
    return activity.show(processId, context.databaseId(), opening.login(), address, port);
  }

  /// Returns the activity together with the locks held and awaited. Callable from any thread.
  public SessionReport report(SystemState.SessionActivity shown, Activity.Encryption encryption) {
    return transaction.shown().report(shown, encryption);
  }

  /// Returns the writes of a subscription's worker. They check no privileges.
  public ReplicaWrites replicaWrites() {
    return replicaWrites;
  }

  /// Creates the transactions of a TTL's job.
  public ExpiredRows expiredRows() {
    return expiredRows.get();
  }

  // ---- simple queries

  @Override
  public void simpleQuery(String sql) {
    if (replication == null || !replication.run(sql)) {
      simple.simpleQuery(conforming(sql));
    }
  }

  /// Makes this a replication connection, whose simple queries may be that protocol's commands.
  public void replicateTo(StreamingClient client) {
    replication = resources.replication().commands(lifecycle, client);
  }

  @Override
  public boolean mustEnd() {
    return interruption.mustEnd();
  }

  /// Returns how long to wait for the client, and the error that then ends the session; null for no
  /// limit.
  public Map.@Nullable Entry<Duration, SqlException> idleLimit() {
    Timeouts.Limit limit =
        timeouts.idle(transaction.status().protocolStatus(), services.clock().monotonicNanos());
    return limit == null ? null : Map.entry(limit.after(), limit.error());
  }

  @Override
  public void functionCall(FrontendMessage.FunctionCall call) {
    simple.functionCall(call);
  }

  // ---- extended queries

  @Override
  public void parse(FrontendMessage.Parse message) {
    extended.parse(
        new FrontendMessage.Parse(
            message.name(), conforming(message.sql()), message.parameterOids()));
  }

  private String conforming(String sql) {
    String text =
        context.settings().get("standard_conforming_strings").equals("on")
            ? sql
            : LegacyStrings.conforming(sql);
    return context.settings().get("transform_null_equals").equals("on")
        ? SqlParser.withNullTests(text)
        : text;
  }

  @Override
  public void bind(FrontendMessage.Bind message) {
    attempts.withLabels(() -> extended.bind(message));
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
  public void execute(FrontendMessage.Execute message, MessageLookahead upcoming) {
    extended.execute(message, upcoming);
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
    extended.sync(commitImplicit);
    if (!transaction.status().inBlock()) {
      portals.closeUnheld();
    }
    activity.becomeIdle(transaction.status().protocolStatus());
  }

  @Override
  public void failed() {
    extended.failed();
    copy.endCopy();
    resources.sequences().statementEnded();
    boolean block = transaction.status().inBlock();
    transaction.fail();
    if (!block || transaction.savepoints().isEmpty()) {
      portals.closeUnheld();
    }
    activity.becomeIdle(transaction.status().protocolStatus());
  }

  // ---- rounds and repeats

  @Override
  public Work.Scope serve(boolean inRound) {
    return admission.serve(inRound);
  }

  /// Like [#serve], for a thread that runs a job, whose low priority it keeps.
  public Work.Scope serveInBackground() {
    return admission.serveInBackground();
  }

  @Override
  public boolean beginRound() {
    admission.beginRound();
    return repeats.beginRound();
  }

  @Override
  public boolean mayKeep(long bytes) {
    return kept.mayKeep(bytes);
  }

  @Override
  public boolean mayRepeat(SqlException error) {
    return attempts.isUndecided(error);
  }

  @Override
  public Repeat beginRepeat() {
    return repeats.begin();
  }

  @Override
  public SqlException abandonRepeat(@Nullable SqlException stopped) {
    return repeats.abandon(stopped);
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
    resources.sequences().statementEnded();
  }

  @Override
  public void copyFail(String message) {
    copy.copyFail(message);
  }

  // ---- cancelling and closing

  /// Cancels the running statement, if there is one, with 57014. Callable from any thread.
  public void cancel() {
    interruption.cancel();
  }

  /// Like [#cancel], and also stops later statements that run for long.
  public void clientDisconnected() {
    admission.clientDisconnected();
    interruption.cancel();
  }

  /// Like [#cancel], and also prevents further statements.
  public void terminate() {
    context.usage().killed();
    interruption.terminate();
  }

  /// Makes the session drop that schema when it ends.
  void adoptTemporarySchema(String name) {
    context.searchPath().adoptTemporarySchema(name);
  }

  @Override
  public void close() {
    context.usage().closed();
    interruption.close();
    var _ = kept.mayKeep(0);
    portals.onUseOfHeld(() -> {});
    extended.failed();
    copy.closeCopy();
    portals.closeAll();
    transaction.rollback();
    if (replication != null) {
      replication.close();
    }
    resources.close();
    try {
      temporary.drop();
    } catch (RuntimeException e) {
      LOG.warn(
          "temporary schema {} not dropped; the cluster tries again in a minute",
          context.searchPath().temporarySchema(),
          e);
    }
    context.searchPath().releaseTemporarySchema();
    transaction.schema().presence().close();
  }
}
