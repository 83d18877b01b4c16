package io.massifdb.systemcatalog.state;

import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The activity, locks and waits of the cluster's sessions. A session implements it and warns its
/// client about nodes that did not answer. Times are microseconds since 1970.
public interface Activity {
  /// Reports no sessions.
  Activity NONE = new Activity() {};

  /// @param view the view being read, which the warning names
  default List<SessionStatus> sessions(String view) {
    return List.of();
  }

  default List<LockStatus> locks(String view) {
    return List.of();
  }

  /// Oldest first.
  default List<PreparedStatus> prepared() {
    return List.of();
  }

  /// @param ownerId 0 for a trusted user without a role
  record PreparedStatus(
      long xid, String gid, long preparedMicros, long ownerId, String ownerName, long databaseId) {}

  /// Returns one entry for each pair of waiting and blocking session.
  default List<LockWait> lockWaits(String view) {
    return List.of();
  }

  /// Oldest first.
  default List<ContentionEvent> contention(String view) {
    return List.of();
  }

  /// @param changedMicros when its state changed; null if its node does not report it
  /// @param xid null unless its transaction has locked or written
  /// @param encryption null if its node does not report it
  /// @param queryId null if its node does not report it, or before its first statement
  record SessionStatus(
      SessionActivity activity,
      @Nullable Long changedMicros,
      @Nullable Long xid,
      @Nullable String waitType,
      @Nullable String waitEvent,
      @Nullable Encryption encryption,
      @Nullable Long queryId) {}

  /// The TLS parameters of a client connection; all null without TLS.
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

  /// A session with its user and statement.
  record Party(int pid, String user, String statement) {}

  /// @param blocker has its running or last statement; null if the blocker is not a session
  /// @param lockingStatement the blocker's statement that took the lock; null if unknown
  record LockWait(
      LockTarget target,
      String mode,
      long sinceMicros,
      Party waiter,
      @Nullable Party blocker,
      @Nullable String lockingStatement) {}

  /// A past wait or conflict.
  ///
  /// @param retried whether the server retried the transaction without the client noticing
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
