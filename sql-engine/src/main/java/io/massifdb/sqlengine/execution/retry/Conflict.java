package io.massifdb.sqlengine.execution.retry;

import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.Key;
import io.massifdb.sqlengine.state.contention.Incident;
import org.jspecify.annotations.Nullable;

/// A conflict of which it is not known yet whether the client must hear.
///
/// @param error what the client would get, before the other transaction is named in it
/// @param role whose rights decide what the error may name
public record Conflict(
    RuntimeException failure, SqlException error, @Nullable Incident incident, String role) {
  /// Returns the row that the conflict was about, if it is known.
  public @Nullable Key row() {
    return incident == null ? null : incident.key();
  }
}
