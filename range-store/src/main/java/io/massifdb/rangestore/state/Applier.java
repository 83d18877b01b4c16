package io.massifdb.rangestore.state;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.mvcc.AbsentKeys;
import io.massifdb.rangestore.mvcc.Ingestion;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.RangeCaches;
import io.massifdb.rangestore.mvcc.StoreCaches;
import io.massifdb.rangestore.replication.ApplyResult;
import io.massifdb.rangestore.replication.EngineSpan;
import io.massifdb.rangestore.replication.RangeStateMachine;
import io.massifdb.rangestore.versions.RangeHistory;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Applies a range's commands in log order, identically on every replica. It checks the term, epoch
/// and sequence, adds the command's writes and the next [RangeState] to the engine batch, and
/// updates the caches and the intent index once the engine holds that.
///
/// Written by one apply worker; `state` is read by all threads.
public final class Applier implements RangeStateMachine {
  private final RangeId range;
  private final Engine engine;
  private final Listener listener;
  private final IntentIndex intents;
  private final RangeHistory history;
  private final RangeCaches caches;
  private volatile @Nullable RangeState state;
  private volatile Timestamp newestApplied = Timestamp.ZERO;
  private volatile Timestamp closed = Timestamp.ZERO;
  private volatile MergeState mergeInEngine = new MergeState.None();
  private final AtomicInteger installations = new AtomicInteger();
  private final AtomicReference<RangeCaches.@Nullable Pending> replacement =
      new AtomicReference<>();
  private final StatePin pin = new StatePin();

  /// Notifies the replica. It is called outside of the engine's write, and must not block for long.
  public interface Listener {
    void intentGone(Key key);

    /// A run of intents with this span was removed.
    void runGone(KeySpan span);

    void commandApplied();

    /// All versions of [lower, upper) were deleted.
    void cleared(byte[] lower, byte[] upper);

    /// Adds the first state of the right side's group to the batch of the split.
    void splitting(RangeDescriptor right, WriteBatch into);

    /// The engine holds both sides now.
    void split(RangeDescriptor left, RangeDescriptor right);

    void descriptorChanged(RangeDescriptor next);

    /// Adds to the batch the takeover of the right side, which is frozen for this merge attempt.
    void absorbing(RangeDescriptor right, Timestamp attempt, WriteBatch into);

    /// The engine holds both as one range.
    void absorbed(RangeDescriptor whole, RangeDescriptor right);

    void leadershipChanged(long term, boolean leader);

    void leaseAcquired(long term);

    /// The range's data is about to be deleted from the engine.
    void leaving();

    void destroyed();
  }

  public Applier(
      RangeId range, Engine engine, StoreCaches shared, IntentLimits limits, Listener listener) {
    intents = new IntentIndex(limits);
    this.range = range;
    this.engine = engine;
    this.listener = listener;
    history = new RangeHistory(range, shared.deadSpans());
    caches = shared.ofRange(new Extent());
    load();
  }

  /// Null before the first snapshot arrived.
  public @Nullable RangeState stateOrNull() {
    return state;
  }

  public RangeState state() {
    RangeState present = state;
    if (present == null) {
      throw new AssertionError("replica without state: " + range);
    }
    return present;
  }

  public StatePin pin() {
    return pin;
  }

  public RangeHistory history() {
    return history;
  }

  /// Returns a reader of the engine's current state.
  public MvccReader reader() {
    return new MvccReader(engine, intents, history, caches.newest());
  }

  public RangeCaches caches() {
    return caches;
  }

  public IntentIndex intents() {
    return intents;
  }

  /// Returns an upper bound for all timestamps written by commands since this replica was opened
  /// (R7).
  public Timestamp newestApplied() {
    return newestApplied;
  }

  /// Returns the timestamp up to which the engine and the intent index hold everything that will
  /// ever be written. Unlike [RangeState#closed], it advances only after the engine write.
  public Timestamp closed() {
    return closed;
  }

  /// Returns the merge state that the engine holds. [RangeState#merge] can be slightly ahead of it.
  public MergeState mergeInEngine() {
    return mergeInEngine;
  }

  /// Returns a counter that rises before and after each snapshot installation, so it is odd during
  /// one.
  public int installations() {
    return installations.get();
  }

  @Override
  public ApplyResult apply(long index, long term, byte[] encoded, WriteBatch into) {
    pin.pinIfReached(index, engine);
    Command command = Command.decode(encoded);
    RangeState before = state();
    String refusal = refusal(before, command, term);
    if (refusal != null) {
      return ApplyResult.refused(refusal);
    }
    RangeStatistics statistics = statisticsAfter(command, before.statistics());
    Ingestion.SstFile file = command.file();
    if (file != null) {
      history.flushMoves(engine);
      // A restart may ingest the file a second time, which changes nothing.
      RangeCaches.Pending ingestion = caches.replacing(file.span(), command.newest());
      engine.ingest(file.content());
      ingestion.done();
    }
    RangeState next =
        before.after(command.term(), command.sequence(), command.closed(), statistics);
    Command.Effects effects = command.effects();
    if (effects.raisesThresholds()) {
      next = next.withThresholds(effects.gcThreshold(), effects.recordThreshold());
      caches.collectsBelow(next.gcThreshold());
    }
    RangeDescriptor descriptor = effects.descriptor();
    if (descriptor != null) {
      next = next.with(descriptor);
    }
    if (effects.unsplits() || effects.keepsStart()) {
      next = next.withKept(effects.keepsStart());
    }
    MergeChange merge = effects.merge();
    if (merge != null) {
      next = merge.apply(next);
    }
    if (merge instanceof MergeChange.Absorb absorb) {
      absorb(absorb, into);
    }
    WriteBatch writes = writesOf(command);
    into.append(writes);
    history.follow(writes);
    RangeCaches.Pending pending = caches.writing(term, writes);
    writeState(effects, next, into);
    RangeDescriptor right = effects.right();
    if (right != null) {
      RangeStatistics rest =
          before.statistics().minus(statistics).withEstimates(statistics.estimates());
      next.ofRightSide(right, effects.byHand(), rest).writeTo(into);
      history.split(right.id(), into);
      listener.splitting(right, into);
    }
    state = next;
    newestApplied = Timestamp.max(newestApplied, command.newest());
    return ApplyResult.accepted(null, () -> applied(command, writes, pending));
  }

  private WriteBatch writesOf(Command command) {
    WriteBatch carried = WriteBatch.decode(command.writes());
    if (command.derived().isEmpty()) {
      return carried;
    }
    WriteBatch all = new WriteBatch();
    command.derived().forEach(part -> part.addTo(all, engine, intents));
    all.append(carried);
    return all;
  }

  private static RangeStatistics statisticsAfter(Command command, RangeStatistics before) {
    RangeStatistics carried = command.statistics();
    if (carried == null) {
      // This matches a replica that applied the command with a release that kept no statistics.
      return RangeStatistics.UNKNOWN;
    }
    if (command.effects().right() == null) {
      return before.plus(carried);
    }
    // A split carries the left side's share, which is an estimate unless the left side keeps
    // everything.
    return carried.equals(before) && !before.isEstimate() ? carried : carried.withEstimates(1);
  }

  /// Absorbs the right side, which every store has confirmed to be frozen. Its intents are indexed
  /// before the new state exposes its keys.
  private void absorb(MergeChange.Absorb absorb, WriteBatch into) {
    RangeDescriptor right = absorb.right();
    listener.absorbing(right, absorb.attempt(), into);
    into.delete(Family.META, LocalKeys.rangeState(right.id()).bytes());
    into.delete(Family.META, LocalKeys.lastCommand(right.id()).bytes());
    into.delete(Family.META, LocalKeys.leftLocks(right.id()).bytes());
    history.absorb(right.id(), engine, into);
    intents.absorb(engine, right.span());
    caches.merging(right.span(), absorb.mark());
    newestApplied = Timestamp.max(newestApplied, absorb.mark());
  }

  @Override
  public boolean needsEarlierWrites(byte[] command) {
    return Command.hasFile(command) || Command.hasDerivedWrites(command) || pin.isMarker(command);
  }

  @Override
  public boolean isSlowToApply(byte[] command) {
    return Command.hasDerivedWrites(command);
  }

  @Override
  public boolean needsSettledMembers(byte[] command) {
    return Command.decode(command).effects().needsSettledMembers();
  }

  /// Returns why the command must not apply, or null. It depends only on replicated state.
  private static @Nullable String refusal(RangeState state, Command command, long term) {
    if (command.term() != term) {
      return "evaluated in another term";
    }
    if (!command.epoch().equals(state.descriptor().epoch())) {
      return "evaluated in another epoch";
    }
    if (state.isRepeated(command.term(), command.sequence())) {
      return "applied before";
    }
    return mergeRefusal(state, command.effects());
  }

  private static @Nullable String mergeRefusal(RangeState state, Command.Effects effects) {
    MergeChange change = effects.merge();
    if (change != null) {
      return change.refusal(state);
    }
    if (state.isFrozen()) {
      return "the range is frozen";
    }
    return effects.descriptor() != null && !(state.merge() instanceof MergeState.None)
        ? "the range is being merged"
        : null;
  }

  private void writeState(Command.Effects effects, RangeState next, WriteBatch into) {
    if (effects.changesState()) {
      into.put(Family.META, LocalKeys.rangeState(range).bytes(), next.encode());
    }
    into.put(Family.META, LocalKeys.lastCommand(range).bytes(), next.encodeLastCommand());
  }

  private void applied(Command command, WriteBatch writes, RangeCaches.Pending pending) {
    pending.done();
    if (command.touchesIntents()) {
      intents.follow(engine, writes, listener::intentGone).forEach(listener::runGone);
    }
    if (command.closed().isAfter(closed)) {
      closed = command.closed();
    }
    if (command.deletesSpans()) {
      writes.forEach(new DeletedSpans());
    } else {
      writes.forEachRangeDeletion(history::followRangeDeletion);
    }
    MergeChange merge = command.effects().merge();
    if (merge != null) {
      mergeInEngine = state().merge();
    }
    if (merge instanceof MergeChange.Absorb absorb) {
      listener.absorbed(state().descriptor(), absorb.right());
    }
    RangeDescriptor next = command.effects().descriptor();
    RangeDescriptor right = command.effects().right();
    if (next != null && right != null) {
      intents.retain(next.span());
      listener.split(next, right);
    } else if (next != null) {
      listener.descriptorChanged(next);
    }
    listener.commandApplied();
  }

  private final class Extent implements AbsentKeys.Extent {
    @Override
    public KeySpan span() {
      return state().span();
    }

    @Override
    public RangeStatistics statistics() {
      return state().statistics();
    }
  }

  private final class DeletedSpans implements WriteBatch.Visitor {
    @Override
    public void put(Family family, byte[] key, byte[] value) {}

    @Override
    public void delete(Family family, byte[] key) {}

    @Override
    public void deleteRange(Family family, byte[] from, byte[] to) {
      if (family == Family.DATA) {
        listener.cleared(from, to);
      }
    }
  }

  @Override
  public Optional<RangeDescriptor> descriptor() {
    RangeState present = state;
    return present == null ? Optional.empty() : Optional.of(present.descriptor());
  }

  @Override
  public List<EngineSpan> spans() {
    RangeState present = state;
    return present == null ? List.of() : LocalKeys.spansOf(present.descriptor());
  }

  @Override
  public long bytesMin() {
    // Intents do not count, because a run stores them in less space than they are counted with.
    RangeStatistics statistics = state().statistics();
    return statistics.isEstimate() ? 0 : statistics.versionBytes();
  }

  @Override
  public Optional<RangeId> absorbed() {
    RangeState present = state;
    return present == null ? Optional.empty() : Optional.ofNullable(present.absorbed());
  }

  @Override
  public void installing() {
    beginReplacement();
    installations.incrementAndGet();
  }

  @Override
  public void installed(long index, long term) {
    load();
    // The snapshot may cover other keys than the state before it.
    caches.replacing(state().span(), Timestamp.MAX).done();
    endReplacement();
    installations.incrementAndGet();
  }

  /// Announces that a snapshot or the replica's removal takes away all its data.
  private void beginReplacement() {
    RangeState present = state;
    KeySpan span = present == null ? KeySpan.of(Key.MIN) : present.span();
    RangeCaches.Pending earlier = replacement.getAndSet(caches.replacing(span, Timestamp.MAX));
    if (earlier != null) {
      earlier.done();
    }
  }

  private void endReplacement() {
    RangeCaches.Pending pending = replacement.getAndSet(null);
    if (pending != null) {
      pending.done();
    }
  }

  private void load() {
    history.load(engine);
    RangeState read = RangeState.read(engine, range);
    state = read;
    if (read != null) {
      intents.rebuild(engine, read.span());
      caches.collectsBelow(read.gcThreshold());
      closed = read.closed();
      mergeInEngine = read.merge();
    }
  }

  @Override
  public void leadershipChanged(long term, boolean leader) {
    listener.leadershipChanged(term, leader);
  }

  @Override
  public void leaseAcquired(long term) {
    listener.leaseAcquired(term);
  }

  @Override
  public void leaving() {
    beginReplacement();
    listener.leaving();
  }

  @Override
  public void destroyed() {
    endReplacement();
    caches.close();
    listener.destroyed();
  }
}
