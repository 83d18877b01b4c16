package io.massifdb.kvapi;

import org.jspecify.annotations.Nullable;

/// A committed version of a key.
///
/// @param at the commit timestamp, which no other transaction has (R1)
/// @param value null for a deletion
/// @param before the value that it replaced; null if there was none, or if the query did not ask
public record Change(
    Key key,
    Timestamp at,
    TransactionId writer,
    byte @Nullable [] value,
    byte @Nullable [] before) {
  /// Returns the approximate encoded size.
  public long bytes() {
    return 24L
        + key.length()
        + (value == null ? 0 : value.length)
        + (before == null ? 0 : before.length);
  }
}
