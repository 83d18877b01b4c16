package io.massifdb.kvapi;

/** What became of a row that left its key. Another row may have taken the key since. */
public sealed interface RowFate {
  /** The row has another primary key in the same table. */
  record Moved(Key to) implements RowFate {}

  /** The row cannot be followed. */
  enum Gone implements RowFate {
    DELETED,
    TO_OTHER_PARTITION,
    /** The writer left no note, or the note was lost. */
    UNKNOWN
  }
}
