package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.raft.Message;
import io.massifdb.raft.Snapshot;
import io.massifdb.rangestore.log.Steps;
import io.massifdb.rangestore.replication.AppliedState;
import io.massifdb.rangestore.replication.EngineSpan;
import io.massifdb.rangestore.replication.RaftActivity;
import io.massifdb.rangestore.replication.RangeStateMachine;
import io.massifdb.rangestore.snapshot.StagedSnapshot;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Installs a received snapshot: it logs a begin record, writes the engine, and logs a reset record
/// (docs/internals/formats/raft-log.md). The core's other writes wait meanwhile. Confined to the
/// loop's thread, except where noted.
final class SnapshotInstallation {
  private final RaftLoop loop;
  private final Group group;
  private final Deque<Message.StorageAppend> held = new ArrayDeque<>();
  private @Nullable StagedSnapshot offered;
  private @Nullable StagedSnapshot installing;
  private boolean underWay;

  SnapshotInstallation(RaftLoop loop, Group group) {
    this.loop = loop;
    this.group = group;
  }

  boolean isIdle() {
    return offered == null && !underWay;
  }

  /// Whether a received snapshot that is not installed yet overlaps the span. There may be two,
  /// from before and after a split.
  boolean overlaps(KeySpan span) {
    return Stream.concat(Stream.ofNullable(installing), Stream.ofNullable(offered))
        .anyMatch(staged -> staged.begin().descriptor().span().overlaps(span));
  }

  /// Offers a completely received snapshot. The core decides whether to install it.
  void offer(StagedSnapshot staged) {
    discardOffer();
    offered = staged;
    proceed();
  }

  /// Passes the offered snapshot to the core once no entries are being applied, since the core
  /// would ignore it before.
  void proceed() {
    StagedSnapshot staged = offered;
    if (staged == null || underWay || !group.takesSnapshots()) {
      return;
    }
    group.stepAndDrain(staged.message(group.replicaId()));
    if (!underWay) {
      discardOffer();
    }
  }

  private void discardOffer() {
    if (offered != null) {
      loop.discard(offered);
      offered = null;
    }
  }

  void end() {
    discardOffer();
  }

  /// Stores a write of the core, after any installation in progress.
  void store(Message.StorageAppend append) {
    Snapshot snapshot = append.snapshot();
    if (underWay) {
      held.add(append);
    } else if (snapshot != null) {
      begin(append, snapshot);
    } else {
      group.store(append);
    }
  }

  private void begin(Message.StorageAppend append, Snapshot snapshot) {
    StagedSnapshot staged = offered;
    if (staged == null || !staged.isFor(snapshot)) {
      throw new AssertionError(
          group.range() + " asked to install " + snapshot + ", which is not there");
    }
    offered = null;
    installing = staged;
    underWay = true;
    AppliedState state =
        new AppliedState(
            group.replicaId(), snapshot.index(), snapshot.term(), snapshot.configuration());
    ApplyWorker worker = loop.workers().installerOf(staged);
    loop.log()
        .beginInstall(
            group.range(),
            snapshot.index(),
            snapshot.term(),
            () -> group.onWorker(worker, steps -> install(staged, state, append, steps)));
  }

  /// On the apply worker.
  private void install(
      StagedSnapshot staged, AppliedState state, Message.StorageAppend append, Steps steps) {
    boolean replaced =
        group.replaceState(() -> {
          group.machine().installing();
          loop.absorptions()
              .install(
                  staged.begin(),
                  first -> staged.install(loop.engine(), presentSpans(), state, first, steps));
          // A merge must not take the range over between the engine and the state machine.
          group.installedInEngine(state);
        });
    if (!replaced) {
      return; // another range absorbed this one, so the group ends
    }
    Optional<RangeDescriptor> descriptor = group.machine().descriptor();
    loop.log()
        .reset(
            group.range(),
            append.hardState(),
            state.index(),
            state.term(),
            () -> {
              loop.discard(staged);
              loop.post(() -> installed(state, append, descriptor));
            });
  }

  private List<EngineSpan> presentSpans() {
    RangeStateMachine machine = group.machine();
    return machine.descriptor().isPresent() ? machine.spans() : List.of();
  }

  private void installed(
      AppliedState state, Message.StorageAppend append, Optional<RangeDescriptor> descriptor) {
    underWay = false;
    installing = null;
    loop.activity().add(RaftActivity.Event.SNAPSHOT_INSTALLED);
    group.installed(state, descriptor, append.responses());
    while (!underWay && !held.isEmpty()) {
      store(held.removeFirst());
    }
  }
}
