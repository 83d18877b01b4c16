package io.massifdb.txnlayer.coordinator;

import io.massifdb.txnlayer.IsolationLevel;

/// What an isolation level decides. The coordinator asks these questions, and never for the level.
///
/// @param validatesReads the commit validates plain reads, and so the snapshot may advance wherever
///   they still hold (R5)
/// @param renewsSnapshot each statement takes its own snapshot, and no later one relies on it
/// @param followsRows locks and checks work on the newest versions of rows, at a second read
///   timestamp (ADR 0098)
/// @param avoidsRetries clients do not expect a conflict, so the transaction rather waits, locks or
///   checks again
record IsolationPolicy(
    IsolationLevel level,
    boolean validatesReads,
    boolean renewsSnapshot,
    boolean followsRows,
    boolean avoidsRetries) {
  private static final IsolationPolicy SERIALIZABLE =
      new IsolationPolicy(IsolationLevel.SERIALIZABLE, true, false, false, false);
  private static final IsolationPolicy REPEATABLE_READ =
      new IsolationPolicy(IsolationLevel.REPEATABLE_READ, false, false, false, false);
  private static final IsolationPolicy READ_COMMITTED =
      new IsolationPolicy(IsolationLevel.READ_COMMITTED, false, true, true, true);

  static IsolationPolicy of(IsolationLevel level) {
    return switch (level) {
      case SERIALIZABLE -> SERIALIZABLE;
      case REPEATABLE_READ -> REPEATABLE_READ;
      case READ_COMMITTED -> READ_COMMITTED;
    };
  }

  /// Whether the snapshot can never move once something has been read at it.
  boolean keepsSnapshot() {
    return !validatesReads && !renewsSnapshot;
  }
}
