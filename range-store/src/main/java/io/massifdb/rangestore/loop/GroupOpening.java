package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.raft.HardState;
import io.massifdb.raft.RaftNode;
import io.massifdb.rangestore.log.GroupLog;
import io.massifdb.rangestore.log.RaftLogStore;
import io.massifdb.rangestore.replication.AppliedState;
import io.massifdb.rangestore.replication.RangeStateMachine;
import io.massifdb.rangestore.replication.RemovedReplica;
import io.massifdb.rangestore.replication.ReplicaFactory;
import io.massifdb.rangestore.replication.ReplicaGroup;
import io.massifdb.rangestore.snapshot.SnapshotPart;
import io.massifdb.rangestore.snapshot.StagedSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Opens groups from the engine and the log, and reconciles the two.
final class GroupOpening {
  private final RaftLoop loop;
  private final Engine engine;
  private final RaftLogStore log;
  private final ReplicaFactory replicas;
  private final LostState lostState;

  /// Ranges whose group or log is being created, which only one thread at a time may do.
  private final Set<RangeId> claimed = ConcurrentHashMap.newKeySet();

  GroupOpening(RaftLoop loop, Engine engine, RaftLogStore log, ReplicaFactory replicas) {
    this.loop = loop;
    this.engine = engine;
    this.log = log;
    this.replicas = replicas;
    this.lostState = new LostState(loop);
  }

  LostState lostState() {
    return lostState;
  }

  void openAll() {
    loop.absorptions().load();
    for (RangeId range : persisted()) {
      if (open(range).isEmpty()) {
        deleteRemains(range);
      }
    }
  }

  private List<RangeId> persisted() {
    List<RangeId> ranges = new ArrayList<>();
    try (EngineIterator it = AppliedState.all(engine)) {
      for (it.seekToFirst(); it.isValid(); it.next()) {
        ranges.add(AppliedState.rangeOf(it.key()));
      }
    }
    return ranges;
  }

  /// Deletes the data of a replica after a crash between its tombstone and that deletion.
  private void deleteRemains(RangeId range) {
    AppliedState state = AppliedState.read(engine, range).orElseThrow();
    RangeStateMachine machine = replicas.open(new RemovedReplica(range, state.replicaId()));
    StagedSnapshot.deleteState(engine, range, machine);
    machine.destroyed();
  }

  /// Opens the group whose first state was just written to the engine. Empty when a replica with
  /// this or a higher id was destroyed on this store: then the range's data must be deleted again.
  Optional<ReplicaGroup> open(RangeId range) {
    while (!claimed.add(range)) {
      Thread.onSpinWait(); // the loop's thread holds the claim, and never blocks while it does
    }
    try {
      return openClaimed(range);
    } finally {
      claimed.remove(range);
    }
  }

  private Optional<ReplicaGroup> openClaimed(RangeId range) {
    Group present = loop.present(range);
    if (present != null) {
      return Optional.of(present.handle());
    }
    AppliedState applied =
        AppliedState.read(engine, range)
            .orElseThrow(() -> new AssertionError("no state of " + range + " in the engine"));
    if (applied.replicaId() <= loop.highestRemovedReplica(range)) {
      return Optional.empty();
    }
    return Optional.of(loop.add(new Group(loop, logOf(range, applied), applied)).handle());
  }

  /// Runs the action unless the range has a group, or another thread is opening one.
  void ifAbsent(RangeId range, Runnable action) {
    if (claimed.add(range)) {
      try {
        if (loop.present(range) == null) {
          action.run();
        }
      } finally {
        claimed.remove(range);
      }
    }
  }

  /// The group's log, made to agree with what the engine holds.
  private GroupLog logOf(RangeId range, AppliedState applied) {
    boolean first =
        applied.index() == RaftLoop.FIRST_INDEX && applied.term() == RaftLoop.FIRST_TERM;
    Optional<GroupLog> found = log.group(range);
    if (found.isEmpty()) {
      if (!first) {
        throw new AssertionError("the Raft log has lost " + range + ", applied up to " + applied);
      }
      return log.create(range, applied.replicaId(), RaftLoop.FIRST_INDEX, RaftLoop.FIRST_TERM);
    }
    GroupLog group = found.get();
    if (group.replicaId() != applied.replicaId()) {
      throw new AssertionError(
          range + ": log of replica " + group.replicaId() + ", state of " + applied.replicaId());
    }
    if (group.term(applied.index()) != applied.term()) {
      boolean empty = group.lastIndex() == 0;
      if (!group.installing(applied.index(), applied.term()) && !(first && empty)) {
        throw new AssertionError(
            "the Raft log of %s has entries %d to %d, the engine is at %d of term %d"
                .formatted(
                    range, group.firstIndex(), group.lastIndex(), applied.index(), applied.term()));
      }
      resetNow(range, group, applied);
    }
    return group;
  }

  /// Resets the log after a crash between the installation of a snapshot and that reset.
  private void resetNow(RangeId range, GroupLog group, AppliedState applied) {
    HardState state = hardStateAfterSnapshot(group.hardState(), applied.index(), applied.term());
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    log.reset(range, state, applied.index(), applied.term(), () -> done.complete(true));
    await(done);
  }

  /// Returns the hard state for a log that restarts after a snapshot. The term and vote are kept.
  static HardState hardStateAfterSnapshot(HardState stored, long index, long term) {
    long current = Math.max(stored.term(), term);
    return new HardState(current, current == stored.term() ? stored.vote() : RaftNode.NONE, index);
  }

  private void await(CompletableFuture<Boolean> done) {
    try {
      while (!loop.seams().clock().await(done, loop.settings().promise())) {
        if (loop.hasFailed()) {
          throw new LoopEnded();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new LoopEnded();
    }
  }

  /// Whether this store accepts the snapshot. It does not while the range's earlier replica is
  /// still being removed, because that one's worker would delete the new replica's data.
  boolean admits(SnapshotPart.Begin begin) {
    if (lostState.isUnderWay(begin.range())
        || begin.to() <= loop.highestRemovedReplica(begin.range())
        || loop.absorptions().of(begin.range()).isPresent()
        || loop.anyLeftover(group -> group.range().equals(begin.range()))
        || overlapsPendingSnapshot(begin)
        || !replicas.admits(begin.descriptor(), begin.to(), begin.absorbed())
        || loop.reserved().overlap(begin.descriptor().span())) {
      return false;
    }
    Group group = loop.present(begin.range());
    if (group == null) {
      return begin.descriptor().replica(begin.to()).isPresent();
    }
    if (begin.to() > group.replicaId()) {
      group.leave(); // a store has one replica of a range: the older one was removed
    }
    return group.replicaId() == begin.to();
  }

  /// Whether a pending snapshot of another range overlaps the span, as can happen around a split or
  /// merge. That range's replica does not show its new span until the snapshot is installed.
  private boolean overlapsPendingSnapshot(SnapshotPart.Begin begin) {
    Predicate<Group> overlaps =
        group ->
            !group.range().equals(begin.range()) && group.hasSnapshotIn(begin.descriptor().span());
    return loop.anyGroup(overlaps) || loop.anyLeftover(overlaps);
  }

  /// Hands a snapshot to its group, and creates the group if needed.
  boolean receive(NodeId from, StagedSnapshot staged) {
    RangeId range = staged.begin().range();
    if (!claimed.add(range)) {
      return false; // a split is creating the replica; the next attempt will find it
    }
    try {
      return admits(staged.begin()) && receiveClaimed(from, staged);
    } finally {
      claimed.remove(range);
    }
  }

  private boolean receiveClaimed(NodeId from, StagedSnapshot staged) {
    SnapshotPart.Begin begin = staged.begin();
    Group group = loop.present(begin.range());
    if (group == null) {
      Optional<GroupLog> found = log.group(begin.range());
      if (found.isPresent() && found.get().replicaId() != begin.to()) {
        log.destroy(begin.range(), found.get().replicaId(), this::nothing);
        return false; // an earlier member that never got its snapshot; the next attempt succeeds
      }
      if (found.isPresent() && found.get().lastIndex() > 0) {
        return lostState.restore(from, staged, found.get());
      }
      GroupLog empty = found.orElseGet(() -> log.create(begin.range(), begin.to(), 0, 0));
      AppliedState nothingApplied = new AppliedState(begin.to(), 0, 0, ConfigurationState.EMPTY);
      group = loop.add(new Group(loop, empty, nothingApplied));
    }
    group.addresses().learn(begin.from(), from);
    group.offer(staged);
    return true;
  }

  private void nothing() {}
}
