package io.massifdb.testkit.history;

/// The outcome of a transaction as far as its client knows.
public enum ClientOutcome {
  /// The commit was acknowledged.
  COMMITTED,
  /// The database said that nothing of it will ever be seen.
  ABORTED,
  /// No answer came, or one that leaves it open: it may take effect at any later time, or never.
  UNKNOWN
}
