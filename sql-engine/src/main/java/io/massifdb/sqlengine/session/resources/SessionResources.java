package io.massifdb.sqlengine.session.resources;

import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.expression.call.ConnectionEnds;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.HistoryAccess;
import io.massifdb.expression.call.TransactionIds;
import io.massifdb.expression.ignored.IgnoredNotice;
import io.massifdb.expression.value.AddressCipher;
import io.massifdb.expression.value.RowStamps;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.sqlengine.execution.SessionView;
import io.massifdb.sqlengine.execution.nested.NestedStatements;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.execution.routine.SessionRoutines;
import io.massifdb.sqlengine.session.services.ChangeStreams;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqlengine.state.monitor.SessionMonitor;
import io.massifdb.sqlengine.state.prepared.ClusterIds;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.statement.lifecycle.SessionStatistics;
import io.massifdb.sqlengine.statement.plpgsql.PlPgSql;
import io.massifdb.sqlengine.statement.subscription.SubscriptionStatements;
import io.massifdb.sqlengine.transaction.DrawnValues;
import io.massifdb.sqlengine.transaction.SessionLocks;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.SnapshotSharing;
import io.massifdb.sqlengine.transaction.TransactionTokens;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlengine.transaction.largeobject.SessionLargeObjects;
import io.massifdb.sqlengine.transaction.notification.SessionNotifications;
import io.massifdb.sqlengine.transaction.sequence.SessionSequences;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import io.massifdb.systemcatalog.state.SystemContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The session state, other than tables, that SQL functions and commands use: sequence values,
/// advisory locks, large objects, notifications, signals, and what system tables show.
public final class SessionResources implements SessionView {
  private final SessionContext session;
  private final SqlServices services;
  private @Nullable AddressCipher addressCipher;
  private final MessageWriter writer;
  private final SessionTransaction transaction;
  private final int processId;

  private final Portals portals;
  private final SessionSequences sequences;
  private final SessionLocks locks;
  private final SessionRandom random;
  private final AscendingClock ascendingClock;
  private final SessionRoutines routines;
  private final SessionLargeObjects largeObjects;
  private final SessionNotifications notifications;
  private final SessionSignals signals;
  private final TransactionTokens tokens;
  private final SessionStatistics statistics;
  private final SessionState state;
  private final SnapshotSharing snapshots;
  private final ChangeStreams.Replication replication;
  private final SubscriptionStatements.OfSession subscriptions;
  private @Nullable NestedStatements nested;
  private @Nullable PlPgSql plPgSql;
  private @Nullable HistoryAccess history;
  private @Nullable ConnectionEnds connectionEnds;

  public SessionResources(
      SessionContext session,
      SqlServices services,
      MessageWriter writer,
      SessionTransaction transaction,
      int processId,
      Map<String, PreparedStatement> statements,
      Portals portals) {
    this.session = session;
    this.services = services;
    this.writer = writer;
    this.transaction = transaction;
    this.processId = processId;

    this.portals = portals;
    SessionSettings settings = session.settings();
    SessionUser user = session.user();
    long databaseId = session.databaseId();
    settings.askForSearchConfigurations(name ->
        new CatalogExtensions(transaction.schema().catalog(), databaseId)
            .defaultConfiguration(name, session.searchPath().all()));
    this.routines = new SessionRoutines(session, transaction.schema());
    this.random = new SessionRandom(services.random(), transaction.drawn());
    this.ascendingClock = new AscendingClock(services.clock());
    this.tokens =
        new TransactionTokens(
            settings, transaction.status(), transaction.kv(), writer::parameterStatus);
    this.sequences =
        new SessionSequences(
            services.sequences(),
            transaction.schema(),
            transaction.locks(),
            () ->
                transaction.kv().readsPast() || settings.get("transaction_read_only").equals("on"),
            user::rights,
            session.searchPath()::temporarySchema,
            transaction.nesting(),
            transaction.drawn());
    this.snapshots =
        new SnapshotSharing(databaseId, services.catalog(), services.transactions(), transaction);
    this.locks =
        new SessionLocks(
            transaction.locks().owner(),
            transaction.schema(),
            transaction.nesting(),
            transaction.drawn(),
            transaction.shown(),
            databaseId,
            writer);
    this.largeObjects =
        new SessionLargeObjects(
            transaction.kv(),
            transaction.schema(),
            user,
            databaseId,
            () ->
                transaction
                    .drawn()
                    .draw(DrawnValues.Kind.LARGE_OBJECT_ID, services.catalog()::newId),
            services.history());
    SessionMonitor monitor = new SessionMonitor(services.backends(), services.prepared(), writer);
    transaction.shown().activity().afterEachStatement(monitor::statementEnded);
    this.signals =
        new SessionSignals(user, services.backends(), writer, monitor, transaction.drawn());
    this.notifications =
        new SessionNotifications(
            services.transactions(),
            services.notifications(),
            transaction.status(),
            transaction.characteristics(),
            transaction.kv(),
            transaction.deferred(),
            databaseId,
            processId);
    this.replication =
        services
            .streams()
            .open(
                session,
                writer,
                transaction.status(),
                transaction.audit(),
                snapshots,
                processId,
                transaction.nesting()::neverRepeat);
    this.subscriptions =
        services
            .subscriptions()
            .open(
                session,
                writer,
                transaction.status(),
                transaction.characteristics(),
                transaction.kv(),
                transaction.schema(),
                transaction.nesting()::neverRepeat);
    this.statistics =
        new SessionStatistics(
            services.jobs(),
            services.statistics(),
            services.backends(),
            session,
            (view, gaps) -> state().warnIncomplete(view, gaps));
    this.state =
        new SessionState(
            services.system(),
            monitor,
            services::nowMicros,
            statistics,
            statements,
            portals.all(),
            largeObjects::all,
            subscriptions::shown,
            sequences,
            settings,
            () -> session.statement().sql(),
            writer::ignored);
  }

  /// Sets the components that run nested statements, which can only be built after this object.
  public void connect(NestedStatements statements, PlPgSql language) {
    nested = statements;
    plPgSql = language;
    routines.register("plpgsql", language);
    routines.queryBy(statements::query);
  }

  /// Sets the reader of the past, which can only be built after this object.
  public void connect(HistoryAccess past) {
    history = past;
  }

  HistoryAccess history() {
    return Objects.requireNonNull(history);
  }

  public NestedStatements nested() {
    return Objects.requireNonNull(nested);
  }

  public PlPgSql plPgSql() {
    return Objects.requireNonNull(plPgSql);
  }

  public void connectedBy(ConnectionEnds ends) {
    connectionEnds = ends;
  }

  @Nullable ConnectionEnds connectionEnds() {
    return connectionEnds;
  }

  int processId() {
    return processId;
  }

  public SessionSequences sequences() {
    return sequences;
  }

  @Override
  public SessionRoutines routines() {
    return routines;
  }

  Portals portals() {
    return portals;
  }

  AscendingClock ascendingClock() {
    return ascendingClock;
  }

  SessionRandom random() {
    return random;
  }

  public SessionLargeObjects largeObjects() {
    return largeObjects;
  }

  public SessionNotifications notifications() {
    return notifications;
  }

  public SubscriptionStatements.OfSession subscriptions() {
    return subscriptions;
  }

  public ChangeStreams.Replication replication() {
    return replication;
  }

  public SnapshotSharing snapshots() {
    return snapshots;
  }

  SessionSignals signals() {
    return signals;
  }

  public TransactionTokens tokens() {
    return tokens;
  }

  public SessionStatistics statistics() {
    return statistics;
  }

  public SessionState state() {
    return state;
  }

  public SessionLocks advisoryLocks() {
    return locks;
  }

  /// Returns the stamp of the rows that a statement writes. Each call counts as a statement.
  long nextRowStamp() {
    long stamp =
        transaction
            .kv()
            .nextRowStamp(() ->
                transaction.drawn().draw(DrawnValues.Kind.ROW_STAMP, services.random()::nextLong));
    return services.version().isActive(FormatFeature.STATEMENT_STAMPS)
        ? stamp
        : RowStamps.xmin(stamp);
  }

  public TransactionIds transactionIds() {
    services
        .version()
        .require(FormatFeature.TRANSACTION_SNAPSHOTS, "asking which transactions have ended");
    return new SessionTransactionIds(
        transaction.kv(),
        new ClusterIds(
            services.catalog(), services.transactions(), services.backends().questions()));
  }

  AddressCipher addressCipher() {
    if (addressCipher == null) {
      addressCipher =
          new AddressCipher(
              services
                  .catalog()
                  .entries()
                  .secret(CatalogKeys.ROW_ADDRESS_SECRET, services.random()));
    }
    return addressCipher;
  }

  @Override
  public EvaluationContext evaluation(List<@Nullable Object> parameters) {
    return new SessionEvaluation(
        session,
        services.transactions(),
        services.clock(),
        services.random(),
        transaction,
        this,
        parameters);
  }

  @Override
  public SystemContext systemContext() {
    return new SystemContext(
        transaction.schema().catalog(),
        session.databaseId(),
        session.user().current(),
        session.searchPath().all(),
        state,
        session.user().rights());
  }

  void report(IgnoredNotice notice) {
    writer.ignored(notice);
  }

  /// Releases advisory locks and temporary slots and stops listening, at the session's end.
  public void close() {
    locks.close();
    transaction.locks().owner().close();
    notifications.unlistenAll();
    replication.close();
  }
}
