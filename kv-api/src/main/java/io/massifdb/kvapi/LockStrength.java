package io.massifdb.kvapi;

/// The strength of the in-memory lock that a read takes. Locks make conflicting transactions wait,
/// but correctness does not depend on them.
public enum LockStrength {
  NONE,

  /// Like [#SPECULATIVE], but taken by a read that only fears the writes of others. Such readers do
  /// not wait for each other.
  SPECULATIVE_SHARED,

  /// Taken by a plain read that a write is likely to follow. The read waits for other locks only
  /// while their queue advances. The lock delays other locks and writes briefly, but does not
  /// exclude them.
  SPECULATIVE,
  /// Keeps the row from being deleted, but not from being overwritten.
  KEY_SHARED,
  SHARED,
  /// For overwriting the row. Like [#EXCLUSIVE], but compatible with [#KEY_SHARED].
  NO_KEY_EXCLUSIVE,
  EXCLUSIVE;

  /// Whether two transactions cannot both hold it.
  public boolean isExclusive() {
    return compareTo(NO_KEY_EXCLUSIVE) >= 0;
  }

  public boolean isSpeculative() {
    return this == SPECULATIVE || this == SPECULATIVE_SHARED;
  }

  public boolean isShared() {
    return this == KEY_SHARED || this == SHARED;
  }
}
