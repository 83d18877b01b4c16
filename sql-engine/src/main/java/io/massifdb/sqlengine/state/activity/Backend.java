package io.massifdb.sqlengine.state.activity;

import io.massifdb.systemcatalog.state.SystemState.SessionActivity;

/** A session as others see it. Every method may be called from any thread. */
public interface Backend {
  int processId();

  int secretKey();

  SessionActivity activity();

  /** With what it holds and waits for. */
  default SessionReport report() {
    return SessionReport.of(activity());
  }

  /** Ends the running statement; nothing happens when none runs. */
  void cancel();

  /** Ends the session, and what it runs. */
  void terminate();
}
