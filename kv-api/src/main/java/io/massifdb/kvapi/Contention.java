package io.massifdb.kvapi;

import org.jspecify.annotations.Nullable;

/// A conflict between a request and another transaction. It is used for diagnostics only.
///
/// @param other the lock holder, or the writer of the change; null if unknown
/// @param speculative the other transaction's lock was speculative
/// @param shared the request did not want an exclusive lock
/// @param nanos how long the request waited
public record Contention(
    Kind kind,
    Key key,
    @Nullable TransactionId other,
    boolean speculative,
    boolean shared,
    long nanos) {
  public enum Kind {
    /// The request waited for a lock, and went on.
    WAITED,
    /// The request was refused while it waited, because of a deadline, a deadlock or NOWAIT.
    GAVE_UP,
    /// The row was changed after the transaction's snapshot, or is being changed.
    CHANGED
  }

  public static Contention changed(Key key, @Nullable TransactionId writer) {
    return new Contention(Kind.CHANGED, key, writer, false, false, 0);
  }

  public Contention lasting(long wholeNanos) {
    return new Contention(kind, key, other, speculative, shared, wholeNanos);
  }
}
