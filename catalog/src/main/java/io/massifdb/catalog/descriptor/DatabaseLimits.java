package io.massifdb.catalog.descriptor;

/// ALLOW_CONNECTIONS, CONNECTION LIMIT and IS_TEMPLATE of a database.
///
/// @param connections -1 for no limit
/// @param template whether every role with CREATEDB may clone it, and nobody may drop it
public record DatabaseLimits(boolean allowConnections, int connections, boolean template) {
  public static final DatabaseLimits NONE = new DatabaseLimits(true, -1);

  public DatabaseLimits(boolean allowConnections, int connections) {
    this(allowConnections, connections, false);
  }
}
