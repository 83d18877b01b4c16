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
import io.massifdb.txnlayer.footprint.ManyParents;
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

/** The mutable heart of one transaction, shared by its parts; confined to its thread. */
final class TransactionState {
  private static final int LOCKED_MAX = 10_000;

  /** Beyond so many parents, a bulk load leaves its foreign keys to the validation alone. */
  private static final int KEY_SHARES_MAX = 1_000;

  /** So many locks, and so many guards, are known one by one. */
  static final int EXACT_ROWS_MAX = 100_000;

  final Gateway gateway;

  /** The node that knows whether the transaction is alive. */
  private NodeId home;

  final IsolationLevel isolation;
  final boolean readOnly;
  final WriteBuffer buffer = new WriteBuffer();
  final WriteThrough writeThrough = new WriteThrough(this);
  final ReadSpans reads;
  final Guards guards = new Guards(this);
  final RepeatableChecks checks;
  final ManyParents manyParents;
  final HeldLocks held = new HeldLocks(this);
  final LeftKeys left = new LeftKeys(this);

  /** See {@link Transaction#locksExplicitly}. */
  boolean locksExplicitly;

  /** Numbers locks and guards in their order. */
  private long step;

  /** The step at which the running statement began. */
  long statementStep;

  /** The last step at which a statement began or a savepoint was set. */
  long lastUndoStep;

  /** Locks and guards up to this step stay: a cursor may still deliver their rows. */
  long lastingStep;

  /** Whether the running statement can be run again. */
  BooleanSupplier mayRestart = () -> false;

  /** The keys of {@link #present} by their steps. */
  private final TreeMap<Long, Key> presentSince = new TreeMap<>();

  /** Rows of which only the presence is relied on, with the timestamp at which it was seen last. */
  final TreeMap<Key, Timestamp> present = new TreeMap<>();

  final Cancellation cancellation = new Cancellation();

  /** Where in-memory locks may be held, by start. */
  final TreeMap<Key, KeySpan> locked = new TreeMap<>();

  /** The starts in {@link #locked} whose lock does not announce a write. */
  final Set<Key> onlyKeyShared = new HashSet<>();

  final PartialReads partialReads = new PartialReads();
  final LockedRows lockedRows = new LockedRows();
  final FoundRows found = new FoundRows(this);
  final ReadAhead ahead = new ReadAhead(this);

  private @Nullable TransactionId id;
  private @Nullable Timestamp snapshot;

  /** The snapshot belongs to a statement that was undone or, at READ COMMITTED, ended. */
  private boolean snapshotStale;

  /**
   * Stands in for S while a {@link StatementView} reads, an {@link EnclosingStatement} goes on, or
   * the locks of a statement have moved ahead of its snapshot.
   */
  @Nullable Timestamp keptSnapshot;

  /** Reads pass {@link #keptSnapshot} by; see {@link Transaction#atPresent}. */
  boolean readsPresent;

  /** How often S has moved within a statement. */
  long moves;

  /** Stands in for every snapshot while {@link #readingAt} runs. */
  private @Nullable Timestamp fixedSnapshot;

  /** Positions of open {@link StatementView}s, counted. They outlive a rollback to a savepoint. */
  private final TreeMap<Integer, Integer> pins = new TreeMap<>();

  /** Nothing is read or committed at or above it. */
  Supplier<Timestamp> limit = () -> Timestamp.MAX;

  /** Also read by a flush in the background. */
  volatile Duration lockTimeout = Duration.ZERO;

  /** Sequences above it are the running statement's own. */
  int statementStart;

  /** Positions that somebody may come back to (savepoints) or look from (cursors), counted. */
  private final TreeMap<Integer, Integer> marks = new TreeMap<>();

  /** Did any statement read anything yet? */
  boolean hasRead;

  /** Whether all nodes know KEY_SHARED and NO_KEY_EXCLUSIVE. */
  boolean hasKeyLocks;

  /** Whether all nodes know {@link LockCondition}, and can weaken a lock. */
  boolean hasConditionalLocks;

  /** Whether the commit asks if its locks have lasted; see {@link HeldLocks#confirmations}. */
  boolean confirmsLocks;

  /** Whether all nodes know {@link Request.Lock}. */
  boolean hasLockIntents;

  /** Whether all nodes know {@link Request.Upkeep.AnnounceCommit}. */
  boolean announcesCommit;

  /** Whether all nodes leave {@link MoveTraces}. */
  boolean hasMoveTraces;

  /** Whether the commit validates the reads that are no guards. */
  boolean validatesPlainReads;

  /** How many keys were locked KEY_SHARED that had no lock of the transaction. */
  private int keyShares;

  /** Did the running statement read anything yet? */
  boolean statementHasRead;

  /** Other transactions may read at S, and must see what this one sees. */
  boolean exported;

  /** Nothing was read or written before the running statement. */
  boolean inFirstStatement;

  /** Is told what each request cost; null when nobody wants to know. */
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
    this.manyParents = new ManyParents(gateway.limits().readSpansMax());
  }

  /** A fixed snapshot in the past (AS OF SYSTEM TIME, or imported), with a fresh identity. */
  TransactionState(Gateway gateway, TransactionId id, Timestamp snapshot) {
    this(gateway, IsolationLevel.SERIALIZABLE, true);
    this.id = id;
    this.snapshot = snapshot;
    gateway.registry().register(id, snapshot);
  }

  /** Reads in the name of a transaction that lives, and is registered, at its own gateway. */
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
      Timestamp begin = withinLimit(draw());
      id = new TransactionId(begin);
      snapshot = begin;
      snapshotStale = false;
      gateway.registry().register(id, begin);
      watcher.begun(id);
    }
    return id;
  }

  /** B was drawn by the range of the first read, after the transaction asked for it (R6). */
  void begin(Timestamp drawn) {
    if (id != null) {
      throw new AssertionError("a second begin");
    }
    id = new TransactionId(drawn);
    moveSnapshot(drawn);
    gateway.registry().register(id, drawn);
    watcher.begun(id);
  }

  /** S; drawn now if it must be. */
  Timestamp snapshot() {
    id();
    if (fixedSnapshot != null) {
      return fixedSnapshot;
    }
    if (keptSnapshot != null && !readsPresent) {
      return keptSnapshot;
    }
    if (snapshot == null || snapshotStale) {
      snapshot = withinLimit(draw());
      snapshotStale = false;
    }
    return snapshot;
  }

  /** Whether another timestamp stands in for S at the moment. */
  boolean hasStandIn() {
    return fixedSnapshot != null || keptSnapshot != null;
  }

  private Timestamp withinLimit(Timestamp drawn) {
    if (!drawn.isBefore(limit.get())) {
      throw new TransactionRetryException(
          "a lease that the transaction relies on has ended", TransactionException.Origin.LEASE);
    }
    return drawn;
  }

  /** Reads see this from now on; whoever calls it has made sure that earlier reads hold there. */
  void moveSnapshot(Timestamp to) {
    moves++;
    snapshot = withinLimit(to);
    snapshotStale = false;
  }

  /** At READ COMMITTED: the present moves on, and the statement keeps its snapshot. */
  void advancePresent() {
    if (keptSnapshot == null) {
      keptSnapshot = snapshot();
    }
    moveSnapshot(draw());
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

  /** Runs reads, or whole statements, at the timestamp. S stays. */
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

  /** Returns a step to which the transaction may come back. */
  long undoStep() {
    lastUndoStep = step;
    return step;
  }

  long step() {
    return step;
  }

  /** The work since the step was undone. SERIALIZABLE still answers for what the client saw. */
  void forgetGuardsSince(long undone) {
    if (isolation != IsolationLevel.SERIALIZABLE) {
      long since = Math.max(undone, lastingStep);
      guards.forgetSince(since);
      Map<Long, Key> parents = presentSince.tailMap(since, false);
      parents.values().forEach(present::remove);
      parents.clear();
    }
  }

  /** Whatever was read or locked outside of tables, as in the catalog, outlasts savepoints. */
  static boolean isOfTable(Key key) {
    return key.compareTo(Keys.TABLES_START) >= 0;
  }

  /** The spans in which any change is a conflict. */
  List<ReadSpans.ReadSpan> validatedReads() {
    List<ReadSpans.ReadSpan> all = reads.all();
    guards.addTo(all);
    return all;
  }

  void endSnapshot() {
    snapshotStale |= isolation == IsolationLevel.READ_COMMITTED;
  }

  Timestamp draw() {
    Cancellation.enter(cancellation);
    WaitAccount account = Work.waits();
    long begun = account.begin(WaitEvent.ORACLE);
    long since = gateway.clock().monotonicNanos();
    try {
      failIfCancelled();
      return gateway.oracle().draw(gateway.limits().requestBudget());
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

  /** {@code position}: own writes up to it are seen, so a flush under way is waited for. */
  TransactionHeader header(int position) {
    writeThrough.awaitFlush();
    return new TransactionHeader(id(), anchor(), home, snapshot(), position);
  }

  /** For what needs no particular S: draws nothing. */
  TransactionHeader lastHeader() {
    TransactionId own = id();
    Timestamp last = snapshot;
    return new TransactionHeader(own, anchor(), home, last == null ? own.begin() : last);
  }

  /** Where the record is or will be. */
  @Nullable Key anchor() {
    return writeThrough.hasBegun() ? writeThrough.anchor() : buffer.firstKey();
  }

  void mark(int position) {
    marks.merge(position, 1, Integer::sum);
  }

  void unmark(int position) {
    marks.computeIfPresent(position, (_, count) -> count == 1 ? null : count - 1);
  }

  /** The writes after the position are undone; who stood there stands nowhere. */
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

  /** All positions from which the writes may be seen. */
  NavigableSet<Integer> positions() {
    TreeSet<Integer> positions = new TreeSet<>(marks.keySet());
    positions.addAll(pins.keySet());
    positions.add(statementStart);
    return positions;
  }

  Deadline deadline() {
    return Deadline.in(gateway.clock(), gateway.limits().requestBudget());
  }

  /** Of a request that may wait for locks. */
  Deadline lockDeadline() {
    return lockTimeout.isZero() ? deadline() : Deadline.in(gateway.clock(), lockTimeout);
  }

  /** Notes a read at S, where commit must validate it. */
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

  /** Notes the plain read at S of a row, of which all counts unless {@code part} says less. */
  void noteRow(Key key, byte @Nullable [] value, @Nullable PartOfRow part) {
    // An intent of our own would not be found beneath our writes.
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

  /** Notes that a row is there at S and has to be at the commit, whatever becomes of its value. */
  void notePresent(Key key) {
    // The row may be an intent of our own, which the commit would not find beneath our writes.
    if (readOnly
        || present.size() >= parentsMax(gateway.limits().readSpansMax())
        || writeThrough.mayHaveLaid(key)) {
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

  /** READ COMMITTED pays for exactness, because its clients do not expect to retry. */
  private int parentsMax(int usual) {
    return isolation == IsolationLevel.READ_COMMITTED ? EXACT_ROWS_MAX : usual;
  }

  /**
   * The first statement was undone before anybody saw what it read: the next read has a fresh S.
   */
  void forgetReads() {
    if (!inFirstStatement) {
      throw new AssertionError("earlier statements rely on the snapshot");
    }
    reads.clear();
    partialReads.clear();
    present.clear();
    presentSince.clear();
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

  /** Every other span takes in what lies between it and the next: more is released, not less. */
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

  /**
   * Sends over all ranges; what only waited for other transactions waits on until the lock timeout,
   * for ever without one. Any other refusal is the caller's to judge.
   */
  List<RoutedAnswer> sendPatiently(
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
      for (RoutedAnswer answer : gateway.sender().sendAcross(header, open, budget, cancellable)) {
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

  /** The lock that the ranges are asked for. */
  LockStrength usable(LockStrength lock) {
    return hasKeyLocks
        ? lock
        : switch (lock) {
          case KEY_SHARED -> LockStrength.SHARED;
          case NO_KEY_EXCLUSIVE -> LockStrength.EXCLUSIVE;
          case NONE, SPECULATIVE, SHARED, EXCLUSIVE -> lock;
        };
  }

  /** What the check of a foreign key takes on so many parents. */
  LockStrength presenceLock(long parents) {
    return hasKeyLocks && keyShares + parents <= parentsMax(KEY_SHARES_MAX)
        ? LockStrength.KEY_SHARED
        : LockStrength.NONE;
  }

  /**
   * Notes the read of a row under a lock, which may be lost: the commit validates what it promised.
   */
  void noteLockedRow(Key key, LockStrength lock) {
    // The commit would not find a new row beneath the write that makes it.
    if (lock == LockStrength.KEY_SHARED && buffer.visible(key, statementStart) == null) {
      notePresent(key);
    }
    noteRead(KeySpan.of(key), lock != LockStrength.KEY_SHARED);
  }
}
