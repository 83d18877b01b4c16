package io.massifdb.sqlengine.state.activity;

import io.massifdb.systemcatalog.state.SystemState.SessionActivity;

/// The interface through which other sessions observe and signal a session. Thread-safe.
public interface Backend {
  int processId();

  int secretKey();

  SessionActivity activity();

  /// Returns the activity together with the locks that the session holds and waits for.
  default SessionReport report() {
    return SessionReport.of(activity());
  }

  /// Cancels the running statement, if there is one.
  void cancel();

  /// Terminates the session and its running statement.
  void terminate();
}
