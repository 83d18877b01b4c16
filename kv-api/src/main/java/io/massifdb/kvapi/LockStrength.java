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
  SHARED,
  EXCLUSIVE
}
