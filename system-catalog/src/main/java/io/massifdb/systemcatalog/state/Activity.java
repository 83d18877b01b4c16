package io.massifdb.systemcatalog.state;

import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the sessions of the cluster do, hold and wait for. A port; a session implements it, and
/// warns its client of nodes that did not answer. Times are microseconds since 1970.
public interface Activity {
  /// Of a state without sessions.
  Activity NONE = new Activity() {};

  /// @param view who asks, for the warning
  default List<SessionStatus> sessions(String view) {
    return List.of();
  }

  default List<LockStatus> locks(String view) {
    return List.of();
  }

  /// One for each waiting session and each that is in its way.
  default List<LockWait> lockWaits(String view) {
    return List.of();
  }

  /// Oldest first.
  default List<ContentionEvent> contention(String view) {
    return List.of();
  }

  /// @param changedMicros when its state changed; null if its node does not tell
  /// @param xid null unless its transaction has locked or written
  /// @param encryption null if its node does not tell
  /// @param queryId likewise, and before its first statement
  record SessionStatus(
      SessionActivity activity,
      @Nullable Long changedMicros,
      @Nullable Long xid,
      @Nullable String waitType,
      @Nullable String waitEvent,
      @Nullable Encryption encryption,
      @Nullable Long queryId) {}

  /// Of a client's connection; all null without TLS.
  record Encryption(@Nullable String version, @Nullable String cipher) {
    public static final Encryption NONE = new Encryption(null, null);
  }

  /// @param pid null for a transaction without a session, such as that of a job
  /// @param waitMicros when the wait began; null if the lock is held
  record LockStatus(
      LockTarget target,
      String mode,
      @Nullable Integer pid,
      @Nullable String virtualTransaction,
      @Nullable Long waitMicros) {}

  /// A statement, and whose it is.
  record Party(int pid, String user, String statement) {}

  /// @param blocker with its running or last statement; null if it is no session
  /// @param lockingStatement that of the blocker which took the lock; null if unknown
  record LockWait(
      LockTarget target,
      String mode,
      long sinceMicros,
      Party waiter,
      @Nullable Party blocker,
      @Nullable String lockingStatement) {}

  /// A wait or a conflict that is over.
  ///
  /// @param retried the server ran the transaction again, unseen by the client
  /// @param waitNanos 0 if it did not wait
  record ContentionEvent(
      long atMicros,
      String kind,
      boolean retried,
      long waitNanos,
      long nodeId,
      @Nullable LockTarget target,
      Party party,
      @Nullable Party other) {}
}
