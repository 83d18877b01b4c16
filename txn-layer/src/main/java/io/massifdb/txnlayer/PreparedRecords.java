package io.massifdb.txnlayer;

/// Looks up and ends prepared transactions, whichever gateway ran them (R15). Calls block, and
/// throw [TransactionUnavailableException] if the record does not answer. Thread-safe.
public interface PreparedRecords {
  enum Stage {
    /// Its gateway is still at work, or has not been silent for long enough.
    PREPARING,
    PREPARED,
    ENDED
  }

  /// Also aborts a transaction whose gateway has fallen silent before it was prepared.
  Stage stage(TransactionToken transaction);

  /// Commits or rolls back. Returns false if the transaction was not prepared, or another caller
  /// has ended it. A rollback also ends one that is being prepared.
  ///
  /// @throws CommitAmbiguousException if the decision may yet take effect
  boolean decide(TransactionToken transaction, boolean commit);
}
