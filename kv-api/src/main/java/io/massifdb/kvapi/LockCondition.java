package io.massifdb.kvapi;

/** When a read by key takes its lock. */
public enum LockCondition {
  ALWAYS,
  /** A key without a row at S is read as without a lock. */
  IF_PRESENT,
  /**
   * As {@link #IF_PRESENT}, but a row that has left the key since is answered {@link
   * Answer.Outdated}, without a lock.
   */
  IF_SAME_ROW,
  /**
   * A row at S is not locked, but the read waits for a transaction that may change or remove it.
   */
  IF_ABSENT;

  public boolean locks(boolean present) {
    return this == ALWAYS || present == (this != IF_ABSENT);
  }
}
