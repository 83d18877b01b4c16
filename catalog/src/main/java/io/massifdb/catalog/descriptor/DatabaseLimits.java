package io.massifdb.catalog.descriptor;

/// ALLOW_CONNECTIONS and CONNECTION LIMIT of a database.
///
/// @param connections -1 for no limit
public record DatabaseLimits(boolean allowConnections, int connections) {
  public static final DatabaseLimits NONE = new DatabaseLimits(true, -1);
}
