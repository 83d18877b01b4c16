package io.massifdb.kvapi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The outcome of one [Request]. Failures are values too, so the caller must handle each case.
public sealed interface Answer {
  /// Answers a Get. `version` is the value's commit timestamp. For an absent key, `value` is null
  /// and `version` is ZERO.
  record Value(byte @Nullable [] value, Timestamp version) implements Answer {}

  /// Answers a Scan without a program. `resume` is null when the span is exhausted.
  record Pairs(List<KeyValue> pairs, @Nullable Key resume) implements Answer {}

  /// Answers a Scan with a program. The outputs of adjacent spans can be concatenated.
  ///
  /// @param rows how many rows passed the filter
  /// @param visited how many rows were examined
  /// @param locked the keys of the rows that passed, if the scan locks
  /// @param rowsBehind some of the table rows that [Request.Scan#rowKeys] refers to
  record Output(
      byte[] output,
      long rows,
      long visited,
      List<Key> locked,
      @Nullable Key resume,
      List<KeyValue> rowsBehind)
      implements Answer {
    public Output(byte[] output, long rows, long visited, List<Key> locked, @Nullable Key resume) {
      this(output, rows, visited, locked, resume, List.of());
    }

    public Output withRowsBehind(List<KeyValue> found) {
      return new Output(output, rows, visited, locked, resume, found);
    }
  }

  /// Answers a read that follows rows, when some rows that match at S have changed since.
  ///
  /// @param rows all rows that match at S, in read order. They are locked unless they left their
  ///   key
  record Outdated(List<Key> rows, List<DepartedRow> departures, long visited, @Nullable Key resume)
      implements Answer {
    public Outdated(DepartedRow departure) {
      this(List.of(departure.key()), List.of(departure), 1, null);
    }
  }

  /// The program failed on a row. The store does not interpret `error`.
  record ProgramFailed(byte[] error) implements Answer {}

  /// Answers a write: the intent is at `at`, which is above S if the write was pushed.
  record Placed(Timestamp at) implements Answer {}

  /// Answers a PointWrite: `rows` rows (0 or 1) were written at `at`, and `output` is the program's
  /// result. A retry of a completed request gets the same answer (R9).
  record Rewritten(Timestamp at, long rows, byte[] output) implements Answer {}

  /// Answers a retried write or commit: this attempt has already committed at `at` (R9).
  record AlreadyCommitted(Timestamp at) implements Answer {}

  /// Answers a ConditionalPut when a live value exists at S, or at the fresh timestamp if the write
  /// was pushed. `existing` is empty if an earlier request of the batch also failed.
  ///
  /// @param key the write that failed, if the request was a [Request.WriteRun]
  record ConditionFailed(byte[] existing, @Nullable Key key) implements Answer {
    public ConditionFailed(byte[] existing) {
      this(existing, null);
    }
  }

  /// The request was not executed and never will be.
  record Refused(Reason reason, String message) implements Answer {
    /// The answer to a request that relies on a row lock which the range does not hold.
    public static final Refused LOCK_LOST = new Refused(Reason.CONFLICT, "a row lock was lost");

    /// The answer to a request that has used up its [TransactionHeader#decisionWait].
    public static final Refused UNDECIDED =
        new Refused(Reason.CONFLICT, "a prepared transaction was not decided in time");
  }

  /// The request may have been executed. The sender must not change the commit form, the attempt or
  /// the statement until it gets a definite answer (R9).
  record Unknown(String message) implements Answer {}

  /// Answers an EndTransaction that committed at `at`.
  record Committed(Timestamp at) implements Answer {}

  /// The STAGING record is written. The transaction is committed once all its writes are in place.
  record Staged() implements Answer {}

  /// The transaction could not commit at S and must commit at or above `at`. Its intents are
  /// written, and its record is PENDING and finishing.
  record Pushed(Timestamp at) implements Answer {}

  record Aborted() implements Answer {}

  /// Answers PushTransaction and RecoverTransaction.
  record State(RecordState state) implements Answer {}

  /// Answers QueryIntent.
  record InPlace(boolean inPlace) implements Answer {}

  /// A request that has no result succeeded.
  record Done() implements Answer {}

  /// The batch reached its page limit, and the sender must resend the span from `resume` on.
  /// Refresh, ResolveIntent and TrimIntents are done for the keys before it. A Get or Scan has read
  /// nothing, because earlier answers filled the page.
  record Partial(Key resume) implements Answer {}

  /// Answers MeasureSpan.
  ///
  /// @param bytes the uncompressed size of all versions and intents
  /// @param deadVersions superseded versions and deletions
  record Size(long bytes, long liveKeys, long deadVersions) implements Answer {
    public static Size of(RangeStatistics held) {
      return new Size(held.totalBytes(), held.liveKeys(), held.versions() - held.liveKeys());
    }
  }

  /// Answers Erase.
  ///
  /// @param rows how many rows were deleted
  /// @param visited how many rows were examined
  /// @param at the highest timestamp of the intents; ZERO without any
  /// @param stretches ascending spans whose rows at S are exactly the deleted ones
  /// @param left the ascending keys of the selected rows that were not deleted
  record Erased(
      long rows,
      long visited,
      Timestamp at,
      List<KeySpan> stretches,
      List<Key> left,
      @Nullable Key resume)
      implements Answer {}

  /// Answers ReadChanges.
  record Changes(ChangePage page) implements Answer {}

  /// A MetaPut was refused because the entry holds `present`.
  record MetaConflict(byte @Nullable [] present) implements Answer {}

  enum Reason {
    /// Another transaction wrote a newer version of a row that was read, or a refresh failed.
    CONFLICT,
    /// A locking read found a version above S. The sender keeps the lock and retries at a fresh S
    /// (scenario F33).
    NEWER_VERSION,
    DEADLOCK,
    LOCK_NOT_AVAILABLE,
    LOCK_TIMEOUT,
    /// The transaction's record is ABORTED, or the transaction is below the record threshold.
    ABORTED,
    /// S is below the garbage collection threshold.
    TOO_OLD,
    /// C would reach the expiry of a descriptor lease.
    DESCRIPTOR_EXPIRED,
    /// The deadline passed while waiting; nothing was done.
    DEADLINE,
    CANCELLED,
    /// The batch, its answer or its command exceeds a message; a smaller batch may succeed.
    TOO_LARGE,
    INVALID
  }
}
