package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.ScanFilter;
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
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.TransactionWatcher;
import io.massifdb.txnlayer.copy.CopiedIndex;
import io.massifdb.txnlayer.copy.CopyLocks;
import io.massifdb.txnlayer.copy.LocalCopies;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import io.massifdb.txnlayer.oracle.SpareIds;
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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Implements [Transaction]. Writes stay in a buffer until the commit, and reads merge that buffer
/// over the ranges' data.
///
/// This class creates the owners of the transaction's state, which the package's comment lists, and
/// hands each collaborator those that it needs. [PointReads] and [RangeScanCursor] read,
/// [SnapshotMover] and [Refresher] advance the read timestamp, and [Committer] commits.
final class BufferedTransaction implements Transaction {
  private final TransactionContext context;
  private final Steps steps = new Steps();
  private final Statements statements = new Statements(steps);
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final ReadSet reads;
  private final KnownRows known;
  private final HeldLocks locks;

  private final RangeDraws draws;
  private final ReadAhead ahead;
  private final CopyReads copies;
  private final SnapshotMover mover;
  private final SpeculativeLocks speculative;
  private final RowFollower.Source followers;
  private final PointReads points;
  private final Committer committer;
  private final Supplier<Preparer> preparer;

  private @Nullable PredicateLocks predicates;
  private @Nullable HeldWrites heldWrites;
  private boolean hasSetSavepoint;
  private boolean ended;
  private boolean committedAtOnce;

  /// @param spares null unless ranges should draw the snapshots
  BufferedTransaction(
      TransactionContext context, @Nullable SpareIds spares, @Nullable LocalCopies localCopies) {

    this.context = context;
    timestamps = new Timestamps(context, statements, spares);
    writes = new WriteSet(context, statements, timestamps);
    reads = new ReadSet(context, statements, steps, timestamps, writes);
    known = new KnownRows(context, timestamps, writes);
    locks = new HeldLocks(context, statements, steps, timestamps, writes, reads.guards(), known);

    draws = new RangeDraws(context, timestamps, writes, locks);
    ahead = new ReadAhead(context, timestamps, writes, locks, known, draws);
    copies = new CopyReads(context, timestamps, writes, reads, localCopies);
    LockingGets gets = new LockingGets(context, locks, draws, ahead);
    Refresher refresher = new Refresher(context, writes, reads, locks, copies::vouchFor);
    mover =
        new SnapshotMover(context, statements, timestamps, writes, reads, known, draws, refresher);
    speculative =
        new SpeculativeLocks(context, statements, timestamps, writes, locks, ahead, mover);
    followers =
        (lock, policy, searched) ->
            new RowFollower(
                context,
                statements,
                timestamps,
                writes,
                ahead,
                gets,
                refresher,
                mover,
                lock,
                policy,
                searched);
    points =
        new PointReads(
            context,
            timestamps,
            writes,
            reads,
            locks,
            known,
            draws,
            ahead,
            gets,
            followers,
            mover,
            speculative);
    committer =
        new Committer(
            context, statements, timestamps, writes, reads, locks, draws, gets, refresher);
    preparer = () -> new Preparer(context, timestamps, writes, reads, locks, gets, refresher);
  }

  /// Returns a read-only transaction at a fixed snapshot, which knows no copies.
  ///
  /// @param home the gateway at which the id is registered
  static Transaction readerAt(Gateway gateway, NodeId home, TransactionId id, Timestamp snapshot) {
    BufferedTransaction reader =
        new BufferedTransaction(
            new TransactionContext(gateway, home, IsolationLevel.SERIALIZABLE, true), null, null);
    reader.timestamps.assume(id, snapshot);
    return reader;
  }

  @Override
  public TransactionId id() {
    return timestamps.id();
  }

  @Override
  public Timestamp readTimestamp() {
    return timestamps.read();
  }

  @Override
  public Optional<TransactionToken> token() {
    Key anchor = writes.anchor();
    TransactionId id = timestamps.idIfBegun();
    return anchor == null || id == null
        ? Optional.empty()
        : Optional.of(new TransactionToken(id, anchor));
  }

  @Override
  public IsolationLevel isolation() {
    return context.isolation;
  }

  @Override
  public boolean isReadOnly() {
    return context.readOnly;
  }

  @Override
  public boolean hasDistantNodes() {
    return context.gateway.sender().hasDistantNodes();
  }

  @Override
  public void setLockTimeout(Duration timeout) {
    context.setLockTimeout(timeout);
  }

  @Override
  public Duration lockTimeout() {
    return context.lockTimeout();
  }

  @Override
  public void limitTo(Supplier<Timestamp> limit) {
    timestamps.limitTo(limit);
  }

  @Override
  public void beginPatiently() {
    timestamps.beginPatiently();
  }

  @Override
  public void moveSnapshot() {
    if ((context.isolation == IsolationLevel.SERIALIZABLE && !timestamps.isExported())
        || (context.isolation == IsolationLevel.REPEATABLE_READ && !statements.anyHasRead())) {
      mover.move();
    }
  }

  @Override
  public <T> T withoutValidation(Supplier<T> work) {
    return reads.withoutValidation(work);
  }

  @Override
  public ExportedSnapshot exportSnapshot() {
    return timestamps.export();
  }

  @Override
  public void observe(@Nullable Consumer<RequestCost> observer) {
    context.observe(timestamps.id(), observer);
  }

  @Override
  public void watch(TransactionWatcher watcher) {
    context.watch(watcher);
    TransactionId id = timestamps.idIfBegun();
    if (id != null) {
      watcher.begun(id);
    }
  }

  @Override
  public void beginStatement() {
    context.failIfCancelled();
    writes.failIfDoomed();
    context.progress.step();
    statements.begin(writes.position(), hasWrites());
    reads.statementBegins();
    if (!ahead.statementBegins()) {
      timestamps.endSnapshot();
    }
  }

  @Override
  public void restartStatement() {
    truncate(statements.view().position());
    if (context.isolation != IsolationLevel.READ_COMMITTED && statements.isFirst()) {
      // The client has seen nothing of this first statement, so it may take a new snapshot.
      forgetReads();
    } else if (context.isolation == IsolationLevel.SERIALIZABLE) {
      reads.forgetOfStatement();
      known.forgetRecorded();
      mover.moveBetweenStatements();
    }
    reads.forgetGuardsSince(statements.firstStep());
    boolean explicit = statements.view().locksExplicitly();
    beginStatement();
    if (explicit) {
      statements.lockExplicitly();
    }
  }

  private void forgetReads() {
    reads.forgetAll();
    known.forgetRecorded();
    timestamps.discardSnapshot();
  }

  @Override
  public boolean canRestart() {
    return !ended
        && !writes.hasFlushed()
        && !timestamps.isExported()
        && context.isolation != IsolationLevel.READ_COMMITTED;
  }

  @Override
  public void restart() {
    truncate(0);
    statements.forgetAll();
    forgetReads();
    hasSetSavepoint = false;
  }

  @Override
  public void lockFirst(List<Key> keys, boolean speculatively) {
    for (Key key : keys) {
      if (speculatively) {
        speculative.hold(key);
      } else {
        var _ = points.getNewest(key, LockStrength.NO_KEY_EXCLUSIVE);
      }
    }
    timestamps.discardSnapshot();
  }

  @Override
  public boolean hasExplicitLocks() {
    return locks.areAnyExplicit();
  }

  @Override
  public void statementEnded() {
    locks.statementEnded();
  }

  @Override
  public void locksExplicitly() {
    statements.lockExplicitly();
  }

  @Override
  public <T extends @Nullable Object> T restartable(
      BooleanSupplier possible, Supplier<T> statement) {
    return statements.restartable(possible, statement);
  }

  @Override
  public StatementView suspendStatement(boolean isLocking) {
    // A lock needs the newest version of its row, which a kept snapshot may not show.
    Timestamp snapshot = isLocking ? null : timestamps.read();
    Timestamp kept = context.isolation == IsolationLevel.READ_COMMITTED ? snapshot : null;
    return new SuspendedStatement(statements, writes, statements.suspend(kept, isLocking));
  }

  @Override
  public EnclosingStatement enclose() {
    releaseHeldWrites();
    speculative.allow(null);
    Timestamp snapshot = timestamps.snapshotToKeep();
    ahead.end();
    EnclosingStatement outer = statements.enclose(snapshot);
    return () -> {
      ahead.end();
      outer.close();
    };
  }

  @Override
  public <T> T speculating(Speculation speculation, Supplier<T> statement) {
    speculative.allow(speculation);
    try {
      return speculation.locksPredicates() ? predicates().around(statement) : statement.get();
    } finally {
      speculative.allow(null);
    }
  }

  private PredicateLocks predicates() {
    if (predicates == null) {
      predicates =
          new PredicateLocks(
              context,
              statements,
              timestamps,
              writes,
              reads,
              locks,
              speculative,
              read -> copies.vouchFor(read, read.validAt()));
    }
    return predicates;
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
    if (lock != LockStrength.NONE) {
      return points.get(statements.view(), keys, lock, waitPolicy);
    }
    List<byte @Nullable []> copied = copies.get(keys, null, false);
    return copied != null ? copied : points.lookUp(statements.view(), keys, waitPolicy);
  }

  @Override
  public List<byte @Nullable []> getPart(List<Key> keys, PartOfRow part) {
    List<byte @Nullable []> copied = copies.get(keys, part, false);
    return copied != null ? copied : points.getPart(statements.view(), keys, part);
  }

  @Override
  public List<byte @Nullable []> check(List<Key> keys, LockStrength lock, WaitPolicy waitPolicy) {
    List<byte @Nullable []> copied =
        lock == LockStrength.NONE ? copies.get(keys, null, true) : null;
    return copied != null ? copied : points.check(statements.view(), keys, lock, waitPolicy);
  }

  @Override
  public List<Boolean> arePresent(List<Key> keys) {
    return copies.areAllPresent(keys)
        ? Collections.nCopies(keys.size(), true)
        : points.arePresent(statements.view(), keys);
  }

  @Override
  public boolean failIfGone(List<Key> parents, Supplier<? extends RuntimeException> violation) {
    return copies.failIfGone(parents, violation);
  }

  @Override
  public List<Boolean> forgetGone(List<Key> parents) {
    if (copies.stillHasAll(parents)) {
      return Collections.nCopies(parents.size(), true);
    }
    beginStatement();
    List<Boolean> present = get(parents).stream().map(Objects::nonNull).toList();
    for (int i = 0; i < parents.size(); i++) {
      if (!present.get(i)) {
        reads.forgetParent(parents.get(i));
      }
    }
    return present;
  }

  @Override
  public List<@Nullable KeyValue> followRows(
      List<Key> keys, LockStrength lock, WaitPolicy waitPolicy, boolean searched) {
    return context.isolation == IsolationLevel.READ_COMMITTED
        ? points.lockNewest(statements.view(), keys, lock, waitPolicy, searched)
        : KeyValue.ofPresent(keys, get(keys, lock, waitPolicy));
  }

  @Override
  public List<byte @Nullable []> claim(List<Key> keys, WaitPolicy waitPolicy) {
    return points.claim(statements.view(), keys, waitPolicy);
  }

  @Override
  public boolean awaitDeparture(Key row, Predicate<byte[]> isInTheWay) {
    // A check that the commit repeats reads at a timestamp that cannot move.
    if (timestamps.isFixed() || writes.isBuffered(row)) {
      return false;
    }
    Predicate<byte @Nullable []> stays = value -> value != null && isInTheWay.test(value);
    List<Key> keys = List.of(row);
    long step = locks.step();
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
    return context.isolation == IsolationLevel.REPEATABLE_READ
        ? points.checkNewest(keys)
        : atPresent(() -> check(keys, LockStrength.EXCLUSIVE, WaitPolicy.WAIT));
  }

  @Override
  public <T extends @Nullable Object> T atPresent(Supplier<T> checks) {
    return timestamps.atPresent(checks);
  }

  @Override
  public long moves() {
    return timestamps.moves();
  }

  @Override
  public void checkRepeatably(Runnable check, Runnable again) {
    reads.checks().run(check, again);
  }

  @Override
  public void guardRepeatably(Runnable check, int rows, @Nullable Runnable again) {
    reads.checks().runGuarding(check, rows, again);
  }

  @Override
  public void replaceChecksByGuards() {
    reads.checks().replaceByGuards();
  }

  @Override
  public long lockStep() {
    return locks.step();
  }

  @Override
  public void unlockSince(long step) {
    ahead.end();
    reads.forgetGuardsSince(step);
    locks.releaseSince(steps.undoableTo(step));
  }

  @Override
  public void unlockUnwritten(List<Key> keys, long step) {
    locks.releaseNew(keys.stream().filter(key -> !writes.isBuffered(key)).toList(), step);
  }

  @Override
  public void catchUp() {
    timestamps.endSnapshot();
    if (context.isolation == IsolationLevel.SERIALIZABLE
        && !context.readOnly
        && !timestamps.isKept()) {
      var _ = mover.tryMove();
    }
  }

  @Override
  public NewestValue getNewest(Key key, LockStrength lock) {
    ahead.end();
    return points.getNewest(key, lock);
  }

  @Override
  public ScanCursor scan(ScanSpec spec) {
    boolean isPlain = spec.lock() == LockStrength.NONE && spec.waitPolicy() == WaitPolicy.WAIT;
    CopiedIndex index = isPlain ? copies.indexOf(spec.spans().hull()) : null;
    return index == null ? scanRanges(statements.view(), spec) : scanCopy(index, spec);
  }

  private CopyScanCursor scanCopy(CopiedIndex index, ScanSpec spec) {
    ReadView view = statements.view();
    return new CopyScanCursor(
        context, timestamps, reads, copies, index, spec, rest -> scanRanges(view, rest));
  }

  private ScanCursor scanRanges(ReadView view, ScanSpec spec) {
    if (spec.lock() != LockStrength.NONE) {
      ahead.end();
    }
    return new RangeScanCursor(
        context,
        statements,
        timestamps,
        writes,
        reads,
        locks,
        known,
        draws,
        followers,
        mover,
        speculative,
        view,
        spec);
  }

  @Override
  public List<@Nullable ScanPage> firstPages(List<ScanSpec> specs) {
    @Nullable ScanPage[] pages = new @Nullable ScanPage[specs.size()];
    List<Integer> remote = new ArrayList<>();
    for (int i = 0; i < specs.size(); i++) {
      ScanSpec spec = specs.get(i);
      CopiedIndex index = copies.indexOf(spec.spans().hull());
      if (index != null && copies.willAnswer(index)) {
        pages[i] = scanCopy(index, spec).firstPage();
      } else {
        remote.add(i);
      }
    }
    if (!remote.isEmpty()) {
      List<@Nullable ScanPage> read =
          new FirstPages(
                  context,
                  writes,
                  reads,
                  statements.view(),
                  remote.stream().map(specs::get).toList())
              .read();
      for (int i = 0; i < remote.size(); i++) {
        pages[remote.get(i)] = read.get(i);
      }
    }
    return Arrays.asList(pages);
  }

  @Override
  public List<RangePart> parts(KeySpans spans) {
    List<RangePart> parts = new ArrayList<>();
    Key end = spans.hull().end();
    for (KeySpans rest = spans; rest != null; ) {
      RangeLocation range = context.locate(rest.hull().start());
      KeySpan span = range.descriptor().span();
      parts.add(
          new RangePart(
              Objects.requireNonNull(rest.within(span)),
              range.descriptor().id(),
              Objects.requireNonNullElse(range.leaseholder(), context.gateway.self())));
      rest = span.end().compareTo(end) < 0 ? rest.within(new KeySpan(span.end(), end)) : null;
    }
    return parts;
  }

  @Override
  public void addReads(List<KeySpan> spans, @Nullable ScanFilter filter, boolean guard) {
    spans.forEach(span -> reads.noteScan(span, filter, guard));
  }

  @Override
  public boolean validatesReadIn(KeySpan span) {
    return reads.validatedSpans().stream().anyMatch(read -> read.span().overlaps(span));
  }

  @Override
  public void useCopies(CopyLocks copyLocks) {
    copies.lockWith(copyLocks);
  }

  @Override
  public void withoutCopies(Runnable work) {
    copies.bypass(work);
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
  public boolean readAhead(List<KeyRead> upcoming) {
    return ahead.fetch(copies.toFetch(upcoming));
  }

  @Override
  public boolean keepReadAhead() {
    return ahead.keep();
  }

  @Override
  public void endReadAhead() {
    ahead.end();
  }

  @Override
  public void put(Key key, byte[] value, @Nullable Timestamp readAt) {
    beforeWrite(key);
    copies.notePut(key);
    writes.admit(key, value);
    writes.put(key, value, reads.guards().handToWrite(key, readAt));
    writes.flushIfFull(locks);
  }

  @Override
  public void putRemoval(Key key) {
    beforeWrite(key);
    copies.notePut(key);
    writes.admitDeletion(key);
    writes.put(key, new byte[0], reads.guards().handToWrite(key, null));
    writes.flushIfFull(locks);
  }

  @Override
  public void insert(Key key, byte[] value) {
    beforeWrite(key);
    copies.notePut(key);
    writes.admit(key, value);
    WriteBuffer.Write own = writes.visible(key, Integer.MAX_VALUE);
    if (own == null) {
      if (known.isLockedAndAbsent(key)) {
        // If a row exists at the commit, the lock was lost. That is a conflict, not a duplicate
        // key.
        writes.put(key, value, reads.guards().handToWrite(key, timestamps.read()));
      } else {
        reads.guards().forget(key, steps.lastUndoPoint()); // the condition replaces the guard
        writes.insert(key, value);
      }
    } else {
      byte[] existing = own.value();
      if (existing != null) {
        throw new ConditionFailedException(key, existing);
      }
      writes.put(key, value, null); // this transaction deleted the row
    }
    writes.flushIfFull(locks);
  }

  @Override
  public void delete(Key key, @Nullable Timestamp readAt) {
    beforeWrite(key);
    writes.admitDeletion(key);
    WriteBuffer.Write own = writes.visible(key, Integer.MAX_VALUE);
    if (own != null && own.onlyIfAbsent()) {
      // The delete replaces an insert whose uniqueness condition has not been checked yet.
      byte[] existing = points.getIgnoringBuffer(key);
      if (existing != null) {
        throw new ConditionFailedException(key, existing);
      }
      writes.deleteChecked(key);
    } else {
      writes.put(key, null, reads.guards().handToWrite(key, readAt));
    }
    if (readAt != null) {
      writes.vacate(key, RowOutcome.Gone.DELETED);
    }
    writes.flushIfFull(locks);
  }

  @Override
  public void moved(Key from, RowOutcome outcome) {
    writes.vacate(from, outcome);
    writes.flushIfFull(locks);
  }

  @Override
  public boolean upgradeLocks(List<Key> rows, Set<Key> leaving, long step) {
    return timestamps.atPresent(
        () -> new LockUpgrade(this, timestamps, locks, leaving, step).run(rows));
  }

  private void beforeWrite(Key key) {
    if (context.readOnly) {
      throw new AssertionError("a write in a read-only transaction");
    }
    if (ended) {
      throw new AssertionError("a write after the end");
    }
    writes.failIfDoomed();
    copies.noteWrite(key);
    context.watcher().writes(key);
    locks.changes(key);
  }

  @Override
  public void flush() {
    writes.flush(locks);
  }

  @Override
  public long bufferBytesMax() {
    return context.gateway.limits().bufferBytesMax();
  }

  @Override
  public void holdWrites(@Nullable HeldWrites held) {
    heldWrites = held;
  }

  @Override
  public @Nullable HeldWrites heldWrites() {
    return heldWrites;
  }

  @Override
  public void releaseHeldWrites() {
    HeldWrites held = heldWrites;
    if (held != null) {
      heldWrites = null;
      held.release();
    }
  }

  @Override
  public boolean hasWrites() {
    return !writes.isEmpty();
  }

  @Override
  public Savepoint savepoint() {
    releaseHeldWrites();
    hasSetSavepoint = true;
    statements.mark(writes.position());
    return new Savepoint(writes.position(), steps.markUndoPoint());
  }

  @Override
  public boolean hasSetSavepoint() {
    return hasSetSavepoint;
  }

  @Override
  public void rollbackTo(Savepoint savepoint) {
    truncate(savepoint.sequence());
    statements.unmarkAfter(savepoint.sequence());
    unlockSince(savepoint.step());
  }

  @Override
  public void release(Savepoint savepoint) {
    statements.unmark(savepoint.sequence());
  }

  private void truncate(int position) {
    heldWrites = null;
    ahead.end();
    writes.truncate(position);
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
    timestamps.releaseKept();
    if (hasWrites()) {
      copies.beforeCommit();
    }
    ended = true;
    try {
      ahead.end();
      if (context.cancellation.isCancelled()) {
        writes.abandon();
        context.failIfCancelled();
      }
      context.progress.step();
      writes.leaveTraces();
      return committer.commit();
    } catch (RuntimeException e) {
      speculative.end(true);
      locks.releaseAll();
      throw e;
    } finally {
      speculative.end(false);
      deregister();
    }
  }

  @Override
  public void prepare(Function<TransactionToken, KeyValue> listing) {
    if (ended) {
      throw new AssertionError("a second end of a transaction");
    }
    context.beginPrepare();
    releaseHeldWrites();
    timestamps.releaseKept();
    copies.beforePrepare();
    context.failIfCancelled();
    ended = true;
    try {
      ahead.end();
      writes.leaveTraces();
      preparer.get().prepare(listing);
    } finally {
      speculative.end(true);
      locks.releaseAll();
      deregister();
    }
  }

  @Override
  public PointWriteResult writeAndCommit(Key key, byte[] program) {
    beforeWrite(key);
    if (!writes.isBufferEmpty() || !locks.isEmpty() || statements.runningHasRead()) {
      throw new AssertionError("a write program is the whole of its transaction");
    }
    context.failIfCancelled();
    if (copies.mustBeRevoked()) {
      return new PointWriteResult.Declined();
    }
    if (!context.gateway.sender().writeGate().isOpen(key)) {
      return new PointWriteResult.Declined(); // the regular path still admits deletes
    }
    PointWriteResult result = new PointWriter(context, timestamps, draws, key, program).run();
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
      ahead.end();
      writes.abandon();
      speculative.end(true);
      locks.releaseAll();
      deregister();
    }
  }

  private void deregister() {
    context.watcher().ended();
    context.watch(TransactionWatcher.NOBODY); // the session reuses the watcher
    TransactionId id = timestamps.idIfBegun();
    if (id != null) {
      context.gateway.registry().deregister(id);
    }
  }

  @Override
  public void cancel() {
    context.cancellation.cancel();
  }

  @Override
  public void clearCancel() {
    context.cancellation.clear();
  }

  @Override
  public String toString() {
    TransactionId id = timestamps.idIfBegun();
    return id == null ? "transaction without a begin" : id.toString();
  }
}
