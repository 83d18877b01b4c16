package io.massifdb.kvapi;

/**
 * Strength of the in-memory lock that a read takes. Locks make conflicts wait; they carry no
 * correctness.
 */
public enum LockStrength {
  NONE,

  /**
   * Of a plain read that a write is likely to follow. It waits for all locks, but only while their
   * queue moves. Other locks and writes are not kept out by it; they give it a moment.
   */
  SPECULATIVE,
  /** Keeps the row from being deleted, but not from being overwritten. */
  KEY_SHARED,
  SHARED,
  /** For overwriting the row: as {@link #EXCLUSIVE}, but it admits {@link #KEY_SHARED}. */
  NO_KEY_EXCLUSIVE,
  EXCLUSIVE;

  /** Whether two transactions cannot both hold it. */
  public boolean isExclusive() {
    return compareTo(NO_KEY_EXCLUSIVE) >= 0;
  }
}
