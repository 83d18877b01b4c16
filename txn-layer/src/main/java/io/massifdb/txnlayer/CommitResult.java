package io.massifdb.txnlayer;

import io.massifdb.kvapi.Timestamp;

/// The result of a successful commit.
public sealed interface CommitResult {
  /// The transaction wrote nothing.
  record ReadOnly() implements CommitResult {}

  /// Everything written is visible at and above `at`.
  record Committed(Timestamp at) implements CommitResult {}
}
