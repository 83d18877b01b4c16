package io.massifdb.jdbc.spi;

import java.sql.SQLException;
import java.util.Properties;

/// Starts servers inside this process.
///
/// The driver opens a server with the first connection to `jdbc:massif:embedded:KIND: LOCATION`,
/// shares it among all connections with the same kind and location, and closes it with the last of
/// them. [#open] is never called twice for a location that is open.
public interface EmbeddedServerProvider {
  /// Starts a server and returns when it accepts connections.
  ///
  /// @param kind `mem` (everything in memory, gone when closed) or `file`
  /// @param location a name for `mem`, a folder for `file`
  /// @param properties the properties of the first connection: `massif.nodes` is the size of the
  ///   cluster, `massif.sqlPort` and `massif.httpPort` ask for listeners
  EmbeddedServer open(String kind, String location, Properties properties) throws SQLException;
}
