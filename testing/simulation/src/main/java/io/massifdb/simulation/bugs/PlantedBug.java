package io.massifdb.simulation.bugs;

import static io.massifdb.simulation.workload.WorkloadKind.APPEND;
import static io.massifdb.simulation.workload.WorkloadKind.BANK;
import static io.massifdb.simulation.workload.WorkloadKind.BANK_INDEX;
import static io.massifdb.simulation.workload.WorkloadKind.BANK_TABLES;
import static io.massifdb.simulation.workload.WorkloadKind.DDL;
import static io.massifdb.simulation.workload.WorkloadKind.DDL_COLUMNS;
import static io.massifdb.simulation.workload.WorkloadKind.MONOTONIC;
import static io.massifdb.simulation.workload.WorkloadKind.RANGES;
import static io.massifdb.simulation.workload.WorkloadKind.REGISTER;
import static io.massifdb.simulation.workload.WorkloadKind.SEQUENTIAL;
import static io.massifdb.simulation.workload.WorkloadKind.SETS;
import static io.massifdb.simulation.workload.WorkloadKind.TRUNCATE;

import io.massifdb.simulation.bugs.Mutation.Answers;
import io.massifdb.simulation.bugs.Mutation.LeavesOut;
import io.massifdb.simulation.bugs.Mutation.Redirects;
import io.massifdb.simulation.fault.Fault;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.simulation.fault.Focus.TinyLimit;
import io.massifdb.simulation.workload.WorkloadKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Bugs that a distributed database can have and that others had.
public enum PlantedBug {
  // ---- consensus
  VOTE_FOR_SHORTER_LOG(
      "a voter does not look at the candidate's log", yes("raft.RaftLog", "isUpToDate")),
  FORGOTTEN_VOTE("a vote is not remembered", no("raft.Consensus", "voteFor")),
  APPEND_WITHOUT_MATCH(
      "a follower takes entries without looking at the one before",
      without("raft.RaftLog", "tryAppend", "matches", true)),
  APPLY_BEFORE_DURABLE(
      "entries are applied before they are in the log for good",
      without("raft.RaftLog", "appliableIndex", "min", false)),
  NO_CHECK_QUORUM("a leader without a quorum stays", yes("raft.ProgressTracker", "isQuorumActive")),

  // ---- log and engine
  LOG_NOT_SYNCED(
      "the log's writes are not synced",
      without("rangestore.log.LogWriter", "flush", "sync", false)),

  // ---- leases
  LEASE_FOREVER(
      "a lease does not end with its time",
      without("rangestore.loop.GroupHandle", "leaseTerm", "nowNanos", false)),
  LEASE_KEPT(
      "a lease that was handed over counts until its time is over",
      no("rangestore.loop.GroupLease", "drop")),
  TERM_KEPT(
      "a leader whose hand-over came to nothing goes on in its term",
      without("rangestore.loop.LeadershipTransfer", "watch", "step", false)),
  VOTE_WITHIN_PROMISE(
      "a voter votes although it promised the leader not to",
      no("rangestore.loop.Group", "isRefusedVote")),
  NO_LEASE_CHECK_AFTER_READ(
      "the lease is not looked at again after a read",
      yes("rangestore.lease.LeaseStateKeeper", "holds")),

  // ---- members
  NEW_VOTERS_ALONE(
      "while voters change the new ones elect and commit alone",
      without("raft.ProgressTracker", "quorumOf", "votersOutgoing", false)),
  LEASE_OF_NEW_VOTERS(
      "while voters change the new ones alone keep the lease",
      without("rangestore.replication.LeaseTracker", "quorumNanos", "isJoint", false)),
  MERGE_NOT_CONFIRMED(
      "ranges are merged before the right one is frozen on every node",
      no("rangestore.replica.MergeExecution", "onEveryNode")),
  SNAPSHOT_BEFORE_CLEAN_UP(
      "a range returns to a store while its earlier replica is still being removed",
      without("rangestore.loop.GroupOpening", "admits", "anyLeftover", false)),
  SNAPSHOT_BEFORE_SPLIT(
      "the right side of a split gets a snapshot before the split is written",
      no("rangestore.loop.ReservedSpans", "overlap")),

  // ---- timestamps
  ORACLE_WITHOUT_LEASE_CHECK(
      "the oracle goes on allocating after it has lost its lease",
      new Redirects("io.massifdb.txnlayer.oracle.OracleServer", "tryAllocate", "leaseTerm")),
  ORACLE_STARTS_AT_CLOCK(
      "a new oracle begins at its clock and not at the durable end",
      without("txnlayer.oracle.TimestampOracle", "grant", "max", false)),
  COMBINER_PREFETCHES(
      "a combiner hands out timestamps that it asked for before the callers came",
      new Redirects("io.massifdb.txnlayer.oracle.DrawCombiner", "callOracle", "call")),
  COMBINED_SHARES_OVERLAP(
      "the callers that share a call get the same timestamp",
      without("txnlayer.oracle.PacedDraws", "distribute", "addExact", false)),
  COMBINED_EVICTION_LOST(
      "a node ignores the evictions that come through its combiner",
      without("txnlayer.oracle.OracleClient", "allocatePatiently", "learn", false)),
  SPARE_ID_AS_SNAPSHOT(
      "a distant gateway's transaction reads and writes at its spare id",
      no("kvapi.TransactionHeader", "needsSnapshot")),
  NO_LOW_WATER_MARK(
      "a new leaseholder knows nothing of the reads before it",
      no("rangestore.lease.LeaseStateKeeper", "lowWaterMark")),
  READS_NOT_REMEMBERED(
      "reads do not enter the timestamp cache", no("rangestore.lease.TimestampCache", "add")),
  CACHE_NOT_ASKED(
      "writes do not ask the timestamp cache", yes("rangestore.lease.TimestampCache", "allows")),

  // ---- evaluation
  WRITE_BELOW_NEWER_VERSION(
      "a write does not see that its row changed since it was read",
      no("rangestore.evaluation.WriteEvaluation", "refusal")),
  NO_LATCHES(
      "latches do not exclude each other",
      no("rangestore.concurrency.LatchTable", "collectBlockers")),
  INTENTS_IGNORED(
      "readers do not see intents", no("rangestore.evaluation.ReadEvaluation", "blocks")),
  SCAN_IGNORES_INTENTS(
      "scans do not see intents", no("rangestore.mvcc.MvccScan", "collectIntents")),
  ONE_PHASE_NOT_RECOGNISED(
      "a request that comes again does not find its own versions",
      no("rangestore.mvcc.MvccReader", "ownVersion")),
  COMMAND_OF_OLD_TERM(
      "commands apply whatever term and epoch they were evaluated in",
      no("rangestore.state.Applier", "refusal")),
  EPOCH_NOT_CHECKED(
      "requests for an old range descriptor are served",
      no("rangestore.replica.Replica", "mismatch")),
  EXPIRY_NOT_CHECKED(
      "commits go on after the schema lease has ended",
      no("rangestore.evaluation.CommitEvaluation", "expired")),

  COMMITTED_INTENT_LOST(
      "an intent of a committed transaction goes without leaving its value",
      without("rangestore.mvcc.MvccWriter", "resolve", "version", false)),
  FOREIGN_INTENT_TAKEN_OVER(
      "a write takes the intent of another transaction for its own",
      without("rangestore.evaluation.WriteEvaluation", "plan", "isOf", true)),
  INTENTS_FORGOTTEN_AT_RESTART(
      "a replica that starts does not look for the intents that it has",
      without("rangestore.state.Applier", "load", "rebuild", false)),
  COMMIT_BENEATH_READERS(
      "a transaction commits beneath the readers that went past its intents",
      no("rangestore.evaluation.CommitEvaluation", "floor")),
  ENDED_TRANSACTION_COMMITS(
      "a commit does not look whether the transaction has ended",
      no("rangestore.evaluation.CommitEvaluation", "settled")),
  READS_ELSEWHERE_NOT_REFRESHED(
      "a one-phase commit moves although rows of other ranges were read",
      without("rangestore.evaluation.CommitEvaluation", "onePhase", "readsElsewhere", false)),
  READS_OF_COLLECTED_VERSIONS(
      "reads below what was collected are answered",
      no("rangestore.evaluation.BatchEvaluation", "isBelowGcThreshold")),
  SNAPSHOT_OVER_OLD_STATE(
      "a snapshot does not take away what the replica had",
      without("rangestore.snapshot.StagedSnapshot", "delete", "deleteRange", false)),

  // ---- long scans
  ROWS_LOST_AT_GUESSED_ENDS(
      "a row whose versions lie on both sides of a page's end is in neither page",
      no("kvapi.Key", "isGuessedEnd")),

  // ---- runs of intents
  LOOKUP_MISSES_RUNS(
      "a lookup of one key does not look into runs", no("rangestore.intents.IntentRun", "find")),
  SCAN_MISSES_RUNS(
      "a walk over intents leaves out the runs", no("rangestore.intents.RunCursor", "advance")),
  SHADOWED_INTENT_READ(
      "a scan takes a run's intent although a single one shadows it",
      new Redirects("io.massifdb.rangestore.intents.IntentCursor", "compare", "compareTo")),
  WRITE_BENEATH_SHADOW(
      "a write goes into a run although a single intent shadows its key",
      without("rangestore.mvcc.RunEditor", "add", "hasSingle", false)),
  SHADOWED_INTENT_RESOLVED(
      "the resolution of a run also commits its shadowed values",
      without("rangestore.mvcc.Resolution", "commit", "test", false)),
  SHADOW_RESOLVED_FIRST(
      "a shadow is resolved before its run",
      new Redirects(
          "io.massifdb.rangestore.evaluation.IntentEvaluation", "resolveRuns", "overlapping")),
  RUNS_OVERLAP(
      "a new run reaches over an older one",
      without("rangestore.mvcc.RunEditor", "freeSpanFrom", "overlapping", false)),
  RUN_NOT_LATCHED(
      "a run changes under the latch of one of its keys",
      without("rangestore.evaluation.RunLatches", "widened", "overlapping", false),
      yes("rangestore.evaluation.RunLatches", "cover")),
  RUN_NOT_CUT("a split leaves a run across its boundary", no("rangestore.mvcc.RunCut", "at")),
  RUNS_FORGOTTEN(
      "a restart, a snapshot and a merge do not list the stored runs",
      without("rangestore.intents.IntentIndex", "read", "put", false)),
  RUN_NOT_TRIMMED(
      "a rollback to a savepoint keeps the values in runs",
      without("rangestore.mvcc.BulkResolver", "trim", "putRun", false)),
  RESENT_RUN_REPEATED(
      "a resent write does not find itself in its intent",
      no("rangestore.intents.Intent", "isPast")),
  PUSH_OF_RUN_UNTOLD(
      "the answer to a run of writes omits their highest timestamp",
      no("rangestore.replica.PackedBatch", "isPlacedHigher")),
  REFUSAL_IN_RUN_UNTOLD(
      "the answer to a run of writes omits that one was refused",
      no("rangestore.replica.PackedBatch", "weight")),
  WAITERS_OF_RUN_STAY(
      "the end of a run wakes nobody", no("rangestore.replica.Replica$Events", "runGone")),
  RUN_IN_QUIET_SPAN(
      "a reader of changes skips a span that a run has entered",
      no("rangestore.changes.QuietIntents", "touchSpan")),
  RUNS_NOT_COUNTED(
      "a resolution by reference leaves its intents in the statistics",
      without("rangestore.mvcc.MvccWriter", "countResolved", "intent", false)),

  // ---- erasures
  ERASURE_SPARES_NONE(
      "an erasure also deletes the rows that it has spared",
      no("rangestore.erasures.ErasedRows", "spares")),
  ERASURE_TAKES_NEW_ROWS(
      "an erasure also deletes a row that has arrived in its span",
      without("rangestore.erasures.ErasedRows", "include", "isBefore", true)),
  CHANGED_ROW_ERASED(
      "an erasure does not look for newer versions, locks or intents",
      no("rangestore.evaluation.ErasurePage", "has")),
  ERASURE_BENEATH_READ(
      "an erasure is written below a read of one of its rows",
      yes("rangestore.lease.TimestampCache", "allowsAll")),
  ERASURE_NOT_CUT(
      "a split leaves a committed erasure across its boundary",
      no("rangestore.erasures.Erasure", "cutAt")),
  ERASURE_UNSEEN(
      "readers do not look for committed erasures",
      no("rangestore.erasures.ErasureBounds", "mayCover")),
  ERASED_ROWS_CACHED(
      "the caches are not told of a committed erasure",
      without("rangestore.mvcc.BatchChanges", "entry", "isErasure", false)),
  ERASURES_OVERLAP(
      "an erasure is committed over an older one",
      without("rangestore.intents.IntentReader", "wholeErasure", "isEmpty", true)),
  ERASED_VALUE_MOVED_ALONE(
      "a move takes the value from beneath an erasure, and leaves no deletion",
      no("rangestore.versions.DeadVersions$Entry", "isErased")),
  ERASURE_COLLECTED_EARLY(
      "garbage collection removes an erasure before its rows",
      yes("rangestore.replica.ErasureCollection", "isExpired")),
  ERASED_ENTRIES_STAY(
      "the index entries of erased rows are not deleted",
      no("execution.write.erasure.ErasedEntries", "finish")),

  // ---- large statements
  HELD_ENTRIES_LOST(
      "a large statement ends without writing its index entries",
      no("execution.write.row.WaitingEntries", "finish")),
  HELD_WRITES_UNSEEN(
      "a savepoint is set before the held writes are released",
      no("txnlayer.coordinator.BufferedWrites", "releaseHeld")),
  SCAN_OVERTAKES_FLUSH(
      "a scan does not wait for a flush whose writes it must see",
      no("txnlayer.coordinator.WriteThrough", "awaitFlushSeenBy")),

  // ---- derived writes and tombstones
  RESOLUTION_ENDS_EARLY(
      "a resolution that was cut to a page counts as complete",
      without("rangestore.replica.ResolutionPage", "complete", "set", false)),
  DERIVED_FROM_OLD_STATE(
      "a replica derives writes before the engine holds the commands before them",
      without("rangestore.state.Applier", "needsEarlierWrites", "hasDerivedWrites", false)),
  MOVE_NOT_DURABLE(
      "an ingested file can outlive the history moves before it",
      no("rangestore.versions.RangeHistory", "flushMoves")),
  TOMBSTONES_END_A_READ(
      "an iterator that gave up counts as having reached its end",
      no("rangestore.versions.BothFamilies", "gaveUp")),

  // ---- caches
  CACHED_ROWS_STAY(
      "a write does not reach the delta of its cached block",
      no("rangestore.mvcc.RowCache", "changed")),
  CACHED_ROWS_FOR_OLD_READERS(
      "readers of the past are shown the cached rows of today",
      yes("rangestore.mvcc.CachedBlock", "isValidAt")),
  WRITE_DURING_FILLING_LOST(
      "a new block lacks what was written while it was read",
      yes("rangestore.mvcc.RowCache$Filling", "catchesUp")),
  NEWER_VERSIONS_NOT_CACHED(
      "a new block lacks the versions above its reader's snapshot",
      no("rangestore.mvcc.BlockDraft", "passed")),
  DELTA_FROM_THE_FUTURE(
      "a reader sees the entries of a delta that are above its snapshot",
      without("rangestore.mvcc.BlockDelta", "visible", "isAfter", false)),
  FOLD_LOSES_NEWER_ENTRIES(
      "a fold drops the entries that it did not fold",
      yes("rangestore.mvcc.BlockDelta", "reaches")),
  FOLD_IGNORES_READERS(
      "a fold takes a block away from a running query", no("rangestore.mvcc.RowCache", "scans")),
  DELTAS_NOT_CHARGED(
      "a delta counts as taking no memory",
      without("rangestore.mvcc.CachedBlock", "memoryBytes", "bytes", false)),
  REMOVED_ROW_STAYS(
      "a live row that is removed stays in its block",
      no("rangestore.mvcc.CachedBlock", "mayHoldAsLive")),
  BLOCKS_OUTLIVE_THEIR_SPAN(
      "blocks stay when a snapshot or a file replaces their span",
      no("rangestore.mvcc.RowCache", "replaced")),
  NEWEST_VERSION_STAYS(
      "a write does not reach the cache of single keys",
      no("rangestore.mvcc.NewestVersions", "changed")),
  ABSENT_KEY_STAYS(
      "a new key does not reach the filter of absent keys",
      no("rangestore.mvcc.AbsentKeys", "changed")),
  DEAD_SPAN_STAYS(
      "a span stays dead although a row is written into it",
      no("rangestore.deadspans.DeadSpanCache", "changed")),
  RECENT_WRITE_FORGOTTEN(
      "a version does not raise the lease's bound for its key",
      without("rangestore.lease.RecentWrites", "changed", "accumulateAndGet", false)),
  INDEX_WRITE_FORGOTTEN(
      "a version does not raise the lease's bound for its index",
      without("rangestore.lease.RecentWrites", "changed", "raise", false)),
  RECORD_FORGOTTEN(
      "a record does not raise the lease's bound for records",
      no("rangestore.lease.RecentWrites", "recorded")),
  CHANGE_NOT_LOGGED(
      "a version does not reach the log of written keys",
      without("rangestore.lease.RecentWrites", "changed", "add", false)),

  // ---- transactions
  NO_REFRESH(
      "reads are not refreshed when a commit moves",
      yes("txnlayer.coordinator.Refresher", "refresh")),
  REFRESH_SEES_NOTHING(
      "a refresh overlooks versions of others",
      no("rangestore.mvcc.MvccReader", "hasForeignVersion")),
  REFRESH_SEES_NO_INTENTS(
      "a refresh overlooks intents of others",
      no("rangestore.evaluation.RefreshPage", "foreignIntents")),
  READ_SPANS_LOST("a transaction forgets what it read", no("txnlayer.footprint.ReadSpans", "add")),
  ONLY_NEW_VERSION_JUDGED(
      "a refresh overlooks a row that has left its filter",
      no("rangestore.evaluation.FilteredRefresh", "oldValue")),
  ONLY_OLD_VERSION_JUDGED(
      "a refresh overlooks a row that has entered its filter",
      no("rangestore.evaluation.FilteredRefresh", "newValue")),
  UNDECIDED_INTENT_NOT_JUDGED(
      "a refresh with a filter passes every undecided intent",
      no("rangestore.evaluation.FilteredRefresh", "mayMatter")),
  COMMITTED_INTENT_NOT_JUDGED(
      "a refresh with a filter passes the intents of committed transactions",
      no("rangestore.evaluation.FilteredRefresh", "committedSinceRead")),
  FILTERS_CONFUSED(
      "a transaction keeps one filter for all scans of a span", yes("kvapi.ScanFilter", "equals")),
  PARENT_NOT_LOOKED_FOR(
      "a commit that moves takes the rows that it refers to for present",
      yes("txnlayer.coordinator.Refresher", "areStillPresent")),
  SCANNED_ROWS_NOT_GUARDED(
      "a commit trusts the locks that a scan took",
      no("txnlayer.coordinator.RangeScanCursor", "noteRow")),
  SAVEPOINT_NOT_TRUNCATED(
      "rolling back to a savepoint keeps the writes",
      no("txnlayer.footprint.WriteBuffer", "truncate")),
  OWN_WRITES_INVISIBLE(
      "a transaction does not see what it wrote", no("txnlayer.footprint.WriteBuffer", "visible")),
  EVERYBODY_SILENT(
      "live coordinators count as gone", yes("rangestore.lease.RecordLiveness", "isSilent")),
  STAGED_WITHOUT_BARRIER(
      "recovery does not keep a missing write from arriving later",
      without("rangestore.evaluation.ReadEvaluation", "queryIntent", "add", false)),
  NO_RECEIPT(
      "a writer resolves an announced intent and leaves no proof of it",
      no("rangestore.evaluation.IntentEvaluation", "keepProof")),
  ANNOUNCED_INTENT_OVERWRITTEN(
      "a writer replaces an announced intent without laying its version",
      without("rangestore.evaluation.IntentEvaluation", "resolveAnnounced", "resolve", false)),
  RIDER_OF_LOST_COMMAND(
      "clean-up counts as done although its command was not applied",
      yes("rangestore.replica.PiggybackedCleanup", "isApplied")),
  DELEGATE_IGNORES_PUSH(
      "a delegate announces a commit of which a write was pushed",
      yes("txnlayer.coordinator.CommitDelegate$Round", "isCommitted")),
  DELEGATE_IGNORES_REFUSAL(
      "a delegate announces a commit of which a write is missing",
      yes("txnlayer.coordinator.CommitDelegate$Round", "hasPlaced")),
  ABORT_BEHIND_DELEGATE(
      "a gateway aborts without a barrier, while its delegate may still announce the commit",
      no("txnlayer.coordinator.DelegatedRound", "mayActUnseen")),
  NOBODY_SILENT(
      "coordinators that are gone count as alive",
      no("rangestore.lease.RecordLiveness", "isSilent")),
  DEADLOCK_NOT_SEEN(
      "who waits for each other waits on",
      no("txnlayer.deadlock.DeadlockDetector", "cycleThrough")),
  FLUSHED_WRITES_KEPT(
      "rolling back to a savepoint keeps what was written ahead of the commit",
      no("txnlayer.coordinator.WriteThrough", "trim")),
  LOCKS_NOT_CLEARED(
      "locks of an earlier lease stay", no("rangestore.concurrency.LockTable", "clear")),

  // ---- tables
  OLD_INDEX_ENTRIES_STAY(
      "an update leaves the index entries of the old row",
      no("execution.write.row.RowWriter", "removeOld")),
  UNIQUE_NOT_CHECKED(
      "an entry of a unique index is written without looking",
      no("catalog.layout.IndexLayout", "mayConflict")),
  PLAN_OF_OLD_TABLE(
      "a plan is used although the tables that it reads have changed",
      yes("catalog.CatalogDependencies", "areValidIn")),
  CHANGE_DOES_NOT_WAIT(
      "a definition changes beneath the transactions that use it",
      no("sqllocks.lock.OwnerLocks", "hasWeak")),
  OLD_DEFINITION_USED(
      "a transaction begins to use a table that has changed since",
      yes("sqlengine.transaction.CatalogGap", "permits")),
  BARRIER_IGNORED(
      "a gateway grants a weak lock beside a strong one",
      no("sqllocks.lock.LocalLocks", "isBarred")),
  RESERVATION_IGNORED(
      "a gateway grants a weak lock on a table that its creator's node has reserved",
      no("sqllocks.lock.LocalLocks", "isReserved")),
  RESERVED_TWICE(
      "a node grants conflicting locks on a table that it has reserved",
      no("sqllocks.lock.LocalLocks", "hasRival")),
  DEFERRED_WITHOUT_BARRIER(
      "a reservation ends before the locks under it have their barriers",
      yes("sqllocks.lock.Reservations", "raiseBarriers")),
  LOCK_GRANTED_TWICE(
      "a lock queue grants conflicting claims", no("sqllocks.lock.Claim", "conflictsWith")),

  // ---- local reads
  COPY_NOT_REVOKED(
      "a writer's barrier leaves a gateway its mirror", no("sqllocks.lock.BarrierWatch", "trip")),
  POINT_WRITE_KEEPS_COPIES(
      "a point write commits without revoking the mirrors",
      without("txnlayer.coordinator.Ending", "writeAndCommit", "mustBeRevoked", false)),
  COPY_BEHIND_BARRIER(
      "a gateway loads a mirror while a writer commits",
      no("sqllocks.lock.LocalLocks", "hasBarrier")),
  COPY_OUTLIVES_LEASE(
      "a gateway that writers have passed over keeps its mirror",
      yes("sqllocks.lock.BarrierWatch", "isWithinLease")),
  COPY_FROM_THE_FUTURE(
      "a snapshot reads a mirror that is newer", yes("txnlayer.mirror.IndexMirror", "isOldEnough")),
  COPY_HIDES_OWN_WRITES(
      "a writer of a table reads its mirror", no("txnlayer.coordinator.MirrorReads", "hasWritten")),
  WRITE_BELOW_COPY_READ(
      "a writer commits at a snapshot below reads from mirrors",
      no("txnlayer.coordinator.MirrorReads", "moveAboveReadsOfMirrors")),
  WRITE_BELOW_RETIRED_COPY(
      "a writer commits below reads from mirrors that a table no longer has",
      no("txnlayer.coordinator.MirrorReads", "markRetired")),
  ANY_COPY_VOUCHES(
      "a refresh trusts a mirror that was revoked or loaded after the read",
      without("txnlayer.coordinator.MirrorReads", "vouchFor", "isValid", true)),
  COPY_NOT_PINNED(
      "a writer does not wait for the commits that rely on a mirror",
      yes("sqlengine.transaction.SessionMirrorLocks", "pin")),

  // ---- prepared transactions
  PREPARED_READS_UNLOCKED(
      "a prepared transaction does not lock what it has read",
      without("txnlayer.coordinator.Preparer", "lock", "isEmpty", true)),
  PREPARED_READS_FORGOTTEN(
      "a write that has waited for a prepared read may go below its commit",
      without("rangestore.evaluation.PreparedLockEvaluation", "release", "committedAt", false)),
  PREPARED_LOCKS_NOT_STORED(
      "prepared locks are only in the leaseholder's memory",
      no("rangestore.concurrency.PreparedLock", "storeIn")),
  PREPARED_CLAIMS_DROPPED(
      "the table and advisory locks of a prepared transaction end with its gateway",
      no("sqllocks.lock.LockOwner", "handOver")),

  // ---- evictions
  EVICTION_NOT_STORED(
      "the oracle's next leader does not know of an eviction",
      without("txnlayer.oracle.OracleWindow", "decode", "hasRemaining", false)),
  ISSUED_DURING_EVICTION(
      "the oracle issues timestamps while it stores an eviction",
      no("txnlayer.oracle.TimestampOracle", "suspend")),
  EVICTED_WHILE_TRUSTING(
      "a new oracle evicts a gateway that still relies on the previous one",
      no("txnlayer.oracle.GatewaySilence", "listenFrom")),
  EVICTION_IGNORED(
      "an evicted gateway goes on under its lease",
      no("sqllocks.lease.CatalogLeaseRegistry", "evicted")),
  EVICTED_CATALOG_USED(
      "a gateway that has lost the oracle answers from its catalog",
      yes("txnlayer.oracle.OracleContact", "isTrusted")),
  PUSHED_PAST_EVICTION(
      "a range gives an evicted gateway's transaction a fresh timestamp",
      no("kvapi.Evictions", "forbid")),
  BEGUN_PAST_EVICTION(
      "a range begins a transaction for an evicted gateway",
      without("rangestore.replica.Replica", "begin", "concern", false)),
  SNAPSHOT_PAST_EVICTION(
      "a range draws a snapshot for an evicted gateway's transaction",
      without("rangestore.replica.SnapshotDraw", "execute", "forbid", false)),
  ADVISORY_LOCK_EVICTED(
      "an eviction frees a gateway's advisory locks",
      without("sqllocks.lock.Gateways$Sighting", "mayHold", "isAdvisory", false)),
  KEPT_HOLDERS_FORGOTTEN(
      "a node gives a lock's queue back without the holders in its memory",
      without("sqllocks.lock.LockQueue", "withoutKeeper", "addAll", false)),
  SHARED_KEEPER_GRANTS_ALL(
      "a node that keeps a shared lock grants it exclusively",
      yes("sqllocks.lock.Claim", "covers")),
  KEEPER_SWEPT(
      "a node takes the keeper of its own queue for a leftover",
      no("sqllocks.lock.KeptQueues", "isLive")),
  KEPT_LOCK_NOT_RECALLED(
      "a lock that another node keeps counts as held", no("sqllocks.lock.Recalls", "recall")),
  TRUSTED_RECORD_ABORTED(
      "a large transaction is aborted while its gateway relies on a heartbeat",
      yes("rangestore.lease.RecordLiveness", "isPastTrust")),

  // ---- sequences
  WINDOW_NOT_DURABLE(
      "a leaseholder serves a sequence from a window that it has not replicated",
      without("rangestore.lease.CounterWindows", "advance", "meta", false),
      yes("rangestore.lease.CounterWindows$Window", "endsAt")),
  DEPOSED_SERVES_WINDOW(
      "a leaseholder goes on serving a sequence after it has lost its lease",
      new Redirects("io.massifdb.rangestore.lease.LeaseStateKeeper", "current", "leaseTerm"),
      yes("rangestore.lease.LeaseStateKeeper", "holds")),
  SETVAL_LEAVES_WINDOW(
      "a sequence that was set goes on in its window",
      no("rangestore.lease.CounterWindows", "close"),
      yes("rangestore.lease.CounterWindows$Window", "endsAt")),

  // ---- batches
  BATCH_NOT_UNDONE(
      "the statements of a batch that has failed run again beside its rows",
      without("sqlengine.session.protocol.InsertBatch", "run", "rollbackTo", false)),
  BATCH_KEEPS_VALUES(
      "a batch that is undone keeps the values that it drew from a sequence",
      no("sqlengine.state.sequence.SequenceBlock", "returnTo")),

  // ---- backups
  BACKUP_WITHOUT_REVISIONS(
      "an incremental backup promises every moment and has only the newest versions",
      without("backup.export.PartVersions", "changesOf", "revisions", false)),

  // ---- tenant groups
  DROPPED_OUTSIDE_GROUP(
      "the removal of dropped data looks for a table's rows outside of its tenant group",
      new Redirects("io.massifdb.ddl.store.DroppedKeys", "prefixesBetween", "storageId")),
  REGROUPED_WITH_OLD_INDEXES(
      "a table keeps the ids of its indexes when it moves to another tenant group",
      new Redirects("io.massifdb.ddl.partition.Regrouping", "moved", "emptied")),
  COPY_KEEPS_GROUP(
      "a clone or a restored database lies in the tenant groups of its original",
      new Redirects(
          "io.massifdb.backup.restore.catalog.RestoredGroups", "assigned", "wantedNumber")),
  GROUPS_NOT_HELD(
      "the hold of a table's backup misses the tenant group that the table joins later",
      no("backup.export.BackupHolds", "mayJoinGroups")),

  // ---- row-level TTL
  EXPIRY_NOT_RECHECKED(
      "a TTL's job deletes a row that was extended after the job had found it",
      yes("sqlengine.statement.ttl.ExpiryScan", "hasExpired")),

  // ---- placement
  VOTERS_NEVER_EXCHANGED(
      "the allocator keeps voters although others would suit the zones better",
      no("cluster.allocator.VoterScore", "isBetterThan")),

  // ---- sessions
  FINISHED_PORTAL_RUN_AGAIN(
      "a statement that the server repeats is taken for finished",
      no("sqlengine.execution.portal.Portal", "rewind")),
  REPEAT_NOT_COMPARED(
      "a repeat goes on although its client has seen other results",
      without("pgwire.SentOutput$Channel", "matches", "equals", true)),
  REPEAT_DRAWS_ANEW(
      "a repeat draws other values than its client has seen",
      no("sqlengine.transaction.DrawnValues", "rewind")),
  REPEAT_KEEPS_WRITES(
      "a repeat that keeps its locks keeps its writes too",
      without("txnlayer.coordinator.StatementControl", "restartAll", "truncate", false)),
  REPEAT_LOCKS_TWICE(
      "a repeat takes a lock of the session for a second time",
      no("sqlengine.transaction.DrawnValues", "hasMadeCall"),
      no("sqlengine.transaction.DrawnValues", "requireCaughtUp")),
  REPEAT_WITHOUT_TOKEN(
      "the token of a repeated transaction says that it was aborted",
      no("sqlengine.state.RepeatedCommits", "standFor")),
  EARLIER_READS_NOT_REFRESHED(
      "a statement takes a new snapshot although earlier reads do not hold there",
      no("txnlayer.coordinator.ReadSet", "statementBegins")),

  // ---- changes
  CHANGES_NOT_SEALED(
      "a range lets writes beneath changes that it has answered",
      no("rangestore.replica.ChangeExecution", "seal")),
  CHANGES_PASS_INTENTS(
      "a reader of changes takes every transaction in its way for pushed",
      yes("rangestore.replica.IntentClearance", "isPassed")),
  CHANGE_LOG_WITHOUT_FLOOR(
      "the log of written keys answers for the time before it began",
      no("rangestore.changes.ChangeLog", "missesUpTo")),
  ORDER_NOT_RECORDED(
      "a transaction keeps no journal for a published table",
      no("sqlengine.transaction.journal.SessionJournal", "isPublished")),
  HOLDS_IGNORED(
      "garbage collection takes every hold for lost", yes("cluster.holds.Holds", "isLost")),
  HOLD_NOT_FENCED(
      "a collector acts on the holds that it read before a new one was granted",
      yes("rangestore.changes.HoldFence", "admits")),

  // ---- vector indexes
  VECTOR_SEARCH_NOT_VALIDATED(
      "a new vector does not conflict with the searches that missed it",
      without("execution.write.row.PendingEntries", "change", "touch", false)),
  OLD_VECTOR_STAYS(
      "a changed row keeps its entry in its old cell",
      without("execution.vectorindex.TreeUpdate", "file", "removeRow", false)),
  PENDING_VECTORS_UNSEEN(
      "a search reads only the tree",
      without("execution.vectorindex.TreeSearch", "bestRows", "add", false)),

  // ---- detours
  NO_DETOUR("nobody doubts a link that has failed", no("cluster.relay.LinkWatch", "doubt")),
  CALLS_STAY_ON_OLD_ROUTE(
      "calls on a failed link wait for their timeouts although the route has changed",
      without("cluster.relay.Link", "flee", "forEach", false)),
  OLD_DIRECT_MESSAGE_TAKEN(
      "a late direct message is delivered behind relayed ones",
      yes("cluster.relay.Arrivals", "takesDirect")),
  OLD_RELAYED_MESSAGE_TAKEN(
      "a late relayed message is delivered behind direct ones",
      yes("cluster.relay.Arrivals", "takesRelayed")),
  ORIGIN_NOT_CHECKED(
      "an envelope is opened although its origin was not admitted",
      yes("cluster.relay.Arrivals", "isAdmitted")),
  COMMAND_RELAYED("an envelope may hold any channel", yes("cluster.relay.Envelope", "fits")),

  // ---- subscriptions
  RESUMES_AT_SLOT(
      "a subscription resumes at its slot, not at the position that it stored with the rows",
      without("changefeed.subscription.worker.StreamFollower", "<init>", "lsn", false),
      without("changefeed.subscription.worker.StreamFollower", "isWanted", "lsn", false)),
  COPY_WITHOUT_POSITION(
      "a subscription applies the changes that its first copy already has",
      no("changefeed.subscription.source.Publisher$Snapshot", "lsn"));

  /// The workloads that find the most bugs at the least cost.
  private static final List<WorkloadKind> USUAL =
      List.of(APPEND, BANK, REGISTER, RANGES, BANK_INDEX, SETS);

  private final String meaning;

  /// Records of strings; several where one guard after the other has to go.
  @SuppressWarnings("ImmutableEnumChecker")
  private final List<Mutation> mutations;

  PlantedBug(String meaning, Mutation... mutations) {
    this.meaning = meaning;
    this.mutations = List.of(mutations);
  }

  private static Mutation yes(String owner, String method) {
    return new Answers("io.massifdb." + owner, method, true);
  }

  private static Mutation no(String owner, String method) {
    return new Answers("io.massifdb." + owner, method, false);
  }

  private static Mutation without(String owner, String method, String called, boolean yes) {
    return new LeavesOut("io.massifdb." + owner, method, called, yes);
  }

  /// The workload of the n-th seed: one that can meet the bug.
  public WorkloadKind workload(int n) {
    List<WorkloadKind> able =
        switch (this) {
          case EXPIRY_NOT_CHECKED, OLD_DEFINITION_USED -> List.of(DDL);
          case CHANGE_DOES_NOT_WAIT,
              BARRIER_IGNORED,
              RESERVATION_IGNORED,
              RESERVED_TWICE,
              DEFERRED_WITHOUT_BARRIER ->
              List.of(WorkloadKind.MIGRATIONS);
          case LOCK_GRANTED_TWICE, EVICTION_IGNORED, ADVISORY_LOCK_EVICTED ->
              List.of(WorkloadKind.MUTEX);
          case KEPT_HOLDERS_FORGOTTEN,
              SHARED_KEEPER_GRANTS_ALL,
              KEEPER_SWEPT,
              KEPT_LOCK_NOT_RECALLED ->
              List.of(WorkloadKind.MUTEX);
          case EVICTED_CATALOG_USED -> List.of(WorkloadKind.CATALOG);
          case COPY_NOT_REVOKED,
              POINT_WRITE_KEEPS_COPIES,
              COPY_BEHIND_BARRIER,
              COPY_OUTLIVES_LEASE,
              COPY_FROM_THE_FUTURE,
              COPY_HIDES_OWN_WRITES,
              WRITE_BELOW_COPY_READ,
              WRITE_BELOW_RETIRED_COPY,
              ANY_COPY_VOUCHES,
              COPY_NOT_PINNED ->
              List.of(WorkloadKind.LOCAL_READS);
          case ONLY_NEW_VERSION_JUDGED,
              ONLY_OLD_VERSION_JUDGED,
              UNDECIDED_INTENT_NOT_JUDGED,
              COMMITTED_INTENT_NOT_JUDGED,
              FILTERS_CONFUSED ->
              List.of(WorkloadKind.FILTERS);
          case SCANNED_ROWS_NOT_GUARDED -> List.of(WorkloadKind.QUEUE);
          case PREPARED_READS_UNLOCKED, PREPARED_READS_FORGOTTEN, PREPARED_LOCKS_NOT_STORED ->
              List.of(WorkloadKind.PREPARED);
          case PREPARED_CLAIMS_DROPPED -> List.of(WorkloadKind.PREPARED_MIX);
          case VECTOR_SEARCH_NOT_VALIDATED, OLD_VECTOR_STAYS, PENDING_VECTORS_UNSEEN ->
              List.of(WorkloadKind.VECTORS);
          case WINDOW_NOT_DURABLE,
              DEPOSED_SERVES_WINDOW,
              SETVAL_LEAVES_WINDOW,
              BATCH_NOT_UNDONE,
              BATCH_KEEPS_VALUES ->
              List.of(WorkloadKind.SEQUENCES);
          case BACKUP_WITHOUT_REVISIONS -> List.of(WorkloadKind.BACKUP);
          case EXPIRY_NOT_RECHECKED -> List.of(WorkloadKind.TTL);
          case COPY_KEEPS_GROUP -> List.of(WorkloadKind.CLONES);
          case REGROUPED_WITH_OLD_INDEXES -> List.of(WorkloadKind.PARTITIONS);
          case CHANGES_NOT_SEALED,
              CHANGES_PASS_INTENTS,
              CHANGE_LOG_WITHOUT_FLOOR,
              ORDER_NOT_RECORDED,
              HOLDS_IGNORED,
              HOLD_NOT_FENCED ->
              List.of(WorkloadKind.CHANGES);
          case RESUMES_AT_SLOT, COPY_WITHOUT_POSITION -> List.of(WorkloadKind.SUBSCRIPTIONS);
          case NO_DETOUR, CALLS_STAY_ON_OLD_ROUTE -> List.of(WorkloadKind.STALLS);
          case VOTERS_NEVER_EXCHANGED -> List.of(WorkloadKind.PLACEMENT);
          case PARENT_NOT_LOOKED_FOR -> List.of(WorkloadKind.REFERENCES);
          case PLAN_OF_OLD_TABLE -> List.of(DDL, DDL_COLUMNS, TRUNCATE);
          case SCAN_IGNORES_INTENTS -> List.of(RANGES, BANK_INDEX, SETS);
          case OLD_INDEX_ENTRIES_STAY -> List.of(SETS, DDL);
          case UNIQUE_NOT_CHECKED -> List.of(BANK_INDEX, REGISTER, SETS);
          case READS_OF_COLLECTED_VERSIONS -> List.of(BANK, BANK_TABLES, BANK_INDEX);
          case NO_LOW_WATER_MARK, REFRESH_SEES_NO_INTENTS, STAGED_WITHOUT_BARRIER ->
              List.of(REGISTER, APPEND, RANGES);
          case FOREIGN_INTENT_TAKEN_OVER -> List.of(BANK_TABLES, REGISTER, APPEND);
          case LEASE_FOREVER, LEASE_KEPT, ORACLE_WITHOUT_LEASE_CHECK ->
              List.of(MONOTONIC, SEQUENTIAL, REGISTER, BANK);
          case SAVEPOINT_NOT_TRUNCATED, OWN_WRITES_INVISIBLE, FLUSHED_WRITES_KEPT ->
              List.of(APPEND, RANGES);
          case FINISHED_PORTAL_RUN_AGAIN -> List.of(SEQUENTIAL, DDL, MONOTONIC);
          case REPEAT_NOT_COMPARED,
              REPEAT_DRAWS_ANEW,
              REPEAT_KEEPS_WRITES,
              REPEAT_LOCKS_TWICE,
              REPEAT_WITHOUT_TOKEN,
              EARLIER_READS_NOT_REFRESHED ->
              List.of(WorkloadKind.REPEATS);
          case LOOKUP_MISSES_RUNS,
              SCAN_MISSES_RUNS,
              SHADOWED_INTENT_READ,
              WRITE_BENEATH_SHADOW,
              SHADOWED_INTENT_RESOLVED,
              SHADOW_RESOLVED_FIRST,
              RUNS_OVERLAP,
              RUN_NOT_LATCHED,
              RUN_NOT_CUT,
              RUNS_FORGOTTEN,
              RUN_NOT_TRIMMED,
              RESENT_RUN_REPEATED,
              PUSH_OF_RUN_UNTOLD,
              REFUSAL_IN_RUN_UNTOLD,
              WAITERS_OF_RUN_STAY,
              RUN_IN_QUIET_SPAN,
              RUNS_NOT_COUNTED,
              ERASURE_SPARES_NONE,
              ERASURE_TAKES_NEW_ROWS,
              CHANGED_ROW_ERASED,
              ERASURE_BENEATH_READ,
              ERASURE_NOT_CUT,
              ERASURE_UNSEEN,
              ERASED_ROWS_CACHED,
              ERASURES_OVERLAP,
              ERASED_VALUE_MOVED_ALONE,
              ERASURE_COLLECTED_EARLY,
              ERASED_ENTRIES_STAY,
              HELD_ENTRIES_LOST,
              SCAN_OVERTAKES_FLUSH,
              RESOLUTION_ENDS_EARLY,
              DERIVED_FROM_OLD_STATE,
              TOMBSTONES_END_A_READ,
              DEAD_SPAN_STAYS,
              CHANGE_NOT_LOGGED ->
              List.of(WorkloadKind.BULK);
          default -> USUAL;
        };
    return able.get(n % able.size());
  }

  /// Returns the faults and limits that every seed for this bug must have.
  public Focus focus() {
    return switch (this) {
      case LEASE_FOREVER, ORACLE_WITHOUT_LEASE_CHECK ->
          Focus.on(Fault.OUT_OF_CONSENSUS, Fault.ORACLE_PAUSE);
      case LEASE_KEPT, NO_LOW_WATER_MARK, COMMAND_OF_OLD_TERM, LOCKS_NOT_CLEARED ->
          Focus.on(Fault.TRANSFER, Fault.OUT_OF_CONSENSUS).withSlowClients();
      case SCANNED_ROWS_NOT_GUARDED ->
          Focus.on(Fault.CRASH, Fault.OUT_OF_CONSENSUS).withSlowClients();
      case WINDOW_NOT_DURABLE -> Focus.on(Fault.CRASH, Fault.TRANSFER);
      case DEPOSED_SERVES_WINDOW -> Focus.on(Fault.TRANSFER, Fault.OUT_OF_CONSENSUS);
      case TERM_KEPT -> Focus.on(Fault.TRANSFER, Fault.SLOW_LINK, Fault.BRIDGE);
      case VOTE_WITHIN_PROMISE -> Focus.on(Fault.CRASH, Fault.OUT_OF_CONSENSUS, Fault.BRIDGE);
      case NO_CHECK_QUORUM -> Focus.on(Fault.DEAF, Fault.OUT_OF_CONSENSUS);
      case NO_LEASE_CHECK_AFTER_READ -> Focus.on(Fault.PAUSE, Fault.OUT_OF_CONSENSUS);
      case NEW_VOTERS_ALONE, LEASE_OF_NEW_VOTERS ->
          Focus.on(Fault.MOVE, Fault.OUT_OF_CONSENSUS, Fault.BRIDGE);
      case MERGE_NOT_CONFIRMED -> Focus.on(Fault.SPLIT, Fault.MERGE, Fault.SLOW_DISK);
      case SNAPSHOT_OVER_OLD_STATE ->
          Focus.on(Fault.CRASH, Fault.ISOLATION, Fault.MOVE)
              .with(TinyLimit.LOGS, TinyLimit.VERSIONS);
      case SNAPSHOT_BEFORE_CLEAN_UP, SNAPSHOT_BEFORE_SPLIT -> Focus.RETURNS;
      case UNDECIDED_INTENT_NOT_JUDGED, COMMITTED_INTENT_NOT_JUDGED ->
          Focus.on(Fault.SPLIT, Fault.SLOW_LINK);
      case RUN_NOT_CUT -> Focus.on(Fault.SPLIT, Fault.MERGE);
      case ERASURE_NOT_CUT -> Focus.on(Fault.SPLIT, Fault.MOVE);
      case RUNS_FORGOTTEN -> Focus.on(Fault.CRASH, Fault.SPLIT, Fault.MERGE);
      case COMBINER_PREFETCHES, COMBINED_SHARES_OVERLAP, COMBINED_EVICTION_LOST ->
          Focus.NONE.with(TinyLimit.ORACLE_CALLS);
      case READS_OF_COLLECTED_VERSIONS, ERASURE_COLLECTED_EARLY, ERASED_VALUE_MOVED_ALONE ->
          Focus.NONE.with(TinyLimit.VERSIONS);
      case EXPIRY_NOT_CHECKED -> Focus.NONE.with(TinyLimit.CATALOG_LEASE).withSlowClients();
      case COPY_OUTLIVES_LEASE ->
          Focus.on(Fault.PAUSE, Fault.ISOLATION).with(TinyLimit.CATALOG_LEASE);
      case EVICTION_IGNORED, EVICTED_CATALOG_USED, ADVISORY_LOCK_EVICTED ->
          Focus.on(Fault.PAUSE, Fault.ISOLATION).with(TinyLimit.CATALOG_LEASE).withSlowClients();
      case CHANGE_DOES_NOT_WAIT, OLD_DEFINITION_USED -> Focus.NONE.withSlowClients();
      case STAGED_WITHOUT_BARRIER, EVERYBODY_SILENT, NOBODY_SILENT ->
          Focus.on(Fault.COMMIT_PAUSE, Fault.COMMIT_CRASH, Fault.SPLIT)
              .with(TinyLimit.RECORD_TIMEOUT);
      case FOREIGN_INTENT_TAKEN_OVER, REFRESH_SEES_NO_INTENTS ->
          Focus.on(Fault.SPLIT, Fault.SLOW_LINK).with(TinyLimit.TRANSACTIONS).withSlowClients();
      default -> Focus.NONE;
    };
  }

  /// A test that plays the one situation and fails with the bug, below `io.massifdb`; null for a
  /// bug that seeds find soon.
  public @Nullable String test() {
    String rules = "rangestore.replica.LeaseholderRulesTest#";
    String scenarios = "rangestore.replica.ProtocolScenariosTest#";
    String filtered = "rangestore.replica.FilteredRefreshTest#";
    String announced = "rangestore.replica.AnnouncedCommitTest#";
    String delegated = "txnlayer.coordinator.DelegatedCommitTest#";
    String leaseStates = "rangestore.loop.LeaseStateTest#";
    String loops = "rangestore.loop.RaftLoopTest#";
    String runs = "rangestore.replica.RunHazardTest#";
    String erasures = "rangestore.replica.ErasureTest#";
    String blocks = "rangestore.mvcc.RowCacheTest#";
    String evictions = "txnlayer.oracle.EvictionTest#";
    String evicted = "rangestore.replica.EvictedGatewayTest#";
    String silent = "simulation.SilentGatewayTest#";
    String local = "simulation.LocalReadsTest#";
    String windows = "rangestore.replica.CounterWindowsTest#";

    return switch (this) {
      case SCANNED_ROWS_NOT_GUARDED ->
          "txnlayer.coordinator.IsolationScenariosTest#f31RowsThatAScanLockedBehindAProgramAreValidated";
      case PARENT_NOT_LOOKED_FOR ->
          "txnlayer.coordinator.WriteThroughTest#aForeignKeyToARowThatHasGoneFailsWhenTheCommitMoves";
      case NO_RECEIPT -> announced + "aRecoveryCommitsAfterTheVersionsWereCollected";
      case ANNOUNCED_INTENT_OVERWRITTEN -> announced + "aWriterResolvesTheIntentInItsOwnCommand";
      case RIDER_OF_LOST_COMMAND -> announced + "cleanupAttachedToALostCommandRunsByItself";
      case DELEGATE_IGNORES_PUSH -> delegated + "aPushedCommitIsLeftToTheGateway";
      case DELEGATE_IGNORES_REFUSAL -> delegated + "aRefusedWriteFailsTheCommitWithItsOwnError";
      case ABORT_BEHIND_DELEGATE ->
          delegated + "f41ALateDelegateCannotCompleteACommitThatWasRefused";
      case DEADLOCK_NOT_SEEN ->
          "txnlayer.deadlock.DeadlockDetectorTest#theYoungestOfACycleIsTheVictim";
      case ONLY_NEW_VERSION_JUDGED -> filtered + "aRowThatLeavesIsAConflict";
      case ONLY_OLD_VERSION_JUDGED -> filtered + "aRowThatEntersIsAConflict";
      case UNDECIDED_INTENT_NOT_JUDGED -> filtered + "anUndecidedIntentIsAwaitedOnlyIfItMatters";
      case NO_REFRESH ->
          "txnlayer.coordinator.CommitScenariosTest"
              + "#f5APushedParallelCommitRefreshesThenCommitsAtTheLargest";
      case REFRESH_SEES_NOTHING ->
          rules + "r5RefreshFailsOnAForeignVersionAndRaisesTheCacheOtherwise";
      case NO_DETOUR, CALLS_STAY_ON_OLD_ROUTE ->
          "simulation.RelayTest#aCallOnTheCutLinkFailsAsPossiblySent";
      case OLD_DIRECT_MESSAGE_TAKEN, OLD_RELAYED_MESSAGE_TAKEN ->
          "simulation.RelayTest#aLaneKeepsItsOrderWhenTheRouteChanges";
      case ORIGIN_NOT_CHECKED -> "simulation.RelayTest#anEnvelopeNeedsAnAdmittedOrigin";
      case COMMAND_RELAYED -> "simulation.RelayTest#commandsOfAdministratorsAreNotRelayed";
      case VOTE_FOR_SHORTER_LOG -> "raft.PaperTest#noVoteForAShorterOrOlderLog";
      case FORGOTTEN_VOTE -> "raft.PaperTest#oneVotePerTermEvenAfterRestart";
      case NO_CHECK_QUORUM -> "raft.ChecklistTest#item4ALeaderWithoutQuorumStepsDown";
      case NEW_VOTERS_ALONE -> "raft.ThesisTest#aJointConfigurationNeedsBothMajorities";
      case LEASE_FOREVER -> leaseStates + "aPromiseOutlivesTheTermItWasMadeIn";
      case VOTE_WITHIN_PROMISE -> leaseStates + "aPromiseOutlivesARestart";
      case LEASE_KEPT -> loops + "leadershipIsHandedOver";
      case TERM_KEPT -> loops + "aFailedHandOverEndsTheTerm";
      case SNAPSHOT_OVER_OLD_STATE -> loops + "aNewReplicaIsAddedByASnapshotAndOneRemoved";
      case SNAPSHOT_BEFORE_CLEAN_UP ->
          "rangestore.loop.ReturningReplicaTest#theOldReplicasCleanUpDoesNotDeleteTheNewOnesData";
      case SNAPSHOT_BEFORE_SPLIT ->
          "rangestore.LaggingStoreTest#aLateSplitDoesNotOverwriteASnapshotOfItsRightSide";
      case LEASE_OF_NEW_VOTERS ->
          "rangestore.replication.LeaseTrackerTest#aJointConfigurationNeedsBothSides";
      case COMMIT_BENEATH_READERS -> rules + "r3ReaderPushesAPendingTransactionAndReadsBeneath";
      case NO_LEASE_CHECK_AFTER_READ -> rules + "r7WhoHasWaitedLooksAtTheLeaseAgain";
      case NO_LOW_WATER_MARK -> rules + "r7ANewLeaseAllocatesItsLowWaterMark";
      case WRITE_BELOW_NEWER_VERSION ->
          rules + "r4WriteOfARowReadIsRefusedWhenAForeignVersionIsNewer";
      case COMMAND_OF_OLD_TERM -> rules + "r8ACommandAppliesOnceAndOnlyInItsTermAndEpoch";
      case EXPIRY_NOT_CHECKED -> rules + "r5CommitAtOrAboveTheExpiryIsRefused";
      case EVERYBODY_SILENT -> rules + "r10HeartbeatsKeepARecordAlive";
      case READS_ELSEWHERE_NOT_REFRESHED ->
          scenarios + "f7APushedOnePhaseCommitWithReadsElsewhereIsNotCommitted";
      case ENDED_TRANSACTION_COMMITS ->
          scenarios + "f8AnAbortedTransactionCannotBeStagedByADelayedMessage";
      case INTENTS_FORGOTTEN_AT_RESTART -> scenarios + "recordsAndIntentsMoveWithTheirKeysOnASplit";
      case NOBODY_SILENT ->
          scenarios + "f10AnAbsentRecordIsAliveUntilTheTimeoutSinceTheFirstInquiry";
      case STAGED_WITHOUT_BARRIER -> scenarios + "f2AMissingIntentCannotArriveBelowTheBarrier";
      case READS_OF_COLLECTED_VERSIONS ->
          scenarios + "f25ReadsRefreshesAndWritesBelowTheThresholdFail";
      case FOREIGN_INTENT_TAKEN_OVER -> scenarios + "aWriteDoesNotTakeAForeignIntentForItsOwn";
      case REFRESH_SEES_NO_INTENTS ->
          scenarios + "f26RefreshFailsOnALiveIntentBelowItsOldTimestampToo";
      case ROWS_LOST_AT_GUESSED_ENDS ->
          "rangestore.mvcc.GuessedEndTest#theRowThatItExtendsIsInTheSpanBefore";
      case SHADOWED_INTENT_READ -> runs + "aScanSeesTheShadow";
      case WRITE_BENEATH_SHADOW -> runs + "aWriteOfTheWholeRunReplacesTheShadowToo";
      case SHADOWED_INTENT_RESOLVED -> runs + "theResolutionOfARunLeavesItsShadowedKeyAlone";
      case SHADOW_RESOLVED_FIRST -> runs + "aShadowIsNotResolvedBeforeItsRun";
      case RUNS_OVERLAP -> runs + "aNewRunDoesNotReachOverAnother";
      case RUN_NOT_LATCHED -> runs + "theResolutionOfOneKeyWaitsForAReaderOfAnyKeyOfItsRun";
      case RUN_IN_QUIET_SPAN -> runs + "aReaderOfChangesNoticesARunThatEntersAQuietSpan";
      case LOOKUP_MISSES_RUNS,
          SCAN_MISSES_RUNS,
          RUN_NOT_CUT,
          RUNS_FORGOTTEN,
          RUN_NOT_TRIMMED,
          PUSH_OF_RUN_UNTOLD,
          REFUSAL_IN_RUN_UNTOLD ->
          "rangestore.replica.RunModelTest#runsBehaveLikeSingleIntents";
      case ERASURE_SPARES_NONE, ERASURE_UNSEEN -> erasures + "oneEntryStandsForTheDeletions";
      case ERASURE_TAKES_NEW_ROWS -> erasures + "aRowThatArrivesAmongTheErasedStays";
      case CHANGED_ROW_ERASED -> erasures + "rowsThatOthersHaveTouchedAreLeft";
      case ERASURE_BENEATH_READ -> erasures + "itGoesAboveALaterRead";
      case ERASURE_NOT_CUT -> erasures + "aSplitCutsIt";
      case ERASED_ROWS_CACHED -> erasures + "cachedRowsGo";
      case ERASURES_OVERLAP -> erasures + "aSecondErasureOverTheFirstKeepsBothMoments";
      case ERASED_VALUE_MOVED_ALONE -> erasures + "aMoveTakesTheDeletionAlongWithItsValue";
      case ERASURE_COLLECTED_EARLY -> erasures + "anErasureOutlastsACollectionBelowItsCommit";
      case RESENT_RUN_REPEATED ->
          "rangestore.replica.IntentRunTest#aResentRunFindsItselfOrItsVersions";
      case WAITERS_OF_RUN_STAY ->
          "rangestore.replica.IntentRunTest#theEndOfARunWakesThoseWhoWaitForIt";
      case HELD_WRITES_UNSEEN ->
          "txnlayer.coordinator.ScanBesideFlushTest#heldWritesComeBeforeASavepointAndGoWithAnEarlierOne";
      case SCAN_OVERTAKES_FLUSH -> "txnlayer.coordinator.ScanBesideFlushTest#theNextStatementWaits";
      case RESOLUTION_ENDS_EARLY ->
          "rangestore.replica.ResolutionPageTest#rowsBehindThePageCanBeReadWhileItIsReplicated";
      case MOVE_NOT_DURABLE ->
          "rangestore.replica.HistoryMoveTest#anIngestedFileDoesNotOutliveTheMovesBeforeIt";
      case CACHED_ROWS_STAY -> blocks + "aScanAfterScatteredWritesOpensNoIterator";
      case WRITE_DURING_FILLING_LOST -> blocks + "whatIsWrittenWhileABlockIsReadGoesIntoItsDelta";
      case NEWER_VERSIONS_NOT_CACHED, DELTA_FROM_THE_FUTURE ->
          blocks + "aLongQueryCachesWhatItReadsBeneathNewerVersions";
      case FOLD_IGNORES_READERS -> blocks + "foldsSpareARunningQuery";
      case REMOVED_ROW_STAYS -> blocks + "liveRowsThatAreRemovedOneByOneLeaveTheCache";
      case DELTAS_NOT_CHARGED ->
          "rangestore.mvcc.BlockMemoryTest#theChargedMemoryIsWhatTheHeapHolds";
      case CACHED_ROWS_FOR_OLD_READERS, FOLD_LOSES_NEWER_ENTRIES, BLOCKS_OUTLIVE_THEIR_SPAN ->
          "rangestore.mvcc.RowCacheModelTest#scansThroughTheCacheFindWhatTheEngineHas";
      case RECORD_FORGOTTEN -> scenarios + "f8AnAbortedTransactionCannotBeStagedByADelayedMessage";
      case WINDOW_NOT_DURABLE -> windows + "theNextLeaseBeginsBeyondAllThatWasGiven";
      case DEPOSED_SERVES_WINDOW -> windows + "aDeposedLeaseholderServesNothing";
      case SETVAL_LEAVES_WINDOW -> windows + "settingTheCounterEndsItsWindow";
      case BATCH_NOT_UNDONE, BATCH_KEEPS_VALUES ->
          "simulation.PipelineRoundsTest#aBatchThatFailsIsUndoneWithItsValues";
      case LOCKS_NOT_CLEARED ->
          "rangestore.replica.LockHandOverTest#aLeaseThatIsLostTakesItsLocksAlong";
      case ORACLE_WITHOUT_LEASE_CHECK ->
          "txnlayer.oracle.OracleTest#anOracleThatLostItsLeaseAllocatesNothing";
      case COMBINER_PREFETCHES, COMBINED_SHARES_OVERLAP ->
          "txnlayer.oracle.CombinedDrawsTest#aBusyOracleGetsFewCallsUntilTheLoadEnds";
      case COMBINED_EVICTION_LOST ->
          "txnlayer.oracle.CombinedDrawsTest#anEvictionComesWithTheCombinersTimestamps";
      case DROPPED_OUTSIDE_GROUP, REGROUPED_WITH_OLD_INDEXES ->
          "simulation.GroupHistoryTest#onlyThePresentRowsOfGroupsOutliveTheHistory";
      case COPY_KEEPS_GROUP -> "simulation.GroupHistoryTest#aCloneSharesNoGroupWithItsOriginal";
      case GROUPS_NOT_HELD ->
          "simulation.GroupHistoryTest#aBackupHoldsTheHistoryOfATableThatJoinsAGroupLater";
      case HOLD_NOT_FENCED ->
          "rangestore.replica.HistoryGuardTest#aCollectorWhoReadTheHoldsEarlierIsTurnedAway";
      case CHANGE_DOES_NOT_WAIT, BARRIER_IGNORED, LOCK_GRANTED_TWICE ->
          "simulation.TableLocksTest#modesConflictAsInPostgresql";
      case RESERVATION_IGNORED, RESERVED_TWICE, DEFERRED_WITHOUT_BARRIER ->
          "simulation.ReservedLocksTest#modesConflictAsOnOtherTables";
      case COPY_NOT_REVOKED, POINT_WRITE_KEEPS_COPIES -> local + "aPointWriteIsSeenAtOnce";
      case COPY_BEHIND_BARRIER, COPY_NOT_PINNED ->
          local + "aWriterWaitsForACommitThatReliesOnAMirror";
      case COPY_OUTLIVES_LEASE -> local + "aMirrorEndsWithTheLeaseOfItsNode";
      case COPY_FROM_THE_FUTURE -> local + "anOldSnapshotDoesNotSeeANewMirror";
      case COPY_HIDES_OWN_WRITES -> local + "aWriterSeesItsOwnWrites";
      case WRITE_BELOW_COPY_READ -> local + "aWriterCommitsAboveTheReadsOfMirrors";
      case WRITE_BELOW_RETIRED_COPY -> local + "aWriterAfterTheResetCommitsAboveTheReadsOfMirrors";
      case PREPARED_READS_UNLOCKED, PREPARED_READS_FORGOTTEN ->
          "simulation.PreparedTransactionsTest#aWriterThatWaitedForItsReadCommitsAfterIt";
      case PREPARED_LOCKS_NOT_STORED, PREPARED_CLAIMS_DROPPED ->
          "simulation.PreparedTransactionsTest#writesAndLocksOutlastMovesAndTheRestartOfAllNodes";
      case REPEAT_DRAWS_ANEW, REPEAT_KEEPS_WRITES ->
          "simulation.RepeatedTransactionsTest#aRepeatWithinAStatementWritesOnceWhatItsClientHasSeen";
      case EARLIER_READS_NOT_REFRESHED ->
          "simulation.RepeatedTransactionsTest#aStatementGetsNoNewSnapshotIfAnEarlierReadHasChanged";
      case ANY_COPY_VOUCHES -> local + "aReadOfARevokedMirrorIsValidatedAtTheRange";
      case EVICTION_NOT_STORED ->
          evictions + "theNextLeaderTellsTheGatewayAndForgetsOnceTheLeaseHasExpired";
      case ISSUED_DURING_EVICTION -> evictions + "everyTimestampFromTheEvictionOnComesWithIt";
      case EVICTED_WHILE_TRUSTING -> evictions + "aNewLeaderWaitsUntilNobodyReliesOnItsPredecessor";
      case EVICTION_IGNORED -> silent + "anEvictedNodeNeitherReadsNorCommitsAndRejoinsEachTime";
      case EVICTED_CATALOG_USED -> silent + "anEvictedNodeDoesNotAnswerFromItsOldCatalog";
      case ADVISORY_LOCK_EVICTED -> silent + "advisoryLocksOutlastAnEviction";
      case KEPT_HOLDERS_FORGOTTEN, SHARED_KEEPER_GRANTS_ALL, KEPT_LOCK_NOT_RECALLED ->
          "simulation.KeptLocksTest#otherNodesSeeWhatIsHeldAndWhatIsFree";
      case KEEPER_SWEPT -> "simulation.KeptLocksTest#aLockThatStaysInUseCostsNoCommands";
      case PUSHED_PAST_EVICTION -> evicted + "noFormOfCommitIsPushedPastTheEviction";
      case BEGUN_PAST_EVICTION ->
          evicted + "theGatewayDrawsItsOwnBeginsUntilItsOldLeaseWouldHaveExpired";
      case SNAPSHOT_PAST_EVICTION -> evicted + "aRangeDrawsNoSnapshotForAnIdFromBeforeTheEviction";
      case SPARE_ID_AS_SNAPSHOT ->
          "simulation.RegionsTest#distantClientsSeeWhatWasAcknowledgedAndWaitNoLongerThanTheyMust";
      case TRUSTED_RECORD_ABORTED ->
          evicted + "anUnreachableGatewayKeepsItsIntentsWhileItMayRelyOnAHeartbeat";
      case OLD_DEFINITION_USED ->
          "simulation.TableLocksTest#aStatementThatWaitedObeysTheNewDefinition";
      default -> null;
    };
  }

  public String meaning() {
    return meaning;
  }

  List<Mutation> mutations() {
    return mutations;
  }
}
