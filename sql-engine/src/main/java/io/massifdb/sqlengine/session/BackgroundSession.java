package io.massifdb.sqlengine.session;

import io.massifdb.sqlengine.state.activity.Backend;
import io.massifdb.sqlengine.state.activity.LocalBackends;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.state.SystemState;
import java.util.function.IntFunction;

/// A session without a client, in which a job works. It shows in `pg_stat_activity`, and can be
/// cancelled and terminated like a client's. The methods of [Backend] are thread-safe.
public final class BackgroundSession implements Backend, AutoCloseable {
  private final LocalBackends backends;
  private final Session session;

  private BackgroundSession(LocalBackends backends, Session session) {
    this.backends = backends;
    this.session = session;
  }

  /// @param create makes the session with a process id
  public static BackgroundSession open(LocalBackends backends, IntFunction<Session> create) {
    BackgroundSession opened =
        new BackgroundSession(backends, create.apply(backends.newProcessId()));
    backends.add(opened);
    return opened;
  }

  public Session session() {
    return session;
  }

  @Override
  public int processId() {
    return session.processId();
  }

  @Override
  public int secretKey() {
    return session.secretKey();
  }

  @Override
  public SystemState.SessionActivity activity() {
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
  }

  @Override
  public void close() {
    try {
      session.close();
    } finally {
      backends.remove(processId());
    }
  }
}
