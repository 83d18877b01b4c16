package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.Waits;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.kvapi.admission.WaitEvent;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.PartOfRow;
import io.massifdb.txnlayer.RequestCost;
import io.massifdb.txnlayer.TransactionCancelledException;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionRetryException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.TransactionWatcher;
import io.massifdb.txnlayer.footprint.LockedRows;
import io.massifdb.txnlayer.footprint.ParentKeyOverflow;
import io.massifdb.txnlayer.footprint.PartialReads;
import io.massifdb.txnlayer.footprint.ReadSpans;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import io.massifdb.txnlayer.routing.Cancellation;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import io.massifdb.txnlayer.routing.RoutingUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The mutable state of one transaction, shared by the classes that implement it. Confined to the
/// transaction's thread.
final class TransactionState {
  private static final int LOCKED_MAX = 10_000;

  /// Beyond this many parents, foreign key checks take no locks and rely on validation alone.
  private static final int KEY_SHARES_MAX = 1_000;

  /// How many guards, and how many checked rows, are tracked individually.
  static final int EXACT_ROWS_MAX = 100_000;

  final Gateway gateway;

  /// The gateway that knows whether the transaction is alive.
  private NodeId home;

  final IsolationLevel isolation;
  final boolean readOnly;
  final WriteBuffer buffer = new WriteBuffer();
  final WriteThrough writeThrough = new WriteThrough(this);
  final ReadSpans reads;
  final Guards guards = new Guards(this);
  final RepeatableChecks checks;
  final ParentKeyOverflow manyParents;
  final HeldLocks held = new HeldLocks(this);
  final VacatedKeys left = new VacatedKeys(this);

  /// See [Transaction#locksExplicitly].
  boolean locksExplicitly;

  /// A counter that numbers locks and guards in the order in which they are taken.
  private long step;

  long statementStep;

  /// The last step at which a statement began or a savepoint was set.
  long lastUndoStep;

  /// Locks and guards up to this step are never released early, because a cursor may still return
  /// their rows.
  long lastingStep;

  /// Whether the running statement can be run again.
  BooleanSupplier mayRestart = () -> false;

  /// The keys of [#present], by step.
  private final TreeMap<Long, Key> presentSince = new TreeMap<>();

  /// The rows that must still exist at the commit, each with the last timestamp at which it was
  /// seen.
  final TreeMap<Key, Timestamp> present = new TreeMap<>();

  /// The keys of [#present] whose loss is no conflict, each with the error that it is instead.
  final Map<Key, Supplier<? extends RuntimeException>> violations = new TreeMap<>();

  final Cancellation cancellation = new Cancellation();

  /// The spans in which the transaction may hold in-memory locks, by start key.
  final TreeMap<Key, KeySpan> locked = new TreeMap<>();

  /// The keys of [#locked] that hold only KEY_SHARED, which does not suggest a coming write.
  final Set<Key> onlyKeyShared = new HashSet<>();

  final PartialReads partialReads = new PartialReads();
  final LockedRows lockedRows = new LockedRows();
  final FoundRows found = new FoundRows(this);
  final ReadAhead ahead = new ReadAhead(this);
  final RangeDraws draws = new RangeDraws(this);

  private @Nullable TransactionId id;
  private @Nullable Timestamp snapshot;

  /// Whether the snapshot belongs to a statement that was undone or, at READ COMMITTED, has ended.
  private boolean snapshotStale;

  /// Overrides the snapshot while a [StatementView] reads, after an [EnclosingStatement] resumes,
  /// or once a statement's present timestamp has passed its snapshot.
  @Nullable Timestamp keptSnapshot;

  /// Whether reads ignore [#keptSnapshot]; see [Transaction#atPresent].
  boolean readsPresent;

  /// How often the read timestamp has advanced within a statement.
  long moves;

  /// Overrides all snapshots while [#readingAt] runs.
  private @Nullable Timestamp fixedSnapshot;

  /// Reference counts of the buffer positions of open [StatementView]s. They survive a rollback to
  /// a savepoint.
  private final TreeMap<Integer, Integer> pins = new TreeMap<>();

  /// Nothing may be read or committed at or above this timestamp.
  Supplier<Timestamp> limit = () -> Timestamp.MAX;

  /// Volatile because a background flush reads it.
  volatile Duration lockTimeout = Duration.ZERO;

  /// The buffer position at which the running statement began.
  int statementStart;

  /// Reference counts of the buffer positions that savepoints may return to and that cursors read
  /// from.
  private final TreeMap<Integer, Integer> marks = new TreeMap<>();

  /// See [Transaction#beginPatiently].
  boolean isPatient;

  /// Whether any statement has read anything.
  boolean hasRead;

  /// Whether all nodes know [Request.WriteRun].
  boolean sendsRuns;

  /// Whether all nodes know [Request.Upkeep.DelegatedCommit].
  boolean delegatesCommit;

  /// Whether the commit also validates reads that are not guards.
  boolean validatesPlainReads;

  /// How many keys were locked KEY_SHARED without an earlier lock of this transaction.
  private int keyShares;

  boolean statementHasRead;

  /// Whether the snapshot was exported. It must then stay, so that importers see the same data.
  boolean exported;

  /// Whether nothing was read or written before the running statement.
  boolean inFirstStatement;

  /// Receives the cost of each request; may be null.
  @Nullable Consumer<RequestCost> observer;

  TransactionWatcher watcher = TransactionWatcher.NOBODY;

  TransactionState(Gateway gateway, IsolationLevel isolation, boolean readOnly) {
    this.gateway = gateway;
    this.home = gateway.self();
    this.isolation = isolation;
    this.readOnly = readOnly;
    this.validatesPlainReads = isolation == IsolationLevel.SERIALIZABLE;
    this.reads = new ReadSpans(gateway.limits().readSpansMax());
    this.checks = new RepeatableChecks(this);
    this.manyParents = new ParentKeyOverflow(gateway.limits().readSpansMax());
  }

  /// Creates a read-only transaction with a fresh id at a fixed past snapshot (AS OF SYSTEM TIME,
  /// or imported).
  TransactionState(Gateway gateway, TransactionId id, Timestamp snapshot) {
    this(gateway, IsolationLevel.SERIALIZABLE, true);
    this.id = id;
    this.snapshot = snapshot;
    gateway.registry().register(id, snapshot);
  }

  /// Creates a state that reads on behalf of a transaction which is registered at its own gateway.
  TransactionState(Gateway gateway, TransactionHeader lent) {
    this(gateway, IsolationLevel.SERIALIZABLE, true);
    this.id = lent.id();
    this.snapshot = lent.readTimestamp();
    this.home = lent.gateway();
  }

  RangeLocation locate(Key key) {
    try {
      return gateway.sender().locate(key, deadline(), cancellation);
    } catch (RoutingUnavailableException e) {
      failIfCancelled();
      throw new TransactionUnavailableException(
          "the range of a key cannot be found: " + e.getMessage());
    }
  }

  @Nullable TransactionId idIfBegun() {
    return id;
  }

  TransactionId id() {
    if (id == null) {
      Timestamp begin = withinLimit(allocateTimestamp());
      id = new TransactionId(begin);
      snapshot = begin;
      snapshotStale = false;
      gateway.registry().register(id, begin);
      watcher.begun(id);
    }
    return id;
  }

  /// Adopts the begin timestamp that the leaseholder of the first read allocated after receiving
  /// that read (R6).
  void begin(Timestamp allocated) {
    if (id != null) {
      throw new AssertionError("a second begin");
    }
    id = new TransactionId(allocated);
    moveSnapshot(allocated);
    gateway.registry().register(id, allocated);
    watcher.begun(id);
  }

  /// Adopts an id that is older than the transaction, and so cannot be its snapshot (R6).
  void beginWithoutSnapshot(TransactionId spare) {
    var _ = withinLimit(spare.begin());
    id = spare;
    gateway.registry().register(spare, spare.begin());
    watcher.begun(spare);
  }

  /// Returns whether [#snapshot] would allocate a timestamp for the running statement.
  boolean needsSnapshot() {
    return (snapshot == null || snapshotStale) && !hasSnapshotOverride();
  }

  /// Adopts the snapshot that a leaseholder has allocated in place of [#snapshot].
  void adoptSnapshot(Timestamp allocated) {
    snapshot = withinLimit(allocated);
    snapshotStale = false;
  }

  /// Returns the read timestamp, and allocates one if necessary.
  Timestamp snapshot() {
    id();
    if (fixedSnapshot != null) {
      return fixedSnapshot;
    }
    if (keptSnapshot != null && !readsPresent) {
      return keptSnapshot;
    }
    if (snapshot == null || snapshotStale) {
      snapshot = withinLimit(allocateTimestamp());
      snapshotStale = false;
    }
    return snapshot;
  }

  boolean hasFixedSnapshot() {
    return fixedSnapshot != null;
  }

  boolean hasSnapshotOverride() {
    return fixedSnapshot != null || keptSnapshot != null;
  }

  private Timestamp withinLimit(Timestamp allocated) {
    if (!allocated.isBefore(limit.get())) {
      throw new TransactionRetryException(
          "a lease that the transaction relies on has ended", TransactionException.Origin.LEASE);
    }
    return allocated;
  }

  /// Sets the read timestamp. The caller must have validated the earlier reads there.
  void moveSnapshot(Timestamp to) {
    moves++;
    snapshot = withinLimit(to);
    snapshotStale = false;
  }

  /// At READ COMMITTED, advances the present timestamp while the statement keeps its snapshot.
  void advancePresent() {
    advancePresent(null);
  }

  /// @param drawn a timestamp that a range has just drawn for this, or null to allocate one
  void advancePresent(@Nullable Timestamp drawn) {
    if (keptSnapshot == null) {
      keptSnapshot = snapshot();
    }
    moveSnapshot(drawn != null ? drawn : allocateTimestamp());
  }

  <T extends @Nullable Object> T atPresent(Supplier<T> work) {
    boolean before = readsPresent;
    readsPresent = isolation == IsolationLevel.READ_COMMITTED;
    try {
      return work.get();
    } finally {
      readsPresent = before;
    }
  }

  /// Runs reads, or whole statements, at the timestamp without changing the transaction's own.
  void readingAt(Timestamp at, Runnable work) {
    boolean stale = snapshotStale;
    fixedSnapshot = at;
    try {
      work.run();
    } finally {
      fixedSnapshot = null;
      keptSnapshot = null;
      snapshotStale = stale;
    }
  }

  long nextStep() {
    return ++step;
  }

  /// Returns the current step and marks it as one that a rollback may return to.
  long undoStep() {
    lastUndoStep = step;
    return step;
  }

  long step() {
    return step;
  }

  /// Drops the guards of work that was undone. SERIALIZABLE keeps them, because the client has seen
  /// those reads.
  void forgetGuardsSince(long undone) {
    if (isolation != IsolationLevel.SERIALIZABLE) {
      long since = Math.max(undone, lastingStep);
      guards.forgetSince(since);
      Map<Long, Key> parents = presentSince.tailMap(since, false);
      parents.values().forEach(present::remove);
      parents.values().forEach(violations::remove);
      parents.clear();
    }
  }

  /// Reads and locks outside of tables, as in the catalog, survive a rollback to a savepoint.
  static boolean isOfTable(Key key) {
    return key.compareTo(Keys.TABLES_START) >= 0;
  }

  /// The spans in which any change is a conflict.
  List<ReadSpans.ReadSpan> validatedReads() {
    List<ReadSpans.ReadSpan> all = reads.all();
    guards.addTo(all);
    return all;
  }

  void endSnapshot() {
    snapshotStale |= isolation == IsolationLevel.READ_COMMITTED;
  }

  Timestamp allocateTimestamp() {
    Cancellation.enter(cancellation);
    WaitAccount account = Work.waits();
    long begun = account.begin(WaitEvent.ORACLE);
    long since = gateway.clock().monotonicNanos();
    try {
      failIfCancelled();
      Duration budget = gateway.limits().requestBudget();
      // Once it has begun, a transaction may hold locks that others wait for.
      return isPatient && id == null
          ? gateway.oracle().allocatePatiently(budget)
          : gateway.oracle().allocate(budget);
    } catch (TimestampUnavailableException e) {
      failIfCancelled();
      throw new TransactionUnavailableException(
          "the timestamp oracle cannot be reached: " + e.getMessage());
    } finally {
      Cancellation.exit(cancellation);
      Waits spent = new Waits(0, 0, gateway.clock().monotonicNanos() - since);
      account.end(WaitEvent.ORACLE, begun, spent);
      if (observer != null) {
        observer.accept(new RequestCost.OfOracle(spent));
      }
    }
  }

  void failIfCancelled() {
    if (cancellation.isCancelled()) {
      throw new TransactionCancelledException("canceling statement due to user request");
    }
  }

  TransactionHeader header() {
    return header(statementStart);
  }

  /// Returns a header that sees the transaction's writes up to `position`. It first waits for a
  /// flush in progress.
  TransactionHeader header(int position) {
    writeThrough.awaitFlush();
    return new TransactionHeader(id(), anchor(), home, snapshot(), position);
  }

  /// Returns a header for requests that need no particular read timestamp, without allocating a new
  /// one.
  TransactionHeader lastHeader() {
    TransactionId own = id();
    Timestamp last = snapshot;
    return new TransactionHeader(own, anchor(), home, last == null ? own.begin() : last);
  }

  /// Returns the key at which the transaction's record is or will be stored.
  @Nullable Key anchor() {
    return writeThrough.hasBegun() ? writeThrough.anchor() : buffer.firstKey();
  }

  void mark(int position) {
    marks.merge(position, 1, Integer::sum);
  }

  void unmark(int position) {
    marks.computeIfPresent(position, (_, count) -> count == 1 ? null : count - 1);
  }

  /// Drops the marks after the position, whose writes were undone.
  void unmarkAfter(int position) {
    marks.tailMap(position, false).clear();
  }

  void pin(int position) {
    pins.merge(position, 1, Integer::sum);
  }

  void unpin(int position) {
    pins.computeIfPresent(position, (_, count) -> count == 1 ? null : count - 1);
  }

  boolean hasSuspendedStatements() {
    return !pins.isEmpty();
  }

  /// Returns all buffer positions from which a reader may still look at the writes.
  NavigableSet<Integer> positions() {
    TreeSet<Integer> positions = new TreeSet<>(marks.keySet());
    positions.addAll(pins.keySet());
    positions.add(statementStart);
    return positions;
  }

  Deadline deadline() {
    return Deadline.in(gateway.clock(), gateway.limits().requestBudget());
  }

  /// Returns the deadline for a request that may wait for locks.
  Deadline lockDeadline() {
    return lockTimeout.isZero() ? deadline() : Deadline.in(gateway.clock(), lockTimeout);
  }

  /// Records a read at the read timestamp, if the commit must validate it.
  void noteRead(KeySpan span, boolean guard) {
    hasRead = true;
    statementHasRead = true;
    if (readOnly) {
      return;
    }
    if (checks.takesGuards()) {
      checks.noteRead(span);
    } else if (guard && isolation != IsolationLevel.SERIALIZABLE && isOfTable(span.start())) {
      guards.add(span, snapshot());
    } else if (guard || validatesPlainReads) {
      reads.add(span, snapshot());
    } else {
      checks.noteRead(span);
    }
  }

  /// Records a plain read of a row: of the columns in `part`, or of the whole row if that is null.
  void noteRow(Key key, byte @Nullable [] value, @Nullable PartOfRow part) {
    // Validation rereads the row without this transaction's writes, so it would miss a flushed
    // intent.
    if (part == null
        || value == null
        || readOnly
        || !validatesPlainReads
        || writeThrough.hasBegun()
        || !partialReads.add(new PartialReads.Read(key, value, part, snapshot()))) {
      noteRead(KeySpan.of(key), false);
      return;
    }
    hasRead = true;
    statementHasRead = true;
  }

  /// Records that a row exists and must still exist at the commit, with any value.
  void notePresent(Key key) {
    // The row may be this transaction's flushed intent, which validation would not see.
    if (readOnly
        || present.size() >= parentsMax(gateway.limits().readSpansMax())
        || writeThrough.mayHaveFlushed(key)) {
      boolean listed =
          isolation == IsolationLevel.READ_COMMITTED
              && !readOnly
              && manyParents.add(key, snapshot());
      noteRead(KeySpan.of(key), !listed);
      return;
    }
    hasRead = true;
    statementHasRead = true;
    if (present.put(key, snapshot()) == null) {
      presentSince.put(nextStep(), key);
    }
  }

  /// READ COMMITTED tracks more parents individually, because its clients do not expect to retry.
  private int parentsMax(int usual) {
    return isolation == IsolationLevel.READ_COMMITTED ? EXACT_ROWS_MAX : usual;
  }

  /// Forgets the reads of a first statement that was undone before the client saw them. The next
  /// read gets a fresh timestamp.
  void forgetReads() {
    if (!inFirstStatement) {
      throw new AssertionError("earlier statements rely on the snapshot");
    }
    reads.clear();
    partialReads.clear();
    present.clear();
    presentSince.clear();
    violations.clear();
    guards.forgetSince(0);
    found.clear();
    hasRead = false;
    exported = false;
    snapshotStale = true;
  }

  void noteLocked(KeySpan span, LockStrength lock) {
    held.asked(span, lock);
    if (lock != LockStrength.KEY_SHARED) {
      onlyKeyShared.remove(span.start());
    } else if (!locked.containsKey(span.start())) {
      onlyKeyShared.add(span.start());
      keyShares++;
    }
    locked.merge(span.start(), span, (old, now) -> old.end().compareTo(now.end()) >= 0 ? old : now);
    if (locked.size() > LOCKED_MAX) {
      coarsenLocked();
    }
  }

  /// Merges the spans in pairs. The final release then covers more keys than were locked, never
  /// fewer.
  private void coarsenLocked() {
    List<KeySpan> all = List.copyOf(locked.values());
    locked.clear();
    onlyKeyShared.clear();
    for (int i = 0; i < all.size(); i += 2) {
      KeySpan left = all.get(i);
      KeySpan right = all.get(Math.min(i + 1, all.size() - 1));
      Key end = left.end().compareTo(right.end()) >= 0 ? left.end() : right.end();
      locked.put(left.start(), new KeySpan(left.start(), end));
    }
  }

  /// Sends requests to their ranges, and resends those that only timed out waiting for another
  /// transaction. It stops at the lock timeout, if there is one. The caller handles all other
  /// refusals.
  List<RoutedAnswer> sendWaitingForLocks(
      TransactionHeader header, List<Request> requests, @Nullable Cancellation cancellable) {
    boolean bounded = !lockTimeout.isZero();
    Deadline patience = Deadline.in(gateway.clock(), lockTimeout);
    List<RoutedAnswer> done = new ArrayList<>();
    List<Request> open = requests;
    List<Integer> indexes = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      indexes.add(i);
    }
    while (true) {
      Duration budget = gateway.limits().requestBudget();
      if (bounded) {
        budget = patience.remainingUpTo(budget);
      }
      List<Request> waiting = new ArrayList<>();
      List<Integer> waitingIndexes = new ArrayList<>();
      for (RoutedAnswer answer : draws.sendAcross(header, open, budget, cancellable)) {
        boolean waited =
            answer.answer() instanceof Answer.Refused(Answer.Reason reason, String _)
                && reason == Answer.Reason.LOCK_TIMEOUT;
        if (waited && (!bounded || !patience.hasPassed())) {
          waiting.add(answer.request());
          waitingIndexes.add(indexes.get(answer.index()));
        } else {
          done.add(
              new RoutedAnswer(
                  indexes.get(answer.index()),
                  answer.request(),
                  answer.answer(),
                  answer.movedTo()));
        }
      }
      if (waiting.isEmpty()) {
        done.sort(Comparator.comparingInt(RoutedAnswer::index));
        return done;
      }
      open = waiting;
      indexes = waitingIndexes;
    }
  }

  /// Returns the lock that a foreign key check of this many parents takes.
  LockStrength presenceLock(long parents) {
    return keyShares + parents <= parentsMax(KEY_SHARES_MAX)
        ? LockStrength.KEY_SHARED
        : LockStrength.NONE;
  }

  /// Records a read under a lock. The lock may be lost, so the commit validates what the lock was
  /// to protect.
  void noteLockedRow(Key key, LockStrength lock) {
    // Validation would not find a row that this transaction itself inserts.
    if (lock == LockStrength.KEY_SHARED && buffer.visible(key, statementStart) == null) {
      notePresent(key);
    }
    noteRead(KeySpan.of(key), lock != LockStrength.KEY_SHARED);
  }
}
