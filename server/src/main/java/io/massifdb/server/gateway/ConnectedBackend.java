package io.massifdb.server.gateway;

import io.massifdb.sqlengine.session.Session;
import io.massifdb.sqlengine.state.activity.Backend;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// A connection's session as other sessions see it.
///
/// @param end closes the connection as soon as it is idle
record ConnectedBackend(
    Session session, InetSocketAddress client, @Nullable SslHandler tls, Runnable end)
    implements Backend {
  @Override
  public int processId() {
    return session.processId();
  }

  @Override
  public int secretKey() {
    return session.secretKey();
  }

  @Override
  public SessionActivity activity() {
    // A client in this process has no port. It is shown as PostgreSQL shows a Unix socket.
    return client.getPort() == 0
        ? session.activity(null, -1)
        : session.activity(client.getAddress().getHostAddress(), client.getPort());
  }

  @Override
  public SessionReport report() {
    SSLSession secure = tls == null ? null : tls.engine().getSession();
    return session.report(
        activity(),
        secure == null
            ? Activity.Encryption.NONE
            : new Activity.Encryption(secure.getProtocol(), secure.getCipherSuite()));
  }

  @Override
  public void cancel() {
    session.cancel();
  }

  @Override
  public void terminate() {
    session.terminate();
    end.run();
  }
}
