package io.massifdb.kvapi;

import org.jspecify.annotations.Nullable;

/**
 * Another transaction was in the way of a request. It is for people: nothing is decided by it.
 *
 * @param other the holder of the lock, or the writer of the change; null if unknown
 * @param speculative the other's lock was a speculative one
 * @param shared the request wanted no exclusive lock
 * @param nanos how long the request waited
 */
public record Contention(
    Kind kind,
    Key key,
    @Nullable TransactionId other,
    boolean speculative,
    boolean shared,
    long nanos) {
  public enum Kind {
    /** The request waited for a lock, and went on. */
    WAITED,
    /** It was refused while it waited: by a deadline, a deadlock or NOWAIT. */
    GAVE_UP,
    /** The row was changed after the transaction's snapshot, or is being changed. */
    CHANGED
  }

  public static Contention changed(Key key, @Nullable TransactionId writer) {
    return new Contention(Kind.CHANGED, key, writer, false, false, 0);
  }

  public Contention lasting(long wholeNanos) {
    return new Contention(kind, key, other, speculative, shared, wholeNanos);
  }
}
