package io.massifdb.kvapi;

/// Tells why a row is no longer at its key. Another row may have taken the key since.
public sealed interface RowOutcome {
  /// The row has another primary key in the same table.
  record Moved(Key to) implements RowOutcome {}

  /// The row cannot be followed.
  enum Gone implements RowOutcome {
    DELETED,
    TO_OTHER_PARTITION,
    /// The writer did not record the outcome, or the record of it was lost.
    UNKNOWN
  }
}
