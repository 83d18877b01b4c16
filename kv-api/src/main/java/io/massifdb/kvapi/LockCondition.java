package io.massifdb.kvapi;

/// When a read by key takes its lock.
public enum LockCondition {
  ALWAYS,
  /// Locks only a key that has a row at S.
  IF_PRESENT,
  /// Like [#IF_PRESENT], but if the row has left the key since S, the answer is [Answer.Outdated]
  /// and no lock is taken.
  IF_SAME_ROW,
  /// Locks only a key without a row at S. If there is a row, the read still waits for a transaction
  /// that may change or delete it.
  IF_ABSENT;

  public boolean locks(boolean present) {
    return this == ALWAYS || present == (this != IF_ABSENT);
  }
}
