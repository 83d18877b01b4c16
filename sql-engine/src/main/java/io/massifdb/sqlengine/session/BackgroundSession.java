package io.massifdb.sqlengine.session;

import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.auth.Authentication;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqlengine.state.activity.Backend;
import io.massifdb.sqlengine.state.activity.LocalBackends;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.state.SystemState;
import java.util.Map;

/// A session without a client, in which a job works. It shows in `pg_stat_activity`, and can be
/// cancelled and terminated like a client's. The methods of [Backend] are thread-safe.
public final class BackgroundSession implements Backend, AutoCloseable {
  private final LocalBackends backends;
  private final Session session;

  private BackgroundSession(LocalBackends backends, Session session) {
    this.backends = backends;
    this.session = session;
  }

  /// @param parameters `user`, `database`, and settings that win over their defaults
  public static BackgroundSession open(
      SqlServices services, Map<String, String> parameters, Authentication authentication) {
    LocalBackends backends = services.backends().local();
    int processId = backends.newProcessId();
    // A client that guessed the key could cancel the job's statement.
    int key = (int) services.random().nextLong();
    MessageWriter discarding = new MessageWriter((_, _) -> {});
    BackgroundSession opened =
        new BackgroundSession(
            backends,
            new Session(services, discarding, processId, key, parameters, authentication));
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
