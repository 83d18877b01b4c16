package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.session.StatementTraits;
import io.massifdb.jdbc.internal.url.DriverOption;
import io.massifdb.jdbc.internal.url.HostAddress;
import io.massifdb.jdbc.internal.url.MassifUrl;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.postgresql.jdbc.PSQLSavepoint;
import org.postgresql.jdbc.PgConnection;

/// A connection to a cluster: one physical connection at a time, exchanged when its host dies and
/// nothing is lost by the exchange.
///
/// What happens when the host dies, or falls silent for the other nodes too:
///
/// - between transactions: the next call connects to another host, restores autocommit, isolation,
///   read-only, schema, role, settings, client info and network timeout; statements are prepared
///   again when used. Nobody notices.
/// - while a statement runs in autocommit mode: it runs again elsewhere, if the server there finds
///   that it cannot have had an effect; no row was seen yet.
/// - while the first statement of a transaction runs: the same, writes too: without COMMIT they
///   left no trace.
/// - later in a transaction: 08006; the transaction is gone. Until `rollback()` every further
///   statement gets 08006 as well, so that the rest of a transaction never runs without its
///   beginning.
/// - while COMMIT runs: another host is asked what became of the transaction: returns if it
///   committed, 08006 if it did not, 08007 if nobody knows.
/// - because its node drains, before a single statement has begun: the node says so, and the
///   statement runs elsewhere.
/// - while any other statement in autocommit mode, or COMMIT as a statement, runs: 08007: it may or
///   may not have happened. The session goes on as it was before that statement.
/// - while the session holds temporary tables, LISTEN, session locks, cursors WITH HOLD, or its
///   server does not report what it holds: 08006, and the connection stays dead.
/// - when the role or a setting is not known or cannot be restored: 08006; the session never goes
///   on under another role.
///
/// A connection also moves of its own accord, between transactions and without open statements: off
/// a node that is leaving before its next statement, and for the sake of its zone or an even spread
/// only in the calls with which pools check and take back connections, where nobody counts on
/// `lastval()` or the process id. One with a tenant goes to that tenant's node when it is named, in
/// those calls, and before a transaction that is not in autocommit mode.
///
/// Used by one thread at a time, as every JDBC connection; `cancel`, `abort` and `close` may come
/// from another.
final class MassifConnection extends ForwardingConnection {
  private final MassifUrl url;
  private final Runnable onClose;
  private final SessionState state = new SessionState();
  private final PhysicalLink link;
  private final AtomicInteger openStatements = new AtomicInteger();
  private final TenantRouter tenant;

  /// The open statements that may be unable to follow to another session.
  private final Set<MassifStatement> pinning = ConcurrentHashMap.newKeySet();

  final Replay replay;

  /// Present while a transaction manager ends the transaction, and the application must not.
  private volatile @Nullable BranchGuard branch;

  /// The connection as the application has it, which a pool may have wrapped.
  private volatile Connection shown = this;

  MassifConnection(Cluster cluster, MassifUrl url, Runnable onClose) throws SQLException {
    this.url = url;
    this.onClose = onClose;
    Replay.Settings settings = Replay.Settings.of(url.properties());
    int routeMillis = DriverOption.TENANT_CACHE_MILLIS.number(url.properties());
    this.link = new PhysicalLink(cluster, url, state);
    this.replay = new Replay(link, state, settings);
    this.tenant = new TenantRouter(link, cluster.tenants(), url, routeMillis);
    tenant.follow(/* hasStatements= */ false, /* isPinned= */ false);
  }

  Connection shown() {
    return shown;
  }

  /// Statements and metadata that are created from now on name this handle as their connection.
  void showAs(Connection handle) {
    shown = handle;
  }

  /// The listener gets each error after which the connection cannot go on.
  void onDeath(Consumer<SQLException> listener) {
    link.onDeath(listener);
  }

  /// Takes the role and the settings of another connection, as far as the servers report them.
  void adoptSettingsOf(MassifConnection other) throws SQLException {
    link.adoptSettingsOf(other.link);
  }

  HostAddress host() {
    return link.host();
  }

  @Override
  Connection physical() throws SQLException {
    return link.physical();
  }

  /// For a call that talks to the server and is not repeated after a loss.
  private Connection checked() throws SQLException {
    observeBranch();
    link.checkIfRested();
    return physical();
  }

  /// A statement that stays open can move too, if no other statement has results to lose.
  void beforeExecution(boolean canReopen) {
    followTenantBeforeStatement();
    if (canReopen && openStatements.get() == 1) {
      link.moveIfNodeLeaves();
    }
  }

  /// In autocommit mode the statement may count on `lastval()` of the one before.
  private void followTenantBeforeStatement() {
    if (tenant.isBehind() || !state.autoCommit) {
      followTenant();
    }
  }

  private void followTenant() {
    if (tenant.hasTenant()) {
      pinning.removeIf(MassifStatement::canReopen);
      tenant.follow(openStatements.get() > 0, !pinning.isEmpty());
    }
  }

  /// Keeps the connection from following tenants for as long as the statement cannot be reopened.
  void pinnedBy(MassifStatement statement) {
    pinning.add(statement);
  }

  /// Runs a call that sends `traits`' statement, with the rules of this class.
  <T> T run(StatementTraits traits, Call<T> call) throws SQLException {
    return inBranch(traits, () -> link.run(traits, call));
  }

  /// Like [#run], and logs the statement for a replay.
  <T> T runLogged(Execution<T> execution, Call<T> first) throws SQLException {
    return inBranch(execution.traits, () -> replay.execute(execution, first));
  }

  void statementOpened() {
    openStatements.incrementAndGet();
  }

  void statementClosed(MassifStatement statement) {
    pinning.remove(statement);
    openStatements.decrementAndGet();
  }

  /// Records that the application holds a PgJDBC object, through which it can use the session
  /// without the driver knowing.
  void unwrapped() {
    state.unwrapped = true;
  }

  void addWarning(SQLWarning warning) throws SQLException {
    physical().unwrap(PgConnection.class).addWarning(warning);
  }

  // Where pools hand a connection out or take it back

  private void moveIfBetter() {
    followTenant();
    if (tenant.hasRouted()) {
      link.closeIdleSpares();
      moveIfNodeLeaves();
    } else if (openStatements.get() == 0) {
      link.moveIfBetter();
    }
  }

  @Override
  public void beginRequest() throws SQLException {
    moveIfBetter();
    super.beginRequest();
  }

  @Override
  public void endRequest() throws SQLException {
    super.endRequest();
    moveIfBetter();
  }

  /// The warnings of a lost session have gone with it. Code that logs them after an error must not
  /// get a second error.
  @Override
  @SuppressWarnings("NullAway") // JDBC: null when there is no warning
  public SQLWarning getWarnings() throws SQLException {
    link.requireOpen();
    return link.isAlive() ? super.getWarnings() : null;
  }

  /// The only call that HikariCP makes on every return, and a busy pool never checks validity.
  @Override
  public void clearWarnings() throws SQLException {
    super.clearWarnings();
    moveIfBetter();
  }

  // Transactions

  @Override
  public void setAutoCommit(boolean autoCommit) throws SQLException {
    if (autoCommit) {
      requireNoBranch("turn autocommit on");
    }
    Connection connection = physical();
    if (autoCommit && !state.autoCommit && link.inTransaction()) {
      commit();
    }
    connection.setAutoCommit(autoCommit);
    state.autoCommit = autoCommit;
  }

  @Override
  public boolean getAutoCommit() throws SQLException {
    link.requireOpen();
    return state.autoCommit;
  }

  @Override
  public void commit() throws SQLException {
    requireNoBranch("commit");
    replay.commit();
  }

  @Override
  public void rollback() throws SQLException {
    requireNoBranch("roll back");
    try {
      link.rollback();
    } finally {
      replay.endTransaction();
    }
  }

  @Override
  public void rollback(Savepoint savepoint) throws SQLException {
    atSavepoint(
        "ROLLBACK TO ",
        connection -> {
          connection.rollback(savepoint);
          return savepoint;
        });
  }

  @Override
  public void releaseSavepoint(Savepoint savepoint) throws SQLException {
    // PgJDBC forgets the name of a savepoint that is released.
    String name = replay.isEnabled() ? nameOf(savepoint) : "";
    try {
      physical().releaseSavepoint(savepoint);
    } catch (SQLException e) {
      replay.refuse("one of its statements failed");
      throw e;
    }
    replay.sent("RELEASE " + name);
  }

  private Savepoint atSavepoint(String command, Question<Connection, Savepoint> call)
      throws SQLException {
    try {
      Savepoint savepoint = call.of(checked());
      if (replay.isEnabled()) {
        replay.sent(command + nameOf(savepoint));
      }
      return savepoint;
    } catch (SQLException e) {
      replay.refuse("one of its statements failed");
      throw e;
    }
  }

  private static String nameOf(Savepoint savepoint) throws SQLException {
    return ((PSQLSavepoint) savepoint).getPGName();
  }

  @Override
  public Savepoint setSavepoint() throws SQLException {
    return atSavepoint("SAVEPOINT ", Connection::setSavepoint);
  }

  @Override
  public Savepoint setSavepoint(String name) throws SQLException {
    return atSavepoint("SAVEPOINT ", connection -> connection.setSavepoint(name));
  }

  // Branches of global transactions

  BranchGuard enterBranch() {
    BranchGuard guard = new BranchGuard(link);
    branch = guard;
    return guard;
  }

  void leaveBranch() {
    branch = null;
  }

  /// Throws if the connection is in a branch that does not allow the statement.
  void admit(StatementTraits traits) throws SQLException {
    BranchGuard guard = branch;
    if (guard != null) {
      guard.admit(traits);
    }
  }

  private <T> T inBranch(StatementTraits traits, Call<T> call) throws SQLException {
    admit(traits);
    try {
      return call.call();
    } finally {
      observeBranch();
    }
  }

  private void observeBranch() {
    BranchGuard guard = branch;
    if (guard != null) {
      guard.observe();
    }
  }

  private void requireNoBranch(String action) throws SQLException {
    if (branch != null) {
      throw BranchGuard.refusal(action);
    }
  }

  /// Throws if a transaction was lost with its host.
  boolean inTransaction() throws SQLException {
    physical();
    return link.inTransaction();
  }

  /// Sends PREPARE TRANSACTION, which is never replayed.
  void prepareTransaction(String sql) throws SQLException {
    try {
      link.run(
          StatementTraits.of(sql),
          () -> {
            try (Statement statement = physical().createStatement()) {
              return statement.execute(sql);
            }
          });
    } finally {
      replay.endTransaction();
    }
  }

  /// Runs a statement of the driver's own in autocommit mode. No transaction may be open.
  <T> T aside(Question<Connection, T> question) throws SQLException {
    checked();
    return link.aside(question);
  }

  // Session state that outlives the physical connection

  @Override
  public void setReadOnly(boolean readOnly) throws SQLException {
    physical().setReadOnly(readOnly);
    state.readOnly = readOnly;
  }

  @Override
  public void setTransactionIsolation(int level) throws SQLException {
    checked().setTransactionIsolation(level);
  }

  @Override
  public void setSchema(String schema) throws SQLException {
    checked().setSchema(schema);
    replay.refuse("it called setSchema");
  }

  @Override
  public int getTransactionIsolation() throws SQLException {
    return checked().getTransactionIsolation();
  }

  @Override
  public String getSchema() throws SQLException {
    return checked().getSchema();
  }

  @Override
  public void setHoldability(int holdability) throws SQLException {
    physical().setHoldability(holdability);
    state.holdability = holdability;
  }

  @Override
  public void setTypeMap(Map<String, Class<?>> typeMap) throws SQLException {
    physical().setTypeMap(typeMap);
    state.typeMap = typeMap;
  }

  @Override
  public void setNetworkTimeout(Executor executor, int milliseconds) throws SQLException {
    physical().setNetworkTimeout(executor, milliseconds);
    state.timeoutExecutor = executor;
    state.networkTimeoutMillis = milliseconds;
  }

  @Override
  public void setClientInfo(String name, String value) throws SQLClientInfoException {
    if (isAboutTenant(name)) {
      try {
        link.requireOpen();
      } catch (SQLException e) {
        throw new SQLClientInfoException(e.getMessage(), e.getSQLState(), Map.of(), e);
      }
      tenant.set(name, value);
      followTenant();
      return;
    }
    clientInfoTarget().setClientInfo(name, value);
    replay.refuse("it called setClientInfo");
  }

  @Override
  public void setClientInfo(Properties properties) throws SQLClientInfoException {
    clientInfoTarget().setClientInfo(properties);
    replay.refuse("it called setClientInfo");
    TenantRouter.NAMES.forEach(name -> tenant.set(name, properties.getProperty(name)));
    followTenant();
  }

  private static boolean isAboutTenant(@Nullable String name) {
    return name != null && TenantRouter.NAMES.contains(name);
  }

  private Connection clientInfoTarget() throws SQLClientInfoException {
    try {
      return checked();
    } catch (SQLException e) {
      throw new SQLClientInfoException(e.getMessage(), e.getSQLState(), Map.of(), e);
    }
  }

  @Override
  @SuppressWarnings("NullAway") // JDBC: null for a property that is not set
  public String getClientInfo(String name) throws SQLException {
    Connection connection = physical();
    return isAboutTenant(name) ? tenant.get(name) : connection.getClientInfo(name);
  }

  @Override
  public Properties getClientInfo() throws SQLException {
    Properties all = new Properties();
    all.putAll(physical().getClientInfo());
    for (String name : TenantRouter.NAMES) {
      String value = tenant.get(name);
      if (value != null) {
        all.setProperty(name, value);
      }
    }
    return all;
  }

  // Statements

  private void beforeStatement() {
    followTenantBeforeStatement();
    moveIfNodeLeaves();
  }

  private void moveIfNodeLeaves() {
    if (openStatements.get() == 0) {
      link.moveIfNodeLeaves();
    }
  }

  private Statement statement(Opener<Statement> opener) throws SQLException {
    beforeStatement();
    return new MassifStatement(this, opener);
  }

  @Override
  public Statement createStatement() throws SQLException {
    return statement(Connection::createStatement);
  }

  @Override
  public Statement createStatement(int type, int concurrency) throws SQLException {
    return statement(c -> c.createStatement(type, concurrency));
  }

  @Override
  public Statement createStatement(int type, int concurrency, int holdability) throws SQLException {
    return statement(c -> c.createStatement(type, concurrency, holdability));
  }

  private PreparedStatement prepared(String sql, Opener<PreparedStatement> opener)
      throws SQLException {
    beforeStatement();
    return new MassifPreparedStatement(this, opener, sql);
  }

  @Override
  public PreparedStatement prepareStatement(String sql) throws SQLException {
    return prepared(sql, c -> c.prepareStatement(sql));
  }

  @Override
  public PreparedStatement prepareStatement(String sql, int autoGeneratedKeys) throws SQLException {
    return prepared(sql, c -> c.prepareStatement(sql, autoGeneratedKeys));
  }

  @Override
  public PreparedStatement prepareStatement(String sql, int[] columns) throws SQLException {
    return prepared(sql, c -> c.prepareStatement(sql, columns));
  }

  @Override
  public PreparedStatement prepareStatement(String sql, String[] columns) throws SQLException {
    return prepared(sql, c -> c.prepareStatement(sql, columns));
  }

  @Override
  public PreparedStatement prepareStatement(String sql, int type, int concurrency)
      throws SQLException {
    return prepared(sql, c -> c.prepareStatement(sql, type, concurrency));
  }

  @Override
  public PreparedStatement prepareStatement(String sql, int type, int concurrency, int holdability)
      throws SQLException {
    return prepared(sql, c -> c.prepareStatement(sql, type, concurrency, holdability));
  }

  private CallableStatement callable(String sql, Opener<PreparedStatement> opener)
      throws SQLException {
    beforeStatement();
    MassifCallableStatement statement = new MassifCallableStatement(this, opener, sql);
    pinnedBy(statement);
    return statement;
  }

  @Override
  public CallableStatement prepareCall(String sql) throws SQLException {
    return callable(sql, c -> c.prepareCall(sql));
  }

  @Override
  public CallableStatement prepareCall(String sql, int type, int concurrency) throws SQLException {
    return callable(sql, c -> c.prepareCall(sql, type, concurrency));
  }

  @Override
  public CallableStatement prepareCall(String sql, int type, int concurrency, int holdability)
      throws SQLException {
    return callable(sql, c -> c.prepareCall(sql, type, concurrency, holdability));
  }

  @Override
  public DatabaseMetaData getMetaData() throws SQLException {
    link.requireOpen();
    return new MassifDatabaseMetaData(this, url.text());
  }

  // Closing and validation

  @Override
  public void close() throws SQLException {
    Connection last = link.end();
    if (last != null) {
      try {
        last.close();
      } finally {
        onClose.run();
      }
    }
  }

  @Override
  public void abort(Executor executor) throws SQLException {
    Connection last = link.end();
    if (last != null) {
      try {
        last.abort(executor);
      } finally {
        onClose.run();
      }
    }
  }

  @Override
  public boolean isClosed() throws SQLException {
    return link.isClosed();
  }

  /// True when the next statement will reach a server, if need be after moving to another host. A
  /// connection that lost a transaction is not valid, so a pool throws it away.
  @Override
  public boolean isValid(int timeoutSeconds) throws SQLException {
    boolean valid = link.isValid(timeoutSeconds);
    if (valid) {
      moveIfBetter();
    }
    return valid;
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    if (type.isInstance(this)) {
      return type.cast(this);
    }
    T inner = physical().unwrap(type);
    unwrapped();
    return inner;
  }

  @Override
  public boolean isWrapperFor(Class<?> type) throws SQLException {
    return type.isInstance(this) || physical().isWrapperFor(type);
  }

  boolean inAbortedTransaction() {
    return link.inAbortedTransaction();
  }
}
