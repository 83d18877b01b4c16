package io.massifdb.distribution.scaling;

import io.massifdb.simulation.MeteredCluster;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import javax.net.SocketFactory;

/// Connects PgJDBC to a simulated node. The driver makes its socket factory from a class name, so
/// the socket reaches it through a scoped value.
public final class SimulatedSockets extends SocketFactory {
  private static final ScopedValue<Socket> SOCKET = ScopedValue.newInstance();

  /// For the driver.
  public SimulatedSockets() {}

  static Connection connect(MeteredCluster cluster, int node) throws SQLException, SocketException {
    Properties properties = new Properties();
    properties.setProperty("user", "massif");
    properties.setProperty("password", "");
    properties.setProperty("sslmode", "disable");
    properties.setProperty("gssEncMode", "disable");
    properties.setProperty("socketFactory", SimulatedSockets.class.getName());
    // The driver does not look at the address of a socket that is already connected.
    return ScopedValue.where(SOCKET, cluster.connect(node))
        .call(() -> DriverManager.getConnection("jdbc:postgresql://127.0.0.1/massif", properties));
  }

  @Override
  public Socket createSocket() {
    return SOCKET.get();
  }

  @Override
  public Socket createSocket(String host, int port) {
    return createSocket();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
    return createSocket();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) {
    return createSocket();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
    return createSocket();
  }
}
