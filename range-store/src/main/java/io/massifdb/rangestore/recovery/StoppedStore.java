package io.massifdb.rangestore.recovery;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.concurrency.PreparedLock;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.erasures.ErasingEngine;
import io.massifdb.rangestore.erasures.Erasure;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.log.GroupLog;
import io.massifdb.rangestore.log.RaftLogStore;
import io.massifdb.rangestore.loop.RaftLoop;
import io.massifdb.rangestore.loop.StoredGroups;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.mvcc.RowCacheSettings;
import io.massifdb.rangestore.mvcc.RunCut;
import io.massifdb.rangestore.mvcc.StoreCaches;
import io.massifdb.rangestore.state.FirstState;
import io.massifdb.rangestore.state.StoredRange;
import io.massifdb.rangestore.versions.RangeHistory;
import io.massifdb.rangestore.versions.Version;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The engine and the Raft log of a stopped node, brought up to what the log knows to be committed.
/// Every method changes them, so they must be copies. Confined to one thread.
public final class StoppedStore {
  private final NodeId node;
  private final Engine engine;
  private final RaftLogStore log;
  private final StoreCaches caches;

  /// @param snapshots the disk with the snapshots that were being installed
  public StoppedStore(NodeId node, Engine stored, RaftLogStore log, Disk snapshots, Clock clock)
      throws IOException {
    this.node = node;
    this.engine = new ErasingEngine(stored);
    this.log = log;
    this.caches = new StoreCaches(clock, RowCacheSettings.DEFAULT, engine);
    StoredGroups.completeInstallations(engine, snapshots);
    Deque<RangeId> open = new ArrayDeque<>(StoredGroups.all(engine));
    for (RangeId range = open.poll(); range != null; range = open.poll()) {
      catchUp(range, open::add);
    }
  }

  private void catchUp(RangeId range, Consumer<RangeId> born) {
    StoredGroups.Applied applied = StoredGroups.read(engine, range).orElse(null);
    if (applied == null) {
      return; // its neighbour has just absorbed it
    }
    if (applied.replicaId() <= log.destroyedReplica(range)) {
      WriteBatch remains = new WriteBatch();
      StoredRange.read(engine, range)
          .ifPresent(it -> FirstState.deleteAll(it.descriptor(), remains));
      StoredGroups.delete(range, remains);
      engine.write(remains);
      return;
    }
    GroupLog entries = logOf(range, applied);
    if (entries != null) {
      apply(entries, Math.min(entries.hardState().commit(), entries.lastIndex()), born);
    }
  }

  private @Nullable GroupLog logOf(RangeId range, StoredGroups.Applied applied) {
    return log.group(range)
        .filter(it ->
            it.replicaId() == applied.replicaId() && it.term(applied.index()) == applied.term())
        .orElse(null);
  }

  private void apply(GroupLog entries, long upTo, Consumer<RangeId> born) {
    StoredGroups.apply(
        engine, entries, OfflineMachine.open(entries.range(), node, engine, caches, born), upTo);
  }

  private LogTail tail(RangeId range) {
    StoredGroups.Applied applied = StoredGroups.read(engine, range).orElseThrow();
    return LogTail.of(applied, logOf(range, applied));
  }

  private void applyTail(RangeId range) {
    GroupLog entries = logOf(range, StoredGroups.read(engine, range).orElseThrow());
    if (entries != null) {
      apply(entries, tail(range).usableIndex(), _ -> {});
    }
  }

  private StoredRange stored(RangeId range) {
    return StoredRange.read(engine, range).orElseThrow();
  }

  /// Returns the replicas by range id. It applies the usable log tails, so the store cannot be
  /// rewritten afterwards.
  public List<SurveyedReplica> survey() {
    List<SurveyedReplica> replicas = new ArrayList<>();
    for (RangeId range : StoredGroups.all(engine)) {
      StoredGroups.Applied applied = StoredGroups.read(engine, range).orElseThrow();
      StoredRange state = stored(range);
      LogTail tail = tail(range);
      applyTail(range);
      replicas.add(
          new SurveyedReplica(
              node,
              state.descriptor(),
              applied.replicaId(),
              applied.members(),
              tail,
              state.isMerging() || tail.merges(),
              stored(range).closed(),
              UnfinishedTransaction.in(engine, state.descriptor().span())));
    }
    return replicas;
  }

  /// False if the node has run since that survey.
  public boolean isAsSurveyed(List<SurveyedReplica> surveyed) {
    return StoredGroups.all(engine).equals(surveyed.stream().map(SurveyedReplica::range).toList())
        && surveyed.stream()
            .allMatch(it ->
                tail(it.range()).equals(it.tail())
                    && stored(it.range()).descriptor().equals(it.descriptor()));
  }

  /// Carries out this node's part of the plan. It is durable once the engine and the log are
  /// closed.
  public void rewrite(RangePlan plan) {
    NavigableMap<Key, RangePlan.Part> own = new TreeMap<>();
    WriteBatch firstStates = new WriteBatch();
    for (RangePlan.Part part : plan.parts()) {
      RangeDescriptor next = part.next();
      if (next != null && next.replicaOn(node).isPresent()) {
        own.put(part.span().start(), part);
        begin(next, part.source(), firstStates);
      }
    }
    own.values().forEach(this::cutRuns);
    WriteBatch batch = new WriteBatch();
    for (RangeId range : plan.replaced()) {
      StoredRange.read(engine, range).ifPresent(old -> end(old.descriptor(), own, batch));
      log.destroy(range, plan.replicaId() - 1, () -> {});
    }
    batch.append(firstStates);
    engine.write(batch);
  }

  private void begin(RangeDescriptor next, @Nullable SurveyedReplica source, WriteBatch into) {
    if (source == null) {
      FirstState.deleteAll(next, into);
      FirstState.write(next, into);
    } else {
      applyTail(source.range());
      stored(source.range()).writeAs(next, into);
      RangeHistory.storedIn(engine, source.range()).split(next.id(), into);
    }
    RaftLoop.writeFirstState(next, next.replicas().getFirst().replicaId(), into);
  }

  /// A stale replica may keep only a part of its keys, and no run or lock may cross the ends of
  /// that part.
  private void cutRuns(RangePlan.Part part) {
    SurveyedReplica source = part.source();
    if (source == null || source.span().equals(part.span())) {
      return;
    }
    for (Key boundary : List.of(part.span().start(), part.span().end())) {
      IntentIndex index = new IntentIndex();
      index.rebuild(engine, source.span());
      MvccWriter writer = new MvccWriter();
      RunCut.at(boundary, new MvccReader(engine, index), writer);
      Erasure.cutAt(boundary, engine, writer.batch());
      PreparedLock.cutAt(boundary, source.span(), engine, writer.batch());
      engine.write(writer.batch());
    }
  }

  /// Deletes a replica, except for the rows that this node's new ranges keep.
  private static void end(
      RangeDescriptor old, NavigableMap<Key, RangePlan.Part> kept, WriteBatch into) {
    RangeId id = old.id();
    for (KeySpan rest : RangePlan.uncovered(old.span(), kept)) {
      FirstState.deleteAll(
          new RangeDescriptor(id, rest, old.replicas(), old.nextReplicaId(), old.epoch()), into);
    }
    Stream.of(
            LocalKeys.rangeState(id),
            LocalKeys.lastCommand(id),
            LocalKeys.leftLocks(id),
            LocalKeys.historyThreshold(id))
        .forEach(key -> into.delete(Family.META, key.bytes()));
    StoredGroups.delete(id, into);
  }

  /// The newest committed value of each key of the span that has one.
  public List<KeyValue> values(KeySpan span) {
    MvccReader reader = new MvccReader(engine, new IntentIndex());
    List<KeyValue> values = new ArrayList<>();
    try (EngineIterator it =
        engine.iterator(Family.DATA, span.start().bytes(), span.end().bytes())) {
      for (it.seekToFirst(); it.isValid(); ) {
        Key key = new Key(Arrays.copyOf(it.key(), it.key().length - Long.BYTES));
        Version newest = reader.newestAtOrBelow(key, Timestamp.MAX);
        if (newest != null && newest.value() != null) {
          values.add(new KeyValue(key, newest.value()));
        }
        it.seek(key.prefixEnd().bytes());
      }
    }
    return values;
  }
}
