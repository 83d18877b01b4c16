package io.massifdb.systemcatalog.state;

import org.jspecify.annotations.Nullable;

/// A replication slot as the views show it.
///
/// @param lost whether it has fallen so far behind that its changes are gone
/// @param lagMillis the age of the oldest moment whose changes it still needs
/// @param remainingMillis how much further it may fall behind
/// @param processId of the session that has it; 0 for none
/// @param sender null unless that session is streaming
public record SlotStatus(
    String name,
    long databaseId,
    boolean temporary,
    boolean lost,
    long restartLsn,
    long confirmedLsn,
    long lagMillis,
    long remainingMillis,
    int processId,
    @Nullable Sender sender) {
  /// A stream's position, and the positions that its client last reported. An LSN of 0 is unknown.
  ///
  /// @param replyMicros since 1970; 0 before the first reply
  public record Sender(
      boolean caughtUp,
      long sentLsn,
      long writeLsn,
      long flushLsn,
      long replayLsn,
      long replyMicros) {}
}
