package io.massifdb.server.gateway;

import io.massifdb.sqlengine.backend.Backend;
import io.massifdb.sqlengine.session.Session;
import io.massifdb.sqlfrontend.system.SystemState.SessionActivity;
import java.net.InetSocketAddress;

/**
 * The session of a connection as others see it.
 *
 * @param end the connection, as soon as nothing runs
 */
record ConnectedBackend(Session session, InetSocketAddress client, Runnable end)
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
  public void cancel() {
    session.cancel();
  }

  @Override
  public void terminate() {
    session.terminate();
    end.run();
  }
}
