package io.massifdb.txnlayer;

import io.massifdb.kvapi.Timestamp;

/// The outcome of a transaction attempt, as far as it could be determined.
public sealed interface TransactionOutcome {
  record Committed(Timestamp at) implements TransactionOutcome {}

  /// The attempt had no effect and never will.
  record Aborted() implements TransactionOutcome {}

  /// The outcome could not be determined in time.
  record Unknown(String message) implements TransactionOutcome {}
}
