package io.massifdb.systemcatalog.state;

/// The counters of a database, a table or an index. Nodes send the [#number]s, so a new counter
/// goes at the end.
public enum Counter {
  /// For a table, its sequential scans; for an index, its index scans.
  SCANS,
  /// The rows or entries that those scans looked at.
  READ,
  /// Rows that were reached through an index.
  FETCHED,
  INSERTED,
  UPDATED,
  DELETED,
  MODIFIED_SINCE_ANALYSIS,
  ANALYSES,
  AUTOMATIC_ANALYSES,
  LAST_ANALYSIS,
  LAST_AUTOMATIC_ANALYSIS,
  COMMITS,
  ROLLBACKS,
  DEADLOCKS,
  TEMPORARY_FILES,
  TEMPORARY_BYTES,
  SESSIONS,
  OPEN_SESSIONS,
  KILLED_SESSIONS,
  SESSION_MICROS,
  ACTIVE_MICROS,
  IDLE_IN_TRANSACTION_MICROS,
  LAST_RESET,
  /// When the node last noticed that [#SCANS] had grown.
  LAST_SCAN;

  /// The counter's number in messages between nodes.
  @SuppressWarnings("EnumOrdinal")
  public int number() {
    return ordinal();
  }

  /// Whether the value is a time in microseconds since 1970 (0 for never). Times merge across nodes
  /// by maximum, not by sum.
  boolean isTimestamp() {
    return this == LAST_ANALYSIS
        || this == LAST_AUTOMATIC_ANALYSIS
        || this == LAST_RESET
        || this == LAST_SCAN;
  }
}
