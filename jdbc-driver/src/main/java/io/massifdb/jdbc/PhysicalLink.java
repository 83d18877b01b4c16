package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.session.GuardedRepeat;
import io.massifdb.jdbc.internal.session.ReportedSession;
import io.massifdb.jdbc.internal.session.StatementTraits;
import io.massifdb.jdbc.internal.topology.NodeName;
import io.massifdb.jdbc.internal.topology.SilenceWatch;
import io.massifdb.jdbc.internal.url.DriverOption;
import io.massifdb.jdbc.internal.url.HostAddress;
import io.massifdb.jdbc.internal.url.MassifUrl;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;

/// The physical connection of the moment, and the rules by which it is exchanged for another; the
/// table of [MassifConnection] says what they amount to. Used by one thread at a time; only [#end]
/// may come from another.
final class PhysicalLink {
  /// A draining node ends this driver's sessions once they have been idle for 600 ms.
  private static final long RESTED_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  /// How long a repetition may take whose only use is to choose between 08006 and 08007.
  private static final int PROBE_MILLIS = 2000;

  private final Cluster cluster;
  private final SessionState state;
  private final boolean failover;
  private final boolean retryReads;
  private final boolean askFate;
  private final SpareSessions spares;
  private volatile Cluster.Physical physical;
  private volatile SilenceWatch.@Nullable Session watched;
  private volatile boolean closed;
  private boolean transactionLost;
  private long usedNanos = System.nanoTime();

  /// Whether the loss of the physical connection has been reported, or needs no report.
  private boolean lossReported;

  /// A commit whose answer was lost may have changed the session.
  private volatile boolean changedUnseen;

  private volatile Consumer<SQLException> onDeath = e -> {};

  PhysicalLink(Cluster cluster, MassifUrl url, SessionState state) throws SQLException {
    this.cluster = cluster;
    this.state = state;
    this.failover = DriverOption.FAILOVER.isTrue(url.properties());
    this.retryReads = DriverOption.RETRY_READS.isTrue(url.properties());
    this.askFate = DriverOption.ASK_FATE.isTrue(url.properties());
    int sessions = DriverOption.NODE_CONNECTIONS.number(url.properties());
    if (sessions < 2) {
      throw new SQLException(
          "property " + DriverOption.NODE_CONNECTIONS.key + " must be at least 2, not " + sessions,
          SqlStates.INVALID_URL);
    }
    this.spares = new SpareSessions(sessions - 1);
    this.physical = cluster.open();
    this.watched = cluster.watch(physical, this::isReplaceable);
  }

  private void replacePhysical(Cluster.Physical fresh) {
    stopWatching();
    physical = fresh;
    watched = cluster.watch(fresh, this::isReplaceable);
    if (closed) {
      stopWatching(); // Another thread has ended the link meanwhile.
    }
  }

  /// The watch's thread calls this too, while the session is idle.
  private boolean isReplaceable() {
    return obstacle() == null && !state.unwrapped;
  }

  /// Says why no other session may take the place of this one; null if one may.
  private @Nullable String obstacle() {
    if (!failover) {
      return DriverOption.FAILOVER.key + " is false";
    }
    return changedUnseen
        ? "its last commit may have changed the session"
        : obstacleOf(ReportedSession.held(physical.connection()));
  }

  private static @Nullable String obstacleOf(@Nullable String held) {
    return held == null ? null : "the session had " + held;
  }

  private void restore(BaseConnection fresh) throws SQLException {
    state.restore(physical.connection(), fresh);
  }

  void adoptSettingsOf(PhysicalLink other) throws SQLException {
    BaseConnection from = other.physical.connection();
    if (ReportedSession.isReported(from) && ReportedSession.isReported(physical.connection())) {
      ReportedSession.copySettings(from, physical.connection());
    }
  }

  boolean hasLastingEffect() {
    return ReportedSession.hasLastingEffect(physical.connection());
  }

  void onDeath(Consumer<SQLException> listener) {
    onDeath = listener;
  }

  /// Passes on an error about a lost session, which is final unless another may replace it.
  private SQLException ofLoss(SQLException e) {
    if (obstacle() != null) {
      onDeath.accept(e);
    }
    return e;
  }

  private void stopWatching() {
    SilenceWatch.Session session = watched;
    if (session != null) {
      session.close();
    }
  }

  /// Runs a call that waits for the server, and that fails with 08006 if the node falls silent.
  private <T> T request(Call<T> call) throws SQLException {
    SilenceWatch.Session session = watched;
    if (session == null) {
      return call.call();
    }
    session.sending();
    try {
      return call.call();
    } finally {
      if (physical.isOpen()) {
        session.answered(inTransaction());
      } else {
        session.close();
      }
    }
  }

  HostAddress host() {
    return physical.host();
  }

  boolean inAbortedTransaction() {
    return ServerTransaction.isAborted(physical);
  }

  boolean inTransaction() {
    return ServerTransaction.isOpen(physical);
  }

  /// Whether the transaction has ended with its session, and no rollback has followed yet.
  boolean hasLostTransaction() {
    return transactionLost;
  }

  boolean isClosed() {
    return closed;
  }

  void requireOpen() throws SQLException {
    if (closed) {
      throw new SQLException("this connection has been closed", SqlStates.CONNECTION_CLOSED);
    }
  }

  /// Ends the link; null when it has ended before.
  @Nullable Connection end() {
    if (closed) {
      return null;
    }
    closed = true;
    stopWatching();
    spares.close();
    cluster.leave();
    return physical.connection();
  }

  /// Returns the physical connection, first replacing a dead one if no state is lost by that.
  Connection physical() throws SQLException {
    requireOpen();
    if (transactionLost) {
      throw lost(physical.host(), null);
    }
    Cluster.Physical current = physical;
    if (current.isOpen()) {
      return current.connection();
    }
    if (!lossReported && ServerTransaction.isOpen(current)) {
      transactionLost = true;
      lossReported = true;
      throw lost(physical.host(), null);
    }
    return reconnectOrDie().connection();
  }

  private Cluster.Physical reconnectOrDie() throws SQLException {
    try {
      return reconnect();
    } catch (SQLException e) {
      onDeath.accept(e);
      throw e;
    }
  }

  private Cluster.Physical reconnect() throws SQLException {
    cluster.failed(physical.host());
    String obstacle = obstacle();
    if (obstacle != null) {
      throw new SQLException(
          "connection to " + physical.host() + " was lost, and is not replaced: " + obstacle,
          SqlStates.CONNECTION_LOST);
    }
    Cluster.Physical fresh = cluster.connect();
    try {
      restore(fresh.connection());
    } catch (SQLException e) {
      fresh.abort();
      throw new SQLException(
          "connection to "
              + physical.host()
              + " was lost, and its role and settings cannot be restored: "
              + e.getMessage(),
          SqlStates.CONNECTION_LOST,
          e);
    }
    replacePhysical(fresh);
    lossReported = false;
    return fresh;
  }

  /// Whether the session is idle, and nothing is lost if another takes its place.
  boolean canMove() {
    return !closed && isReplaceable() && !transactionLost && physical.isOpen() && !inTransaction();
  }

  /// Null when the server has not said which node it is.
  @Nullable NodeName node() {
    return physical.node();
  }

  boolean isAlive() {
    return physical.isOpen();
  }

  /// Moves an idle session to a better node, if there is one and nothing is lost by the move. The
  /// caller has no open statement.
  void moveIfBetter() {
    Cluster.Physical current = physical;
    if (!canMove()) {
      return;
    }
    Cluster.Physical fresh = cluster.better(current, true, this::restore);
    if (fresh != null) {
      replacePhysical(fresh);
      current.discard();
      if (closed) {
        fresh.discard(); // Another thread has closed the old one meanwhile.
      }
    }
  }

  /// Moves to a tenant's node, unless that takes no connections or one session too many. The caller
  /// has checked [#canMove].
  ///
  /// @param reuses whether a spare session may take over
  /// @param keeps whether the present session becomes a spare one
  void moveTo(NodeName node, boolean reuses, boolean keeps) {
    HostAddress address = node.equals(physical.node()) ? null : cluster.addressOf(node);
    if (address == null) {
      return;
    }
    var left = new SpareSessions.Spare(physical, watched, usedNanos);
    SpareSessions.Spare spare = spares.take(node);
    if (spare != null && !(reuses && resume(spare))) {
      use(left);
      spare.close();
      spare = null;
    }
    if (spare != null || (spares.hasRoom() && logIn(node, address))) {
      if (keeps) {
        spares.add(left);
      } else {
        left.close();
      }
    }
    if (closed) {
      // Another thread has closed the link meanwhile, and may have seen either session.
      stopWatching();
      physical.discard();
    }
  }

  private boolean resume(SpareSessions.Spare spare) {
    BaseConnection old = physical.connection();
    use(spare);
    try {
      return request(() -> {
        state.restore(old, spare.physical().connection());
        return true;
      });
    } catch (SQLException e) {
      return false; // It is dead or refuses a setting, and a new session tells which.
    }
  }

  private boolean logIn(NodeName node, HostAddress address) {
    Cluster.Physical fresh = cluster.at(node, address, physical, this::restore);
    if (fresh != null) {
      physical = fresh;
      watched = cluster.watch(fresh, this::isReplaceable);
      usedNanos = System.nanoTime();
    }
    return fresh != null;
  }

  private void use(SpareSessions.Spare session) {
    physical = session.physical();
    watched = session.watched();
    usedNanos = session.usedNanos();
    cluster.uses(physical);
  }

  void closeIdleSpares() {
    spares.closeIdle();
  }

  /// Runs a query of the driver's own between two transactions of the application.
  <T> T aside(Question<Connection, T> question) throws SQLException {
    BaseConnection connection = physical.connection();
    try {
      return request(() -> {
        connection.setAutoCommit(true);
        try {
          return question.of(connection);
        } finally {
          if (physical.isOpen()) {
            connection.setAutoCommit(state.autoCommit);
            cluster.heardFrom(physical);
          }
        }
      });
    } catch (SQLException e) {
      if (isLoss(e)) {
        dropPhysical();
        throw ofLoss(e);
      }
      throw e;
    }
  }

  /// Called before a call that cannot be retried. The server may have ended an idle session, and a
  /// round trip detects that while nothing is at stake.
  void checkIfRested() {
    Cluster.Physical current = physical;
    if (System.nanoTime() - usedNanos < RESTED_NANOS
        || closed
        || !failover
        || transactionLost
        || state.unwrapped
        || !current.isOpen()
        || ServerTransaction.isOpen(current)) {
      return;
    }
    if (!answers(current, 0)) {
      dropPhysical();
    }
  }

  private boolean answers(Cluster.Physical current, int timeoutSeconds) {
    try {
      if (current.isOpen() && request(() -> current.connection().isValid(timeoutSeconds))) {
        usedNanos = System.nanoTime();
        cluster.heardFrom(current);
        return true;
      }
    } catch (SQLException e) {
      // Treated as no answer.
    }
    return false;
  }

  void moveIfNodeLeaves() {
    if (!inTransaction() && cluster.isLeaving()) {
      moveIfBetter();
    }
  }

  /// Runs a call that sends `traits`' statement, with the rules of this class.
  <T> T run(StatementTraits traits, Call<T> call) throws SQLException {
    if (transactionLost && traits.rollsBack()) {
      transactionLost = false;
    }
    boolean isHarmless = traits.isOwnRead() || traits.rollsBack();
    if (!isHarmless && (state.autoCommit || traits.mayCommit())) {
      checkIfRested();
    }
    physical();
    boolean inTransaction = ServerTransaction.isOpen(physical);
    try {
      return attempt(call);
    } catch (SQLException e) {
      requireLoss(e);
      if (inTransaction || !(isHarmless || didNotRun(traits, e))) {
        return afterLoss(traits, inTransaction, call, e);
      }
      if (!reconnects(e)) {
        throw rolledBack(traits, false, e);
      }
    }
    try {
      return attempt(call);
    } catch (SQLException e) {
      requireLoss(e);
      if (isHarmless || didNotRun(traits, e)) {
        throw rolledBack(traits, false, e);
      }
      return afterLoss(traits, false, call, e);
    }
  }

  private <T> T attempt(Call<T> call) throws SQLException {
    T result = request(call);
    usedNanos = System.nanoTime();
    cluster.heardFrom(physical);
    return result;
  }

  /// Throws the error unless it has ended the session.
  private void requireLoss(SQLException e) throws SQLException {
    if (!isLoss(e)) {
      throw e;
    }
    dropPhysical();
  }

  private static boolean didNotRun(StatementTraits traits, SQLException failure) {
    return traits.oneRequest() && SqlStates.meansNothingRan(failure);
  }

  private boolean reconnects(SQLException loss) {
    try {
      reconnect();
      return true;
    } catch (SQLException e) {
      loss.addSuppressed(e);
      return false;
    }
  }

  /// Repeats a statement that may have run, if its server finds that harmless, and else throws.
  private <T> T afterLoss(
      StatementTraits traits, boolean inTransaction, Call<T> call, SQLException loss)
      throws SQLException {
    if (traits.mayCommit() && !didNotRun(traits, loss)) {
      changedUnseen |= ReportedSession.changesAtCommit(physical.connection());
      throw unknownOutcome(physical.host(), loss);
    }
    if (inTransaction) {
      throw rolledBack(traits, true, loss);
    }
    HostAddress host = physical.host();
    boolean mayBeSent = retryReads || !state.autoCommit;
    if (mayBeSent && reconnects(loss)) {
      try {
        return attempt(() -> GuardedRepeat.run(physical.connection(), call::call));
      } catch (SQLException e) {
        loss.addSuppressed(e);
        if (isLoss(e) || !physical.isOpen()) {
          dropPhysical();
        }
      }
    } else if (mayBeSent && state.autoCommit && obstacle() != null && wasHarmless(call, loss)) {
      throw lost(host, loss);
    }
    if (state.autoCommit) {
      throw unknownOutcome(host, loss);
    }
    transactionLost = true;
    throw lost(host, loss);
  }

  /// Asks another host whether a statement of a session that cannot go on may have had an effect.
  /// Its result is of no use, since the session there is not the same.
  private boolean wasHarmless(Call<?> call, SQLException loss) {
    Cluster.Physical dead = physical;
    if (!ReportedSession.isReported(dead.connection())) {
      return false;
    }
    Cluster.Physical other = null;
    try {
      other = cluster.connect();
      restore(other.connection());
      other.connection().setNetworkTimeout(Runnable::run, PROBE_MILLIS);
      physical = other;
      GuardedRepeat.run(other.connection(), call::call);
      return true;
    } catch (SQLException e) {
      loss.addSuppressed(e);
      return false;
    } finally {
      physical = dead;
      if (other != null) {
        other.discard();
      }
    }
  }

  private SQLException rolledBack(
      StatementTraits traits, boolean inTransaction, SQLException loss) {
    transactionLost = (inTransaction || !state.autoCommit) && !traits.rollsBack();
    return lost(physical.host(), loss);
  }

  /// The server reports some errors of a statement as protocol violations, and goes on.
  private boolean isLoss(SQLException e) {
    return SqlStates.meansConnectionLost(e)
        && !(SqlStates.PROTOCOL_VIOLATION.equals(e.getSQLState()) && physical.isOpen());
  }

  private void dropPhysical() {
    lossReported = true;
    cluster.failed(physical.host());
    stopWatching();
    physical.abort();
  }

  private SQLException lost(HostAddress host, @Nullable SQLException cause) {
    String obstacle = obstacle();
    return ofLoss(
        new SQLException(
            "connection to "
                + host
                + " was lost"
                + (obstacle == null ? "" : " for good, since " + obstacle)
                + "; the transaction was rolled back"
                + (cause == null ? "" : ": " + cause.getMessage()),
            SqlStates.CONNECTION_LOST,
            cause));
  }

  private SQLException unknownOutcome(HostAddress host, SQLException cause) {
    return ofLoss(
        new SQLException(
            "connection to "
                + host
                + " was lost while committing; it is not known whether the commit happened: "
                + cause.getMessage(),
            SqlStates.COMMIT_OUTCOME_UNKNOWN,
            cause));
  }

  void commit() throws SQLException {
    Connection connection = physical();
    try {
      boolean sends = inTransaction();
      request(() -> {
        connection.commit();
        return true;
      });
      if (sends) {
        usedNanos = System.nanoTime();
        cluster.heardFrom(physical);
      }
    } catch (SQLException e) {
      if (!isLoss(e)) {
        throw e;
      }
      String token = askFate ? CommitOutcome.token(physical) : null;
      dropPhysical();
      CommitOutcome outcome =
          token == null ? CommitOutcome.UNKNOWN : CommitOutcome.ask(cluster, token, e);
      if (outcome == CommitOutcome.ABORTED) {
        throw lost(physical.host(), e);
      }
      changedUnseen |= ReportedSession.changesAtCommit(physical.connection());
      if (outcome == CommitOutcome.UNKNOWN) {
        throw unknownOutcome(physical.host(), e);
      }
    }
  }

  /// Makes a call that the server refuses if an earlier run of it may have had an effect.
  <T> T guarded(Call<T> call) throws SQLException {
    try {
      return GuardedRepeat.run(physical.connection(), call::call);
    } catch (SQLException e) {
      if (!physical.isOpen()) {
        dropPhysical();
      }
      throw e;
    }
  }

  /// Rolls back a replay that has failed, so that half of it can never be committed.
  ///
  /// @param hasEnded whether the application has ended the transaction; if not, it must roll back
  void abandonTransaction(boolean hasEnded) {
    try {
      rollback();
    } catch (SQLException e) {
      dropPhysical();
    }
    transactionLost = !hasEnded;
  }

  void rollback() throws SQLException {
    requireOpen();
    if (transactionLost || !physical.isOpen()) {
      transactionLost = false; // A dead session has rolled back.
      lossReported = !physical.isOpen();
      if (obstacle() != null) {
        throw lost(physical.host(), null);
      }
      return;
    }
    try {
      request(() -> {
        physical.connection().rollback();
        return true;
      });
    } catch (SQLException e) {
      if (!isLoss(e)) {
        throw e;
      }
      dropPhysical();
      reconnectOrDie();
    }
  }

  /// True when the next statement will reach a server, if need be after moving to another host. A
  /// connection that lost a transaction is not valid, so a pool throws it away.
  boolean isValid(int timeoutSeconds) throws SQLException {
    if (timeoutSeconds < 0) {
      throw new SQLException("invalid timeout " + timeoutSeconds, "22023");
    }
    if (closed || transactionLost) {
      return false;
    }
    Cluster.Physical current = physical;
    if (answers(current, timeoutSeconds)) {
      return true;
    }
    if (!lossReported && ServerTransaction.isOpen(current)) {
      return false;
    }
    dropPhysical();
    try {
      return reconnectOrDie().connection().isValid(timeoutSeconds);
    } catch (SQLException e) {
      return false;
    }
  }
}
