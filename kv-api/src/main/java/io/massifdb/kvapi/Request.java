package io.massifdb.kvapi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// One operation on one range. The requests of a batch are evaluated together under the latches of
/// all their spans, and their writes become one Raft command. A new case causes a compile error in
/// every place that must handle it. Sequences number the writes of a transaction and are never
/// reused.
public sealed interface Request {
  /// The keys that the request touches; a point for single-key requests. Routing uses its start.
  KeySpan span();

  /// The lock on the request's key that the transaction must still hold, if there is one.
  default @Nullable ConfirmedLock confirms() {
    return null;
  }

  /// Whether the request proposes no Raft command.
  default boolean isReadOnly() {
    return switch (this) {
      case Get _,
          Scan _,
          Refresh _,
          LockPredicate _,
          HeartbeatTransaction _,
          ReleaseLocks _,
          MetaGet _,
          MetaScan _ ->
          true;
      // A failed query leaves a barrier in the timestamp cache only.
      case QueryIntent _ -> true;
      case DecidePrepared decide -> decide.decision() == DecidePrepared.Decision.NONE;
      case PrepareLock _, ReopenTransaction _ -> false;
      case Write _,
          WriteRun _,
          PointWrite _,
          EndTransaction _,
          PushTransaction _,
          RecoverTransaction _ ->
          false;
      case ResolveIntent _,
          TrimIntents _,
          RemoveRecord _,
          MetaPut _,
          Split _,
          Merge _,
          TransferLease _ ->
          false;
      case Upkeep upkeep ->
          upkeep instanceof Upkeep.ReadChanges || upkeep instanceof Upkeep.AnnounceCommit;
    };
  }

  // ---- transactional reads, at the header's S
  // -------------------------------------------------------------

  /// Reads the newest version at or below S. A locking read is refused if a newer version exists.
  record Get(Key key, LockStrength lock, WaitPolicy waitPolicy, LockCondition condition)
      implements Request {
    public Get(Key key, LockStrength lock, WaitPolicy waitPolicy) {
      this(key, lock, waitPolicy, LockCondition.ALWAYS);
    }

    public Get(Key key) {
      this(key, LockStrength.NONE, WaitPolicy.WAIT);
    }

    @Override
    public KeySpan span() {
      return KeySpan.of(key);
    }
  }

  /// Reads the versions at or below S in key order, or descending if `reverse`. All spans must be
  /// in one range, and several spans can only be read ascending. With a lock, matching rows are
  /// locked.
  ///
  /// The scan stops after `rowLimit` rows or about `byteLimit` bytes (0 means no limit). The answer
  /// has the key at which to resume, which in reverse is an exclusive end.
  ///
  /// @param program filters and projects rows in the range's `ScanEvaluator`; without it the answer
  ///   has raw pairs
  /// @param overlay the transaction's buffered writes in the spans, sorted by key and merged as if
  ///   they were versions at S
  /// @param rowKeys a program that derives keys from the output. The node may add the rows of those
  ///   keys to its answer, from any range that it leads
  /// @param followsRows newer versions of locked rows are answered with [Answer.Outdated]
  record Scan(
      KeySpans spans,
      boolean reverse,
      byte @Nullable [] program,
      long rowLimit,
      long byteLimit,
      LockStrength lock,
      WaitPolicy waitPolicy,
      List<KeyValue> overlay,
      byte @Nullable [] rowKeys,
      boolean followsRows)
      implements Request {
    /// Table rows are added only to an answer with at most this many index entries.
    public static final int ROW_KEYS_MAX = 32;

    /// With more spans than this, their hull is latched and recorded as read. That delays writes to
    /// the gaps a little, but spares other requests from checking a thousand spans.
    public static final int GUARDED_MAX = 64;

    public Scan(
        KeySpans spans,
        boolean reverse,
        byte @Nullable [] program,
        long rowLimit,
        long byteLimit,
        LockStrength lock,
        WaitPolicy waitPolicy,
        List<KeyValue> overlay) {
      this(spans, reverse, program, rowLimit, byteLimit, lock, waitPolicy, overlay, null, false);
    }

    public Scan(
        KeySpan span,
        boolean reverse,
        byte @Nullable [] program,
        long rowLimit,
        long byteLimit,
        LockStrength lock,
        WaitPolicy waitPolicy,
        List<KeyValue> overlay) {
      this(KeySpans.of(span), reverse, program, rowLimit, byteLimit, lock, waitPolicy, overlay);
    }

    public Scan(KeySpan span) {
      this(span, false, null, 0, 0, LockStrength.NONE, WaitPolicy.WAIT, List.of());
    }

    @Override
    public KeySpan span() {
      return spans.hull();
    }

    /// Returns the spans to protect from writes during the scan, and from writes below S
    /// afterwards.
    public List<KeySpan> guarded() {
      return spans.atMost(GUARDED_MAX);
    }
  }

  /// Checks that no other transaction committed in `(from, to]` in the span or has a live intent at
  /// or below `to`. Raises the timestamp cache to `to` under the same latch (R5).
  ///
  /// @param ofLock only checks that the transaction has held the row's lock since `from`
  /// @param patient waits for an intent that cannot be pushed, instead of treating it as a change
  /// @param filter if present, a change counts only if it alters what the filter takes from its row
  record Refresh(
      KeySpan span,
      Timestamp from,
      Timestamp to,
      boolean ofLock,
      boolean patient,
      @Nullable ScanFilter filter)
      implements Request {
    public Refresh(KeySpan span, Timestamp from, Timestamp to, boolean ofLock, boolean patient) {
      this(span, from, to, ofLock, patient, null);
    }

    public Refresh(KeySpan span, Timestamp from, Timestamp to) {
      this(span, from, to, false, false);
    }

    public Refresh over(KeySpan part) {
      return new Refresh(part, from, to, ofLock, patient, filter);
    }

    @Override
    public @Nullable ConfirmedLock confirms() {
      return ofLock ? new ConfirmedLock(from, false) : null;
    }
  }

  /// Makes the writes that would invalidate a read wait until the transaction releases its locks
  /// (ADR 0179). It is refused like a [Refresh] if such a write has come since `from`. Nothing may
  /// rely on the lock or on that check.
  ///
  /// @param filter if present, a write waits only if it alters what the filter takes from its row
  record LockPredicate(KeySpan span, Timestamp from, @Nullable ScanFilter filter)
      implements Request {
    public LockPredicate over(KeySpan part) {
      return new LockPredicate(part, from, filter);
    }
  }

  /// Stores a lock on the span, which stays until a [ResolveIntent] of the transaction reaches the
  /// range (R16). It first waits for the intents of others that would change what the lock
  /// protects.
  ///
  /// @param patient keeps waiting for such an intent, instead of treating it as a change
  record PrepareLock(KeySpan span, LockStrength strength, boolean patient) implements Request {
    public PrepareLock over(KeySpan part) {
      return new PrepareLock(part, strength, patient);
    }
  }

  // ---- transactional writes, at the header's S if possible (R4)

  /// A write of one key that may be part of a [WriteRun].
  sealed interface Write extends Request {
    Key key();
  }

  /// Writes of ascending keys, which the range evaluates like single requests and may store
  /// together (ADR 0129). They get one answer: [Answer.Placed] with the highest timestamp, or the
  /// weightiest failure. Only a transaction that commits a PENDING record may send it.
  record WriteRun(List<Write> writes) implements Request {
    public WriteRun {
      writes = List.copyOf(writes);
      if (writes.isEmpty()) {
        throw new IllegalArgumentException("a run without writes");
      }
      for (int i = 1; i < writes.size(); i++) {
        if (writes.get(i - 1).key().compareTo(writes.get(i).key()) >= 0) {
          throw new IllegalArgumentException("writes out of order at " + writes.get(i).key());
        }
      }
    }

    @Override
    public KeySpan span() {
      return new KeySpan(writes.getFirst().key(), writes.getLast().key().next());
    }

    @Override
    public String toString() {
      return writes.size() + " writes in " + span();
    }
  }

  /// Writes a value.
  ///
  /// @param readAt the S at which the row was read, if it was. The put is refused if another
  ///   transaction wrote a newer version
  /// @param outcome what happened to the committed row, if the value belongs to a different row
  record Put(
      Key key,
      byte[] value,
      int sequence,
      @Nullable Timestamp readAt,
      @Nullable RowOutcome outcome,
      @Nullable ConfirmedLock confirms)
      implements Write {
    public Put(Key key, byte[] value, int sequence, @Nullable Timestamp readAt) {
      this(key, value, sequence, readAt, null, null);
    }

    @Override
    public KeySpan span() {
      return KeySpan.of(key);
    }
  }

  /// A put that is refused with [Answer.ConditionFailed] when a live value exists.
  record ConditionalPut(Key key, byte[] value, int sequence) implements Write {
    @Override
    public KeySpan span() {
      return KeySpan.of(key);
    }
  }

  record Delete(
      Key key,
      int sequence,
      @Nullable Timestamp readAt,
      @Nullable RowOutcome outcome,
      @Nullable ConfirmedLock confirms)
      implements Write {
    public Delete(Key key, int sequence, @Nullable Timestamp readAt) {
      this(key, sequence, readAt, null, null);
    }

    @Override
    public KeySpan span() {
      return KeySpan.of(key);
    }
  }

  /// Writes an intent without a value, which blocks other writers. It is refused when a put would
  /// be.
  record Lock(Key key, @Nullable Timestamp readAt, @Nullable ConfirmedLock confirms)
      implements Write {
    @Override
    public KeySpan span() {
      return KeySpan.of(key);
    }
  }

  /// Atomically rewrites or deletes a row with a program that computes the new row from the newest
  /// one. It is the whole transaction, so its batch holds only it and a one-phase EndTransaction.
  /// The row is read at the commit timestamp, so no other transaction can invalidate the read and
  /// force a retry. The answer is [Answer.Rewritten], or [Answer.ProgramFailed] if the program
  /// failed and nothing was written.
  ///
  /// @param ofSnapshot waits for and changes the row only if the program would change it at S, as
  ///   READ COMMITTED does
  record PointWrite(Key key, byte[] program, int sequence, boolean ofSnapshot) implements Request {
    public PointWrite(Key key, byte[] program, int sequence) {
      this(key, program, sequence, false);
    }

    @Override
    public KeySpan span() {
      return KeySpan.of(key);
    }
  }

  // ---- transaction records

  /// Ends (or stages) the header's transaction at its anchor; see [CommitForm].
  record EndTransaction(Key anchor, CommitForm form) implements Request {
    @Override
    public KeySpan span() {
      return KeySpan.of(anchor);
    }
  }

  /// Asks for the state of another transaction. If it is PENDING and can be pushed, raises its
  /// floor to `pushTo`.
  ///
  /// @param mayAbort aborts a silent transaction whose record is PENDING or absent
  /// @param coordinator what the pusher knows of the pushee's gateway; there is no need to wait for
  ///   one that is gone
  record PushTransaction(
      Key anchor,
      TransactionId pushee,
      Timestamp pushTo,
      boolean mayAbort,
      CoordinatorStatus coordinator)
      implements Request {
    public PushTransaction(Key anchor, TransactionId pushee, Timestamp pushTo, boolean mayAbort) {
      this(anchor, pushee, pushTo, mayAbort, CoordinatorStatus.ALIVE);
    }

    @Override
    public KeySpan span() {
      return KeySpan.of(anchor);
    }
  }

  /// Asks whether a staged write is in place at or below `at`. If it is not, a barrier at `at` in
  /// the timestamp cache keeps it from arriving later.
  record QueryIntent(Key key, TransactionId transaction, int sequence, Timestamp at)
      implements Request {
    @Override
    public KeySpan span() {
      return KeySpan.of(key);
    }
  }

  /// Compare-and-set from STAGING(`stagedAt`) to COMMITTED(`stagedAt`) or ABORTED.
  record RecoverTransaction(
      Key anchor, TransactionId transaction, Timestamp stagedAt, boolean allInPlace)
      implements Request {
    @Override
    public KeySpan span() {
      return KeySpan.of(anchor);
    }
  }

  /// Makes the record of a commit that is stuck behind another transaction plainly PENDING, so that
  /// readers can push it (R18). The answer is the record's [Answer.State].
  ///
  /// @param at the commit's S, above which it must then commit
  /// @param lacksWrite a [QueryIntent] at `at` has failed. Without that, a STAGING record stays
  record ReopenTransaction(Key anchor, TransactionId transaction, Timestamp at, boolean lacksWrite)
      implements Request {
    @Override
    public KeySpan span() {
      return KeySpan.of(anchor);
    }
  }

  /// Ends a prepared transaction (R15). The answer is [Answer.Committed] or [Answer.Aborted] if
  /// this request has ended it, and otherwise its [Answer.State].
  record DecidePrepared(Key anchor, TransactionId transaction, Decision decision)
      implements Request {
    public enum Decision {
      /// Only asks for the state.
      NONE,
      COMMIT,
      /// Also aborts a transaction that is still being prepared.
      ROLLBACK
    }

    @Override
    public KeySpan span() {
      return KeySpan.of(anchor);
    }
  }

  /// Tells the record's leaseholder that the coordinator is alive. It is not replicated.
  record HeartbeatTransaction(Key anchor, TransactionId transaction) implements Request {
    @Override
    public KeySpan span() {
      return KeySpan.of(anchor);
    }
  }

  /// Resolves the transaction's intents in the span and drops its locks there. Intents at or below
  /// `committedAt` become versions at that timestamp. If it is null, the intents are removed.
  record ResolveIntent(KeySpan span, TransactionId transaction, @Nullable Timestamp committedAt)
      implements Request {}

  /// Removes the values with sequences in `(above, upTo]` from the transaction's own intents in the
  /// span, to roll back to a savepoint after a flush. Each intent remembers `upTo` and ignores a
  /// late put at or below it (scenario F30). An intent left without a value keeps its key locked
  /// until the transaction ends.
  record TrimIntents(KeySpan span, int above, int upTo) implements Request {}

  /// Removes a COMMITTED record after all its intents were resolved.
  record RemoveRecord(Key anchor, TransactionId transaction) implements Request {
    @Override
    public KeySpan span() {
      return KeySpan.of(anchor);
    }
  }

  /// Drops the in-memory locks of the header's transaction in the span.
  ///
  /// @param goesOn whether the transaction continues. If not, its late requests take no locks
  /// @param kept the strength to which a continuing transaction's locks are downgraded
  record ReleaseLocks(KeySpan span, boolean goesOn, LockStrength kept) implements Request {
    /// Releases the locks of a transaction that has ended.
    public ReleaseLocks(KeySpan span) {
      this(span, false, LockStrength.NONE);
    }
  }

  // ---- unversioned entries of the system area and the directory
  // ----------------------------------------------

  record MetaGet(Key key) implements Request {
    @Override
    public KeySpan span() {
      return KeySpan.of(key);
    }
  }

  record MetaScan(KeySpan span, boolean reverse, int limit) implements Request {}

  /// Sets an entry if its current value equals `expected` (null means absent). If `counter` accepts
  /// a different current value, the answer is that value.
  record MetaPut(
      Key key, byte @Nullable [] value, byte @Nullable [] expected, @Nullable MetaCounter counter)
      implements Request {
    public MetaPut(Key key, byte @Nullable [] value, byte @Nullable [] expected) {
      this(key, value, expected, null);
    }

    @Override
    public KeySpan span() {
      return KeySpan.of(key);
    }
  }

  // ---- administration
  // ----------------------------------------------------------------------------------------

  /// Splits the range at `at`, the first key of the right side. A manual split (`byHand`) is not
  /// merged away until [Upkeep.Unsplit] releases it.
  record Split(Key at, boolean byHand) implements Request {
    public Split(Key at) {
      this(at, true);
    }

    @Override
    public KeySpan span() {
      return KeySpan.of(at);
    }
  }

  /// Merges the range that holds `key` with its right neighbour.
  record Merge(Key key) implements Request {
    @Override
    public KeySpan span() {
      return KeySpan.of(key);
    }
  }

  /// Moves leadership and lease of the range that holds `key`.
  record TransferLease(Key key, NodeId target) implements Request {
    @Override
    public KeySpan span() {
      return KeySpan.of(key);
    }
  }

  // ---- range maintenance, sent by stores to each other

  /// A maintenance request. It is always evaluated alone, never together with other requests.
  sealed interface Upkeep extends Request {
    /// Raises the closed timestamp of the range that holds `key` towards `upTo`, as far as the
    /// leaseholder may. Nothing is written at or below a closed timestamp, so any replica may serve
    /// reads there.
    record CloseTimestamps(Key key, Timestamp upTo) implements Upkeep {
      @Override
      public KeySpan span() {
        return KeySpan.of(key);
      }
    }

    /// Deletes all versions in the span of an object that was dropped at or before `droppedAt`. It
    /// is refused while the garbage collection threshold cannot pass that timestamp.
    ///
    /// @param hurried a disk is full, so the retention is ignored and only holds keep the history
    record ClearSpan(KeySpan span, Timestamp droppedAt, boolean hurried) implements Upkeep {
      public ClearSpan(KeySpan span, Timestamp droppedAt) {
        this(span, droppedAt, false);
      }
    }

    /// Writes the entries as committed versions of keys that have neither a version nor an intent.
    /// Entries whose keys hold something else are returned as [Answer.Pairs].
    ///
    /// @param snapshot the request is refused if the garbage collection threshold has passed it
    /// @param at the timestamp of the versions, in a span that nobody else can see yet; if null,
    ///   the leaseholder allocates one
    /// @param asFile replicates an SST file instead of a write batch
    record Ingest(SortedEntries entries, Timestamp snapshot, @Nullable Timestamp at, boolean asFile)
        implements Upkeep {
      @Override
      public KeySpan span() {
        return entries.span();
      }
    }

    /// Deletes the rows at S that the program selects, in a leading part of the span (R20). It
    /// waits for no writer, but leaves contended rows to the sender. The batch has the header of a
    /// transaction with a PENDING record, and the answer is [Answer.Erased].
    ///
    /// @param program as for a [Scan]; null selects all rows
    /// @param listsRows asks for [Answer.Erased#stretches]
    record Erase(KeySpan span, byte @Nullable [] program, int sequence, boolean listsRows)
        implements Upkeep {}

    /// Asks for one page of [Answer.Changes], of about `byteLimit` bytes. The spans must be in one
    /// range. Refused with `TOO_OLD` if garbage collection has passed the query.
    ///
    /// @param newestOfFirst for the first key of the spans, only versions up to this timestamp are
    ///   read
    record ReadChanges(ChangeQuery query, Timestamp newestOfFirst, long byteLimit)
        implements Upkeep {
      @Override
      public KeySpan span() {
        return query.spans().hull();
      }
    }

    /// Announces a hold at `at` that was written before `heldSince` was allocated. Refused with
    /// `TOO_OLD` if the garbage collection threshold has passed `at`. Otherwise the threshold will
    /// not pass the hold.
    record KeepHistory(KeySpan span, Timestamp at, Timestamp heldSince) implements Upkeep {}

    /// Tells a node that the transaction has committed, although its record may still say STAGING.
    /// The node drops the transaction's locks in the `parts` and reads its intents as versions. It
    /// answers [Answer.Done] only if it leads all the parts. Nothing is replicated.
    ///
    /// @param key a key in one of the parts, used for routing
    record AnnounceCommit(Key key, TransactionId transaction, Timestamp at, List<Part> parts)
        implements Upkeep {
      /// A range and the span epoch that the sender knows for it.
      public record Part(RangeId range, long spanEpoch) {}

      public AnnounceCommit {
        parts = List.copyOf(parts);
      }

      @Override
      public KeySpan span() {
        return KeySpan.of(key);
      }
    }

    /// Hands the round of a parallel commit to the node that leads all its ranges. The batch has
    /// the transaction's header. The answer is one of these:
    ///
    /// - [Answer.Committed]: the node has announced the commit in all parts, and cleans up.
    /// - [Answer.Staged]: the transaction is committed, and the sender announces and cleans up.
    /// - [Answer.Pushed]: the record and all writes are in place, but one of them above S.
    /// - [Answer.Partial]: any of the parts may be done. The sender sends all to their ranges.
    record DelegatedCommit(Key anchor, List<Batch> parts) implements Upkeep {
      /// A range's writes, followed at the anchor by the [EndTransaction]. A range in which the
      /// transaction only holds locks has no requests.
      public record Batch(RangeId range, RangeEpoch epoch, List<Request> requests) {
        public Batch {
          requests = List.copyOf(requests);
        }
      }

      public DelegatedCommit {
        parts = List.copyOf(parts);
      }

      @Override
      public KeySpan span() {
        return KeySpan.of(anchor);
      }
    }

    /// Asks for the [Answer.Size] of the span.
    record MeasureSpan(KeySpan span) implements Upkeep {}

    /// Releases the manual split at `at`, so that the two ranges may be merged.
    record Unsplit(Key at) implements Upkeep {
      @Override
      public KeySpan span() {
        return KeySpan.of(at);
      }
    }

    /// Moves the voters of the range that holds `key`. New replicas catch up as learners and then
    /// replace the old ones all at once. The old replicas are destroyed. A retry continues from the
    /// range's current state. If `present` equals `wanted`, the request removes leftover learners.
    ///
    /// @param present the nodes of the current voters; the request is refused if they differ
    /// @param wanted the nodes of the future voters; at least one of them is a voter already
    record ChangeVoters(Key key, List<NodeId> present, List<NodeId> wanted) implements Upkeep {
      public ChangeVoters {
        present = List.copyOf(present);
        wanted = List.copyOf(wanted);
      }

      @Override
      public KeySpan span() {
        return KeySpan.of(key);
      }
    }

    /// One step of a merge, sent by the left range to the right range, which starts at `key`.
    ///
    /// @param attempt the oracle timestamp that identifies the attempt; a range that has seen a
    ///   later one refuses
    record Merging(Key key, RangeId left, RangeId right, Timestamp attempt, MergeStep step)
        implements Upkeep {
      @Override
      public KeySpan span() {
        return KeySpan.of(key);
      }
    }
  }
}
