package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.topology.NodeProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.SocketFactory;

/// Lets the driver close the socket with which it checks a discovered address. It is public only
/// because PgJDBC instantiates it by name.
public final class ProbeSocketFactory extends SocketFactory {
  /// For PgJDBC.
  public ProbeSocketFactory() {}

  @Override
  public Socket createSocket() throws IOException {
    return NodeProbe.newSocket();
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    throw unconnectedOnly();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress localHost, int localPort)
      throws IOException {
    throw unconnectedOnly();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    throw unconnectedOnly();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort)
      throws IOException {
    throw unconnectedOnly();
  }

  private static IOException unconnectedOnly() {
    return new IOException("this factory makes unconnected sockets only");
  }
}
