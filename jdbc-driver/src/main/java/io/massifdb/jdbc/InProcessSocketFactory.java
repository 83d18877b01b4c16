package io.massifdb.jdbc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.SocketFactory;

/**
 * Gives PgJDBC connections to an embedded server, for sessions and for cancel requests. It is
 * public only because PgJDBC instantiates it by name.
 */
public final class InProcessSocketFactory extends SocketFactory {
  private final String serverId;

  /** PgJDBC passes its property {@code socketFactoryArg}. */
  public InProcessSocketFactory(String serverId) {
    this.serverId = serverId;
  }

  @Override
  public Socket createSocket() throws IOException {
    return EmbeddedServers.connect(serverId);
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return createSocket();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress localHost, int localPort)
      throws IOException {
    return createSocket();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return createSocket();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort)
      throws IOException {
    return createSocket();
  }
}
