package io.massifdb.jdbc.spi;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Optional;

/// A server that runs inside this process until it is closed.
public interface EmbeddedServer extends AutoCloseable {
  /// The port on the loopback address where it speaks the PostgreSQL protocol; -1 if it has none.
  int port();

  /// Opens a connection that speaks the PostgreSQL protocol; by default to [#port].
  default Socket connect() throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), port());
  }

  /// Its nodes and their faults; empty for a server that has none to offer.
  default Optional<ClusterControl> control() {
    return Optional.empty();
  }

  /// Stops the server; returns when its ports are free and its files are closed.
  @Override
  void close();
}
