package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.ConnectionEvent;
import javax.sql.ConnectionEventListener;
import javax.sql.StatementEventListener;
import javax.sql.XAConnection;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/// A pooled connection with its [XaBranches]. The application gets handles, whose `close` only
/// tells the pool. The pool also hears once the connection cannot go on. It does not hear of a loss
/// that a new session makes up for.
final class MassifXAConnection implements XAConnection {
  private final MassifConnection connection;
  private final XaBranches branches;
  private final List<ConnectionEventListener> listeners = new CopyOnWriteArrayList<>();
  private final AtomicBoolean isDead = new AtomicBoolean();
  private @Nullable Handle handle;

  MassifXAConnection(Call<MassifConnection> opener) throws SQLException {
    connection = opener.call();
    branches = new XaBranches(connection, opener, this::died);
    connection.onDeath(this::died);
  }

  private void died(SQLException cause) {
    if (isDead.compareAndSet(false, true)) {
      tellOfError(cause);
    }
  }

  private void tellOfError(SQLException cause) {
    listeners.forEach(it -> it.connectionErrorOccurred(new ConnectionEvent(this, cause)));
  }

  @Override
  public XAResource getXAResource() {
    return branches;
  }

  /// Closes the previous handle. The work that it has done in a branch stays.
  @Override
  public Connection getConnection() throws SQLException {
    if (isDead.get() || connection.isClosed()) {
      SQLException closed = closed();
      tellOfError(closed);
      throw closed;
    }
    Handle previous = handle;
    if (previous != null && !previous.closed) {
      previous.end();
    }
    Handle next = new Handle();
    handle = next;
    Connection proxy =
        (Connection)
            Proxy.newProxyInstance(
                MassifXAConnection.class.getClassLoader(), new Class<?>[] {Connection.class}, next);
    connection.showAs(proxy);
    return proxy;
  }

  private static SQLException closed() {
    return new SQLException("this connection has been closed", SqlStates.CONNECTION_CLOSED);
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }

  @Override
  public void addConnectionEventListener(ConnectionEventListener listener) {
    listeners.add(listener);
  }

  @Override
  public void removeConnectionEventListener(ConnectionEventListener listener) {
    listeners.remove(listener);
  }

  /// The driver pools no statements, so it has no such events.
  @Override
  public void addStatementEventListener(StatementEventListener listener) {}

  @Override
  public void removeStatementEventListener(StatementEventListener listener) {}

  private final class Handle implements InvocationHandler {
    private volatile boolean closed;

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
        throws Throwable {
      String name = method.getName();
      if (name.equals("equals")) {
        return arguments != null && proxy == arguments[0];
      }
      if (name.equals("close")) {
        close();
        return null;
      }
      if (closed && (name.equals("isClosed") || name.equals("isValid"))) {
        return name.equals("isClosed");
      }
      if (closed && method.getDeclaringClass() != Object.class) {
        throw closed();
      }
      if (name.equals("unwrap") && arguments != null && arguments[0] == Connection.class) {
        return proxy;
      }
      try {
        return method.invoke(connection, arguments);
      } catch (InvocationTargetException e) {
        throw e.getTargetException();
      } finally {
        if (name.equals("abort") && connection.isClosed()) {
          died(closed());
        }
      }
    }

    private void close() {
      if (closed) {
        return;
      }
      try {
        end();
      } catch (SQLException e) {
        died(e);
        return;
      }
      listeners.forEach(it -> it.connectionClosed(new ConnectionEvent(MassifXAConnection.this)));
    }

    /// The next user must not inherit a local transaction.
    private void end() throws SQLException {
      closed = true;
      if (!branches.hasBranch() && !connection.getAutoCommit()) {
        connection.rollback();
        connection.setAutoCommit(true);
      }
    }
  }
}
