package io.massifdb.simulation;

import io.massifdb.sqlengine.session.Session;
import io.massifdb.sqlengine.state.activity.Backend;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;

/// A simulated client's session as others see it.
record SimulatedBackend(Session session, SimulatedSocket socket) implements Backend {
  @Override
  public int processId() {
    return session.processId();
  }

  @Override
  public int secretKey() {
    return session.secretKey();
  }

  @Override
  public SessionActivity activity() {
    return session.activity(null, -1);
  }

  @Override
  public SessionReport report() {
    return session.report(activity(), Activity.Encryption.NONE);
  }

  @Override
  public void cancel() {
    session.cancel();
  }

  @Override
  public void terminate() {
    session.terminate();
    socket.reset();
  }
}
