package io.massifdb.changefeed.protocol;

import java.util.Map;

/// A command of the replication protocol.
sealed interface Command {
  record IdentifySystem() implements Command {}

  record CreateSlot(
      String slot, boolean temporary, String plugin, Snapshot snapshot, boolean twoPhase)
      implements Command {}

  record DropSlot(String slot, boolean waits) implements Command {}

  record Start(String slot, long lsn, Map<String, String> options) implements Command {}

  /// The use of the snapshot at which a new slot begins.
  enum Snapshot {
    EXPORT,
    USE,
    NOTHING
  }
}
