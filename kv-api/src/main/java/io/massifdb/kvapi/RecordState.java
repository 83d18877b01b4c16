package io.massifdb.kvapi;

import java.util.List;

/// The state of a transaction at its anchor. Every change is a compare-and-set on the status and C
/// (R10).
public sealed interface RecordState {
  /// The anchor has neither a record nor a version of the transaction. It counts as alive until it
  /// has been silent for the timeout, measured from the first inquiry.
  record Absent() implements RecordState {}

  /// The transaction is alive and will commit above `floor`. If it is `finishing`, it can no longer
  /// be pushed.
  record Pending(Timestamp floor, boolean finishing) implements RecordState {}

  /// The transaction commits at `at` if all writes are in place. If `silent`, its coordinator is
  /// gone and the caller must recover it.
  record Staging(Timestamp at, List<StagedWrite> writes, List<KeySpan> flushed, boolean silent)
      implements RecordState {}

  /// The transaction waits for its decision. A push is told [Pending] instead, since readers pass
  /// both alike.
  ///
  /// @param spans must be resolved after the decision
  record Prepared(List<KeySpan> spans) implements RecordState {}

  record Committed(Timestamp at) implements RecordState {}

  record Aborted() implements RecordState {}

  /// The transaction is at or below the record threshold and left no trace, so its outcome is lost.
  record Unknown() implements RecordState {}
}
