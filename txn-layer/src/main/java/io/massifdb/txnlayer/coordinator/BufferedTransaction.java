package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.CommitResult;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.EnclosingStatement;
import io.massifdb.txnlayer.ExportedSnapshot;
import io.massifdb.txnlayer.HeldWrites;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.KeyRead;
import io.massifdb.txnlayer.NewestValue;
import io.massifdb.txnlayer.PartOfRow;
import io.massifdb.txnlayer.PointWriteResult;
import io.massifdb.txnlayer.RangePart;
import io.massifdb.txnlayer.RequestCost;
import io.massifdb.txnlayer.Savepoint;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanPage;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.StatementView;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.TransactionWatcher;
import io.massifdb.txnlayer.WriteBufferFullException;
import io.massifdb.txnlayer.copy.CopiedIndex;
import io.massifdb.txnlayer.copy.CopyLocks;
import io.massifdb.txnlayer.copy.LocalCopies;
import io.massifdb.txnlayer.footprint.LockedRows;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.speculation.Speculation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Implements [Transaction]. Writes stay in a buffer until the commit, and reads merge that buffer
/// over the ranges' data.
///
/// [TransactionState] holds the state, [PointReads] and [RangeScanCursor] read, [SnapshotMover] and
/// [Refresher] advance the read timestamp, and [Committer] commits.
final class BufferedTransaction implements Transaction {
  private final TransactionState state;
  private final PointReads points;
  private final PrefetchedRows behind;
  private final SnapshotMover mover;
  private final SpeculativeLocks speculative;
  private final Committer committer;
  private final CopyReads copies;
  private @Nullable HeldWrites heldWrites;
  private boolean hasSetSavepoint;
  private boolean ended;
  private boolean committedAtOnce;

  /// Creates a read-only transaction that knows no copies.
  BufferedTransaction(TransactionState state) {
    this(state, null);
  }

  BufferedTransaction(TransactionState state, @Nullable LocalCopies localCopies) {
    this.state = state;
    this.copies = new CopyReads(state, localCopies);
    Refresher refresher = new Refresher(state, copies::vouchFor);
    this.mover = new SnapshotMover(state, refresher);
    this.speculative = new SpeculativeLocks(state, mover);
    this.points = new PointReads(state, mover, speculative);
    this.behind = new PrefetchedRows(state);
    this.committer = new Committer(state, refresher);
  }

  @Override
  public TransactionId id() {
    return state.id();
  }

  @Override
  public Timestamp readTimestamp() {
    return state.snapshot();
  }

  @Override
  public Optional<TransactionToken> token() {
    Key anchor = state.anchor();
    TransactionId id = state.idIfBegun();
    return anchor == null || id == null
        ? Optional.empty()
        : Optional.of(new TransactionToken(id, anchor));
  }

  @Override
  public IsolationLevel isolation() {
    return state.isolation;
  }

  @Override
  public boolean isReadOnly() {
    return state.readOnly;
  }

  @Override
  public boolean hasDistantNodes() {
    return state.gateway.sender().hasDistantNodes();
  }

  @Override
  public void setLockTimeout(Duration timeout) {
    state.lockTimeout = timeout;
  }

  @Override
  public Duration lockTimeout() {
    return state.lockTimeout;
  }

  @Override
  public void limitTo(Supplier<Timestamp> limit) {
    state.limit = limit;
  }

  @Override
  public void beginPatiently() {
    state.isPatient = true;
  }

  @Override
  public void moveSnapshot() {
    if ((state.isolation == IsolationLevel.SERIALIZABLE && !state.exported)
        || (state.isolation == IsolationLevel.REPEATABLE_READ && !state.hasRead)) {
      mover.move();
    }
  }

  @Override
  public <T> T withoutValidation(Supplier<T> reads) {
    boolean before = state.validatesPlainReads;
    state.validatesPlainReads = false;
    try {
      return reads.get();
    } finally {
      state.validatesPlainReads = before;
    }
  }

  @Override
  public ExportedSnapshot exportSnapshot() {
    Timestamp snapshot = state.snapshot();
    // An export counts as a read that cannot be refreshed.
    state.exported = true;
    state.hasRead = true;
    state.statementHasRead = true;
    // Only this transaction can commit at its read timestamp (R1), so the timestamp just below
    // shows the same data without this transaction's writes.
    Timestamp shared = state.readOnly ? snapshot : new Timestamp(snapshot.value() - 1);
    return new ExportedSnapshot(state.gateway.self(), state.id(), shared);
  }

  @Override
  public void observe(@Nullable Consumer<RequestCost> observer) {
    state.gateway.sender().observe(state.id(), state.observer, observer);
    state.observer = observer;
  }

  @Override
  public void watch(TransactionWatcher watcher) {
    state.watcher = watcher;
    TransactionId id = state.idIfBegun();
    if (id != null) {
      watcher.begun(id);
    }
  }

  @Override
  public void beginStatement() {
    state.failIfCancelled();
    state.writeThrough.failIfDoomed();
    state.statementStart = state.buffer.position();
    state.statementHasRead = false;
    state.locksExplicitly = false;
    state.keptSnapshot = null;
    state.statementStep = state.undoStep();
    state.inFirstStatement = !state.hasRead && !hasWrites();
    if (!state.ahead.statementBegins()) {
      state.endSnapshot();
    }
  }

  @Override
  public void restartStatement() {
    truncate(state.statementStart);
    if (state.isolation != IsolationLevel.READ_COMMITTED) {
      state.forgetReads();
    }
    state.forgetGuardsSince(state.statementStep);
    boolean explicit = state.locksExplicitly;
    beginStatement();
    state.locksExplicitly = explicit;
  }

  @Override
  public void statementEnded() {
    state.held.statementEnded();
  }

  @Override
  public void locksExplicitly() {
    state.locksExplicitly = true;
  }

  @Override
  public <T extends @Nullable Object> T restartable(
      BooleanSupplier possible, Supplier<T> statement) {
    BooleanSupplier before = state.mayRestart;
    state.mayRestart = possible;
    try {
      return statement.get();
    } finally {
      state.mayRestart = before;
    }
  }

  @Override
  public StatementView suspendStatement(boolean locks) {
    return new SuspendedStatement(state, locks);
  }

  @Override
  public EnclosingStatement enclose() {
    releaseHeldWrites();
    speculative.allow(null);
    return new SavedStatement(state);
  }

  @Override
  public void speculate(@Nullable Speculation speculation) {
    speculative.allow(speculation);
  }

  @Override
  public byte @Nullable [] get(Key key) {
    return get(key, LockStrength.NONE, WaitPolicy.WAIT);
  }

  @Override
  public byte @Nullable [] get(Key key, LockStrength lock, WaitPolicy waitPolicy) {
    return get(List.of(key), lock, waitPolicy).getFirst();
  }

  @Override
  public List<byte @Nullable []> get(List<Key> keys) {
    return get(keys, LockStrength.NONE, WaitPolicy.WAIT);
  }

  @Override
  public List<byte @Nullable []> get(List<Key> keys, LockStrength lock, WaitPolicy waitPolicy) {
    List<byte @Nullable []> copied =
        lock == LockStrength.NONE ? copies.get(keys, null, false) : null;
    if (copied != null) {
      return copied;
    }
    if (lock == LockStrength.NONE && !behind.isEmpty() && !speculative.wouldLock(keys)) {
      speculative.watch(keys);
      return behind.get(keys, rest -> points.get(rest, lock, waitPolicy, false));
    }
    return points.get(keys, lock, waitPolicy, false);
  }

  @Override
  public List<byte @Nullable []> getPart(List<Key> keys, PartOfRow part) {
    List<byte @Nullable []> copied = copies.get(keys, part, false);
    return copied != null ? copied : points.getPart(keys, part);
  }

  @Override
  public List<byte @Nullable []> check(List<Key> keys, LockStrength lock, WaitPolicy waitPolicy) {
    List<byte @Nullable []> copied =
        lock == LockStrength.NONE ? copies.get(keys, null, true) : null;
    return copied != null ? copied : points.get(keys, lock, waitPolicy, true);
  }

  @Override
  public List<Boolean> arePresent(List<Key> keys) {
    return copies.areAllPresent(keys)
        ? Collections.nCopies(keys.size(), true)
        : points.arePresent(keys);
  }

  @Override
  public void failIfGone(List<Key> parents, Supplier<? extends RuntimeException> violation) {
    copies.failIfGone(parents, violation);
  }

  @Override
  public List<@Nullable KeyValue> followRows(
      List<Key> keys, LockStrength lock, WaitPolicy waitPolicy, boolean searched) {
    return state.isolation == IsolationLevel.READ_COMMITTED
        ? points.lockNewest(keys, lock, waitPolicy, searched)
        : KeyValue.ofPresent(keys, get(keys, lock, waitPolicy));
  }

  @Override
  public List<byte @Nullable []> claim(List<Key> keys, WaitPolicy waitPolicy) {
    return points.claim(keys, waitPolicy);
  }

  @Override
  public boolean awaitDeparture(Key row, Predicate<byte[]> isInTheWay) {
    // A check that the commit repeats reads at a timestamp that cannot move.
    if (state.hasFixedSnapshot() || state.buffer.visible(row, Integer.MAX_VALUE) != null) {
      return false;
    }
    Predicate<byte @Nullable []> stays = value -> value != null && isInTheWay.test(value);
    List<Key> keys = List.of(row);
    long step = state.step();
    // A claim waits for the writer, but advances the snapshot only past a deletion. A shared lock
    // advances it past an update too, so it is taken only if that update matters.
    boolean leaves =
        !stays.test(atPresent(() -> claim(keys, WaitPolicy.WAIT)).getFirst())
            || (!stays.test(getNewest(row, LockStrength.NONE).value())
                && !stays.test(
                    atPresent(() -> check(keys, LockStrength.SHARED, WaitPolicy.WAIT)).getFirst()));
    unlockUnwritten(keys, step);
    return leaves;
  }

  @Override
  public List<byte @Nullable []> checkBesideBuild(List<Key> keys) {
    return state.isolation == IsolationLevel.REPEATABLE_READ
        ? points.checkNewest(keys)
        : atPresent(() -> check(keys, LockStrength.EXCLUSIVE, WaitPolicy.WAIT));
  }

  @Override
  public <T extends @Nullable Object> T atPresent(Supplier<T> checks) {
    return state.atPresent(checks);
  }

  @Override
  public long moves() {
    return state.moves;
  }

  @Override
  public void checkRepeatably(Runnable check, Runnable again) {
    state.checks.run(check, again);
  }

  @Override
  public void guardRepeatably(Runnable check, int rows, @Nullable Runnable again) {
    state.checks.runGuarding(check, rows, again);
  }

  @Override
  public long lockStep() {
    return state.step();
  }

  @Override
  public void unlockSince(long step) {
    state.ahead.end();
    state.forgetGuardsSince(step);
    state.held.releaseSince(Math.max(step, state.lastingStep));
  }

  @Override
  public void unlockUnwritten(List<Key> keys, long step) {
    state.held.releaseNew(
        keys.stream().filter(key -> state.buffer.visible(key, Integer.MAX_VALUE) == null).toList(),
        step);
  }

  @Override
  public void catchUp() {
    state.endSnapshot();
    if (state.isolation == IsolationLevel.SERIALIZABLE
        && !state.readOnly
        && state.keptSnapshot == null) {
      var _ = mover.tryMove();
    }
  }

  @Override
  public NewestValue getNewest(Key key, LockStrength lock) {
    state.ahead.end();
    return points.getNewest(key, lock);
  }

  @Override
  public ScanCursor scan(ScanSpec spec) {
    boolean isPlain = spec.lock() == LockStrength.NONE && spec.waitPolicy() == WaitPolicy.WAIT;
    CopiedIndex index = isPlain ? copies.indexOf(spec.spans().hull()) : null;
    return index == null
        ? scanRanges(spec)
        : new CopyScanCursor(state, copies, index, spec, this::scanRanges);
  }

  private ScanCursor scanRanges(ScanSpec spec) {
    if (spec.lock() != LockStrength.NONE) {
      state.ahead.end();
    }
    return new RangeScanCursor(state, mover, behind, speculative, spec);
  }

  @Override
  public List<@Nullable ScanPage> firstPages(List<ScanSpec> specs) {
    @Nullable ScanPage[] pages = new @Nullable ScanPage[specs.size()];
    List<Integer> remote = new ArrayList<>();
    for (int i = 0; i < specs.size(); i++) {
      ScanSpec spec = specs.get(i);
      CopiedIndex index = copies.indexOf(spec.spans().hull());
      if (index != null && copies.willAnswer(index)) {
        pages[i] = new CopyScanCursor(state, copies, index, spec, this::scanRanges).firstPage();
      } else {
        remote.add(i);
      }
    }
    if (!remote.isEmpty()) {
      List<@Nullable ScanPage> read =
          new FirstPages(state, remote.stream().map(specs::get).toList()).read();
      for (int i = 0; i < remote.size(); i++) {
        pages[remote.get(i)] = read.get(i);
      }
    }
    return Arrays.asList(pages);
  }

  @Override
  public void lock(List<Key> keys, LockStrength lock, WaitPolicy waitPolicy) {
    points.get(keys, lock, waitPolicy, false);
  }

  @Override
  public List<RangePart> parts(KeySpans spans) {
    List<RangePart> parts = new ArrayList<>();
    Key end = spans.hull().end();
    for (KeySpans rest = spans; rest != null; ) {
      RangeLocation range = state.locate(rest.hull().start());
      KeySpan span = range.descriptor().span();
      parts.add(
          new RangePart(
              Objects.requireNonNull(rest.within(span)),
              range.descriptor().id(),
              Objects.requireNonNullElse(range.leaseholder(), state.gateway.self())));
      rest = span.end().compareTo(end) < 0 ? rest.within(new KeySpan(span.end(), end)) : null;
    }
    return parts;
  }

  @Override
  public void addReads(List<KeySpan> spans, boolean guard) {
    spans.forEach(span -> state.noteRead(span, guard));
  }

  @Override
  public boolean validatesReadIn(KeySpan span) {
    return state.validatedReads().stream().anyMatch(read -> read.span().overlaps(span));
  }

  @Override
  public void useCopies(CopyLocks locks) {
    copies.lockWith(locks);
  }

  @Override
  public void withoutCopies(Runnable reads) {
    copies.bypass(reads);
  }

  @Override
  public boolean hasCopyOf(KeySpans spans) {
    CopiedIndex index = copies.indexOf(spans.hull());
    return index != null && copies.willAnswer(index);
  }

  @Override
  public void retireCopies(CopiedIndex primary) {
    copies.retire(primary);
  }

  @Override
  public boolean mayHaveReusedCopiedKey(long tableId) {
    return copies.mayHaveReusedKey(tableId);
  }

  @Override
  public boolean readAhead(List<KeyRead> reads) {
    return state.ahead.fetch(copies.toFetch(reads));
  }

  @Override
  public boolean keepReadAhead() {
    return state.ahead.keep();
  }

  @Override
  public void endReadAhead() {
    state.ahead.end();
  }

  @Override
  public void put(Key key, byte[] value, @Nullable Timestamp readAt) {
    beforeWrite(key);
    copies.notePut(key);
    limitRow(key, value);
    state.gateway.sender().writeGate().requireOpen(key);
    state.buffer.put(key, value, state.guards.handToWrite(key, readAt));
    limitBuffer();
  }

  @Override
  public void insert(Key key, byte[] value) {
    beforeWrite(key);
    copies.notePut(key);
    limitRow(key, value);
    state.gateway.sender().writeGate().requireOpen(key);
    WriteBuffer.Write own = state.buffer.visible(key, Integer.MAX_VALUE);
    if (own == null) {
      if (isLockedAndAbsent(key)) {
        // If a row exists at the commit, the lock was lost. That is a conflict, not a duplicate
        // key.
        state.buffer.put(key, value, state.guards.handToWrite(key, state.snapshot()));
      } else {
        state.guards.forget(key, state.lastUndoStep); // the condition replaces the guard

        state.buffer.insert(key, value);
      }
    } else {
      byte[] existing = own.value();
      if (existing != null) {
        throw new ConditionFailedException(key, existing);
      }
      state.buffer.put(key, value, null); // this transaction deleted the row
    }
    limitBuffer();
  }

  private boolean isLockedAndAbsent(Key key) {
    if (state.lockedRows.isEmpty()) {
      return false;
    }
    LockedRows.Row known =
        state.lockedRows.find(key, LockStrength.NO_KEY_EXCLUSIVE, state.snapshot());
    return known != null && known.value() == null;
  }

  @Override
  public void delete(Key key, @Nullable Timestamp readAt) {
    beforeWrite(key);
    WriteBuffer.Write own = state.buffer.visible(key, Integer.MAX_VALUE);
    if (own != null && own.onlyIfAbsent()) {
      // The delete replaces an insert whose uniqueness condition has not been checked yet.
      byte[] existing = points.getIgnoringBuffer(key);
      if (existing != null) {
        throw new ConditionFailedException(key, existing);
      }
      state.buffer.deleteChecked(key, state.snapshot());
    } else {
      state.buffer.put(key, null, state.guards.handToWrite(key, readAt));
    }
    if (readAt != null) {
      state.left.add(key, RowOutcome.Gone.DELETED);
    }
    limitBuffer();
  }

  @Override
  public void moved(Key from, RowOutcome outcome) {
    state.left.add(from, outcome);
    limitBuffer();
  }

  @Override
  public void touched(Key key) {
    state.held.changes(key);
  }

  @Override
  public boolean upgradeLocks(List<Key> rows, Set<Key> leaving, long step) {
    return state.atPresent(() -> new LockUpgrade(this, state, leaving, step).run(rows));
  }

  private void beforeWrite(Key key) {
    if (state.readOnly) {
      throw new AssertionError("a write in a read-only transaction");
    }
    if (ended) {
      throw new AssertionError("a write after the end");
    }
    state.writeThrough.failIfDoomed();
    copies.noteWrite(key);
    state.watcher.writes(key);
    state.held.changes(key);
  }

  /// Rejects a row that does not fit into one Raft command.
  private void limitRow(Key key, byte[] value) {
    long limit = state.gateway.limits().onePhaseBytesMax();
    if (key.length() + (long) value.length > limit) {
      throw new WriteBufferFullException(
          "row is too big: size " + value.length + ", maximum size " + limit);
    }
  }

  /// Starts a flush if the write buffer is full.
  private void limitBuffer() {
    TransactionLimits limits = state.gateway.limits();
    long full = state.writeThrough.hasBegun() ? limits.laterFlushBytes() : limits.bufferBytesMax();
    if (state.buffer.bytes() > full) {
      state.writeThrough.startFlush();
    }
  }

  @Override
  public void flush() {
    state.writeThrough.flush();
  }

  @Override
  public long bufferBytesMax() {
    return state.gateway.limits().bufferBytesMax();
  }

  @Override
  public void holdWrites(@Nullable HeldWrites writes) {
    heldWrites = writes;
  }

  @Override
  public @Nullable HeldWrites heldWrites() {
    return heldWrites;
  }

  @Override
  public void releaseHeldWrites() {
    HeldWrites writes = heldWrites;
    if (writes != null) {
      heldWrites = null;
      writes.release();
    }
  }

  @Override
  public boolean hasWrites() {
    return !state.buffer.isEmpty() || state.writeThrough.hasBegun();
  }

  @Override
  public Savepoint savepoint() {
    releaseHeldWrites();
    hasSetSavepoint = true;
    state.mark(state.buffer.position());
    return new Savepoint(state.buffer.position(), state.undoStep());
  }

  @Override
  public boolean hasSetSavepoint() {
    return hasSetSavepoint;
  }

  @Override
  public void rollbackTo(Savepoint savepoint) {
    truncate(savepoint.sequence());
    state.unmarkAfter(savepoint.sequence());
    unlockSince(savepoint.step());
  }

  @Override
  public void release(Savepoint savepoint) {
    state.unmark(savepoint.sequence());
  }

  private void truncate(int position) {
    heldWrites = null;
    state.ahead.end();
    state.buffer.truncate(position);
    state.left.truncate(position);
    state.writeThrough.trim(position);
  }

  @Override
  public CommitResult commit() {
    if (committedAtOnce) {
      committedAtOnce = false;
      return new CommitResult.ReadOnly();
    }
    if (ended) {
      throw new AssertionError("a second end of a transaction");
    }
    releaseHeldWrites();
    state.keptSnapshot = null;
    if (hasWrites()) {
      copies.beforeCommit();
    }
    ended = true;
    try {
      state.ahead.end();
      if (state.cancellation.isCancelled()) {
        state.writeThrough.abandon();
        state.failIfCancelled();
      }
      state.left.leaveTraces();
      return committer.commit();
    } catch (RuntimeException e) {
      speculative.end(true);
      releaseLocks();
      throw e;
    } finally {
      speculative.end(false);
      deregister();
    }
  }

  @Override
  public PointWriteResult writeAndCommit(Key key, byte[] program) {
    beforeWrite(key);
    if (!state.buffer.isEmpty() || !state.locked.isEmpty() || state.statementHasRead) {
      throw new AssertionError("a write program is the whole of its transaction");
    }
    state.failIfCancelled();
    if (copies.mustBeRevoked()) {
      return new PointWriteResult.Declined();
    }
    if (!state.gateway.sender().writeGate().isOpen(key)) {
      return new PointWriteResult.Declined(); // the regular path still admits deletes
    }
    PointWriteResult result = new PointWriter(state, key, program).run();
    if (result instanceof PointWriteResult.Done) {
      ended = true;
      committedAtOnce = true;
      deregister();
    }
    return result;
  }

  @Override
  public void rollback() {
    if (!ended) {
      ended = true;
      state.ahead.end();
      state.writeThrough.abandon();
      speculative.end(true);
      releaseLocks();
      deregister();
    }
  }

  private void releaseLocks() {
    TransactionId id = state.idIfBegun();
    if (id != null && !state.locked.isEmpty()) {
      state
          .gateway
          .cleanup()
          .releaseLocksAndWait(state.lastHeader(), List.copyOf(state.locked.values()));
    }
  }

  private void deregister() {
    state.watcher.ended();
    state.watcher = TransactionWatcher.NOBODY; // the session reuses the watcher
    TransactionId id = state.idIfBegun();
    if (id != null) {
      state.gateway.registry().deregister(id);
    }
  }

  @Override
  public void cancel() {
    state.cancellation.cancel();
  }

  @Override
  public void clearCancel() {
    state.cancellation.clear();
  }

  @Override
  public String toString() {
    TransactionId id = state.idIfBegun();
    return id == null ? "transaction without a begin" : id.toString();
  }
}
