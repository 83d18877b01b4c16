package io.massifdb.kvapi;

import java.util.List;

/// The ways to end a transaction. Each carries all that the record's leaseholder needs to decide.
public sealed interface CommitForm {
  /// Commits at S without a record or intents, when all writes are in this batch and range.
  ///
  /// If the transaction cannot commit at S and read only this range, the leaseholder refreshes the
  /// reads under the latches and commits at a fresh timestamp. If it also read other ranges, the
  /// leaseholder writes intents at that timestamp and a finishing PENDING record, and answers
  /// [Answer.Pushed].
  ///
  /// @param reads the spans that the transaction read in this range
  record OnePhase(List<KeySpan> reads, boolean readsElsewhere, Timestamp expiry)
      implements CommitForm {}

  /// Writes a STAGING record at S. The transaction is implicitly committed once all `writes` are in
  /// place at or below S.
  record Stage(List<StagedWrite> writes, List<KeySpan> flushed, Timestamp expiry)
      implements CommitForm {}

  /// Writes a PENDING record with this batch's intents. A large transaction starts with it.
  record Pending() implements CommitForm {}

  /// Changes a PENDING record to PREPARED, which only [Request.DecidePrepared] can end (R15). The
  /// answer is [RecordState.Prepared].
  ///
  /// @param spans cover the transaction's intents and prepared locks
  /// @param listing the entry of the system range through which users find the transaction
  record Prepared(List<KeySpan> spans, KeyValue listing) implements CommitForm {}

  /// Changes a PENDING or STAGING record to COMMITTED at `at`. `writes` are the spans to resolve.
  record Commit(Timestamp at, List<KeySpan> writes, Timestamp expiry) implements CommitForm {}

  /// Changes the record to ABORTED. The coordinator must know that some write is not in place at C
  /// and never will be (R10).
  record Abort(List<KeySpan> writes) implements CommitForm {}
}
