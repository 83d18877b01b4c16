package io.massifdb.expression.call;

import java.util.List;

/// Port to other sessions, for functions such as `pg_cancel_backend` and `pg_blocking_pids`.
public interface Backends {
  /// The sessions that keep this one from getting a lock; empty when it waits for none.
  List<Integer> blockersOf(int processId);

  /// Ends the running statement of a session; false when there is no such session.
  boolean cancel(int processId);

  /// Ends a session; false when there is none or it did not end in time.
  ///
  /// @param waitMillis how long to wait for its end, 0 for not at all
  boolean terminate(int processId, long waitMillis);
}
