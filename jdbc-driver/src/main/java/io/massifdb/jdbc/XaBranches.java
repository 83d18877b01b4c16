package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/// The XA resource of one connection, which runs one branch at a time. A transaction manager may
/// call it from any thread.
///
/// An error of the `XA_RB` family says that the branch is certainly rolled back. `XAER_RMFAIL` says
/// that it may be prepared, so that the manager's recovery must look after it. `XA_HEURHAZ` says
/// that the application has ended the transaction, with an outcome that is not known.
final class XaBranches implements XAResource {
  /// How often a decision or a recovery scan is sent, if hosts are lost meanwhile.
  private static final int ATTEMPTS = 3;

  /// Only a superuser and the role that has prepared a transaction can end it.
  private static final String OWN_BRANCHES =
      """
      SELECT gid FROM pg_catalog.pg_prepared_xacts
      WHERE database = pg_catalog.current_database()
        AND (owner = current_user
             OR coalesce((SELECT rolsuper FROM pg_catalog.pg_roles WHERE rolname = current_user),
                         pg_catalog.current_setting('is_superuser') = 'on'))
      """;

  private final MassifConnection connection;
  private final Consumer<SQLException> onDeath;
  private final Call<MassifConnection> opener;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile @Nullable Branch branch;

  /// The last branch that was reported with `XA_HEURHAZ`, until the manager forgets it.
  private volatile @Nullable String hazard;

  /// The last branch that this resource has prepared.
  private volatile @Nullable String lastPrepared;

  /// The connection's transaction, from `start` until it is prepared or has ended.
  private static final class Branch {
    final String name;
    final boolean autoCommitBefore;
    final BranchGuard guard;
    boolean isEnded;
    boolean hasFailed;

    Branch(String name, boolean autoCommitBefore, BranchGuard guard) {
      this.name = name;
      this.autoCommitBefore = autoCommitBefore;
      this.guard = guard;
    }
  }

  /// @param opener opens another connection, for when this one is busy or lost
  /// @param onDeath is told if this class gives the connection up
  XaBranches(
      MassifConnection connection, Call<MassifConnection> opener, Consumer<SQLException> onDeath) {
    this.onDeath = onDeath;
    this.connection = connection;
    this.opener = opener;
  }

  boolean hasBranch() {
    return branch != null;
  }

  @Override
  public void start(Xid xid, int flags) throws XAException {
    String name = name(xid);
    if (flags != TMNOFLAGS && flags != TMJOIN && flags != TMRESUME) {
      throw error(XAException.XAER_INVAL, "invalid flags " + flags);
    }
    lock.lock();
    try {
      if (flags != TMNOFLAGS) {
        ended(name).isEnded = false;
        return;
      }
      Branch other = branch;
      if (other != null) {
        throw error(
            other.name.equals(name) ? XAException.XAER_DUPID : XAException.XAER_PROTO,
            "the connection still has the branch " + other.name);
      }
      if (connection.inTransaction()) {
        throw error(XAException.XAER_OUTSIDE, "the connection has a local transaction");
      }
      boolean autoCommit = connection.getAutoCommit();
      connection.setAutoCommit(false);
      branch = new Branch(name, autoCommit, connection.enterBranch());
    } catch (SQLException e) {
      throw error(XAException.XAER_RMFAIL, e);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void end(Xid xid, int flags) throws XAException {
    String name = name(xid);
    if (flags == TMSUSPEND) {
      throw error(XAException.XAER_RMERR, "a branch cannot be suspended");
    }
    if (flags != TMSUCCESS && flags != TMFAIL) {
      throw error(XAException.XAER_INVAL, "invalid flags " + flags);
    }
    lock.lock();
    try {
      Branch own = own(name);
      if (own.isEnded) {
        throw error(XAException.XAER_PROTO, "the branch " + name + " has ended already");
      }
      own.isEnded = true;
      own.hasFailed |= flags == TMFAIL;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public int prepare(Xid xid) throws XAException {
    return complete(name(xid), true);
  }

  @Override
  public void commit(Xid xid, boolean onePhase) throws XAException {
    if (onePhase) {
      complete(name(xid), false);
    } else {
      decide(name(xid), /* commits= */ true);
    }
  }

  /// Prepares or commits the connection's branch. One that has sent nothing needs no second phase.
  private int complete(String name, boolean prepares) throws XAException {
    lock.lock();
    try {
      Branch own = ended(name);
      connection.leaveBranch();
      try {
        if (own.guard.hasEndedOutside()) {
          // The standard does not let a prepare report a heuristic outcome.
          throw endedOutside(name, prepares ? XAException.XAER_RMERR : XAException.XA_HEURHAZ);
        }
        boolean isOpen = connection.inTransaction();
        if (own.hasFailed || connection.inAbortedTransaction()) {
          throw error(
              XAException.XA_RBROLLBACK, "the branch " + name + " has failed, and is rolled back");
        }
        if (prepares && isOpen) {
          connection.prepareTransaction("PREPARE TRANSACTION '" + name + "'");
          lastPrepared = name;
          return XA_OK;
        }
        connection.commit();
        return XA_RDONLY;
      } catch (SQLException e) {
        throw error(codeOfFailure(e), e);
      } finally {
        leave(own);
      }
    } finally {
      lock.unlock();
    }
  }

  private XAException endedOutside(String name, int code) {
    if (code == XAException.XA_HEURHAZ) {
      hazard = name;
    }
    return error(
        code, "the application has committed or rolled back the work of the branch " + name);
  }

  private static int codeOfFailure(SQLException e) {
    String state = Objects.requireNonNullElse(e.getSQLState(), "");
    if (isInDoubt(e) || state.isEmpty() || state.startsWith("XX")) {
      return XAException.XAER_RMFAIL;
    }
    if (SqlStates.meansConnectionLost(e)) {
      return XAException.XA_RBCOMMFAIL;
    }
    if (state.equals(SqlStates.DEADLOCK)) {
      return XAException.XA_RBDEADLOCK;
    }
    return state.startsWith("23") ? XAException.XA_RBINTEGRITY : XAException.XA_RBROLLBACK;
  }

  private static boolean isInDoubt(SQLException e) {
    return SqlStates.COMMIT_OUTCOME_UNKNOWN.equals(e.getSQLState())
        || SqlStates.COMPLETION_UNKNOWN.equals(e.getSQLState());
  }

  /// Rolls back what is left of the branch, and gives the connection back to the application.
  private void leave(Branch own) {
    branch = null;
    connection.leaveBranch();
    try {
      connection.rollback();
      connection.setAutoCommit(own.autoCommitBefore);
    } catch (SQLException e) {
      // The transaction has ended with its session, and nobody must go on in another mode.
      abandon();
      onDeath.accept(e);
    }
  }

  private void abandon() {
    try {
      connection.abort(Runnable::run);
    } catch (SQLException e) {
      // It is closed in any case.
    }
  }

  @Override
  public void rollback(Xid xid) throws XAException {
    String name = name(xid);
    lock.lock();
    try {
      Branch own = branch;
      if (own != null && own.name.equals(name)) {
        boolean hasEnded = own.guard.hasEndedOutside();
        leave(own);
        if (hasEnded) {
          throw endedOutside(name, XAException.XA_HEURHAZ);
        }
      } else {
        decide(name, /* commits= */ false);
      }
    } finally {
      lock.unlock();
    }
  }

  private void decide(String name, boolean commits) throws XAException {
    Branch own = branch;
    if (own != null && own.name.equals(name)) {
      throw error(XAException.XAER_PROTO, "the branch " + name + " is not prepared");
    }
    AtomicInteger sent = new AtomicInteger();
    try {
      atAnyHost(session -> {
        try (Statement statement = session.createStatement()) {
          sent.incrementAndGet();
          return statement.execute((commits ? "COMMIT" : "ROLLBACK") + " PREPARED '" + name + "'");
        }
      });
    } catch (SQLException e) {
      if (SqlStates.UNDEFINED_OBJECT.equals(e.getSQLState())) {
        // An attempt whose answer was lost may have committed the branch, but somebody else may
        // have rolled it back. XAER_NOTA would tell the manager that the branch has vanished.
        boolean isInDoubt = commits && sent.get() > 1 && name.equals(lastPrepared);
        throw error(isInDoubt ? XAException.XAER_RMFAIL : XAException.XAER_NOTA, e);
      }
      // From a commit, XAER_RMERR would say that the branch is rolled back.
      boolean isDenied = !commits && SqlStates.INSUFFICIENT_PRIVILEGE.equals(e.getSQLState());
      throw error(isDenied ? XAException.XAER_RMERR : XAException.XAER_RMFAIL, e);
    }
  }

  @Override
  public Xid[] recover(int flags) throws XAException {
    if ((flags & ~(TMSTARTRSCAN | TMENDRSCAN)) != 0) {
      throw error(XAException.XAER_INVAL, "invalid flags " + flags);
    }
    try {
      return (flags & TMSTARTRSCAN) == 0 ? new Xid[0] : atAnyHost(XaBranches::prepared);
    } catch (SQLException e) {
      throw error(XAException.XAER_RMFAIL, e);
    }
  }

  private static Xid[] prepared(Connection session) throws SQLException {
    List<Xid> found = new ArrayList<>();
    try (Statement statement = session.createStatement();
        ResultSet rows = statement.executeQuery(OWN_BRANCHES)) {
      while (rows.next()) {
        Xid xid = GlobalId.parse(rows.getString(1));
        if (xid != null) {
          found.add(xid);
        }
      }
    }
    return found.toArray(new Xid[0]);
  }

  /// Asks through this connection if it is free, and through new ones if it is not, or its host is
  /// lost.
  private <T> T atAnyHost(Question<Connection, T> question) throws SQLException {
    lock.lock();
    try {
      for (int attempt = 1; ; attempt++) {
        try {
          if (attempt == 1 && branch == null && !connection.inTransaction()) {
            return connection.aside(question);
          }
          try (MassifConnection other = opener.call()) {
            other.adoptSettingsOf(connection);
            return other.aside(question);
          }
        } catch (SQLException e) {
          if (attempt == ATTEMPTS || !(SqlStates.meansConnectionLost(e) || isInDoubt(e))) {
            throw e;
          }
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /// The cluster never ends a prepared transaction by itself, so only the application can cause a
  /// heuristic outcome.
  @Override
  public void forget(Xid xid) throws XAException {
    String name = name(xid);
    if (!name.equals(hazard)) {
      throw error(XAException.XAER_NOTA, "the branch " + name + " has no heuristic outcome");
    }
    hazard = null;
  }

  /// Two connections cannot share a branch.
  @Override
  @SuppressWarnings("ReferenceEquality")
  public boolean isSameRM(XAResource other) {
    return other == this;
  }

  @Override
  public int getTransactionTimeout() {
    return 0;
  }

  @Override
  public boolean setTransactionTimeout(int seconds) {
    return false;
  }

  private Branch own(String name) throws XAException {
    Branch own = branch;
    if (own == null || !own.name.equals(name)) {
      throw error(XAException.XAER_NOTA, "the connection does not have the branch " + name);
    }
    return own;
  }

  private Branch ended(String name) throws XAException {
    Branch own = own(name);
    if (!own.isEnded) {
      throw error(XAException.XAER_PROTO, "the branch " + name + " has not ended");
    }
    return own;
  }

  private static String name(@Nullable Xid xid) throws XAException {
    if (xid == null) {
      throw error(XAException.XAER_INVAL, "the id of the branch is null");
    }
    return GlobalId.nameOf(xid);
  }

  private static XAException error(int code, String message) {
    XAException error = new XAException(message);
    error.errorCode = code;
    return error;
  }

  private static XAException error(int code, SQLException cause) {
    XAException error = error(code, String.valueOf(cause.getMessage()));
    error.initCause(cause);
    return error;
  }
}
