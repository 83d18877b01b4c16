package io.massifdb.jdbc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.SocketFactory;

/// Gives PgJDBC connections to an embedded server. PgJDBC makes one factory for each session, and
/// sends that session's cancel requests through it too. It is public only because PgJDBC
/// instantiates it by name.
public final class InProcessSocketFactory extends SocketFactory {
  private final String serverId;

  /// The node to try first; 0 for any.
  private volatile int node;

  /// PgJDBC passes its property `socketFactoryArg`.
  public InProcessSocketFactory(String route) {
    int slash = route.indexOf('/');
    this.serverId = serverId(route);
    this.node = slash < 0 ? 0 : Integer.parseInt(route.substring(slash + 1));
  }

  /// The argument for connections that try this node first; 0 for any.
  static String route(String serverId, int node) {
    return serverId + "/" + node;
  }

  static String serverId(String route) {
    int slash = route.indexOf('/');
    return slash < 0 ? route : route.substring(0, slash);
  }

  @Override
  public Socket createSocket() throws IOException {
    EmbeddedInstance.Connected connected = EmbeddedServers.running(serverId).connect(node);
    node = connected.node();
    return connected.socket();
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
