package io.massifdb.expression.function.system;

/// Port to the sessions of others (`pg_cancel_backend` and `pg_terminate_backend`).
public interface Backends {
  /// Ends the running statement of a session; false when there is no such session.
  boolean cancel(int processId);

  /// Ends a session; false when there is none or it did not end in time.
  ///
  /// @param waitMillis how long to wait for its end, 0 for not at all
  boolean terminate(int processId, long waitMillis);
}
