package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.raft.HardState;
import io.massifdb.rangestore.log.GroupLog;
import io.massifdb.rangestore.log.Steps;
import io.massifdb.rangestore.replication.AppliedState;
import io.massifdb.rangestore.snapshot.SnapshotPart;
import io.massifdb.rangestore.snapshot.StagedSnapshot;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Restores the state of a replica that has only its Raft log. A new range's state is durable
/// before its log starts, so this happens only if the engine lost flushed data, or after a split by
/// a release that used the opposite order. The split is not applied again, and the leader sees no
/// need for a snapshot because the log is up to date. So the replica requests one in reply to
/// heartbeats ([RaftMessageCodec.Frame#stateRequests]).
///
/// The log must be kept if possible: it holds the term, the vote, and entries that may have
/// committed on this replica's acknowledgement. In a [SnapshotInstallation] the core decides
/// whether to replace the log. Here the core cannot run, since it would apply entries to a missing
/// state. If the log contains the snapshot's entry, it is kept whole. Otherwise its entries are
/// covered by the snapshot or were never committed, and it is replaced except for the term and
/// vote.
///
/// The range has no group meanwhile. Confined to the loop's thread, except where noted.
final class LostState {
  private final RaftLoop loop;
  private final Set<RangeId> underWay = new TreeSet<>();

  LostState(RaftLoop loop) {
    this.loop = loop;
  }

  /// Whether the replica, which has no group, has a non-empty log here or is being restored.
  boolean lacksOnlyState(RangeId range, long replicaId) {
    return isUnderWay(range)
        || loop.log()
            .group(range)
            .filter(log ->
                log.replicaId() == replicaId
                    && replicaId > loop.highestRemovedReplica(range)
                    && log.lastIndex() > 0)
            .isPresent();
  }

  boolean isUnderWay(RangeId range) {
    return underWay.contains(range);
  }

  /// Starts the restore. Returns false if the snapshot is too old.
  boolean restore(NodeId from, StagedSnapshot staged, GroupLog log) {
    SnapshotPart.Begin begin = staged.begin();
    if (begin.snapshotIndex() < log.firstIndex() - 1) {
      return false; // the log was truncated beyond the snapshot
    }
    underWay.add(begin.range());
    loop.reserved().reserve(begin.descriptor().span());
    if (log.term(begin.snapshotIndex()) == begin.snapshotTerm()) {
      onWorker(staged, () -> loop.post(() -> open(from, staged)));
    } else {
      loop.log()
          .beginInstall(
              begin.range(),
              begin.snapshotIndex(),
              begin.snapshotTerm(),
              () -> onWorker(staged, () -> replaceLog(from, staged, log.hardState())));
    }
    return true;
  }

  private void onWorker(StagedSnapshot staged, Runnable next) {
    ApplyWorker worker = loop.workers().usualFor(staged.begin().range());
    worker.post(() -> {
      install(staged, worker.steps());
      next.run();
    });
  }

  /// Durably writes the snapshot to the engine, on the apply worker.
  private void install(StagedSnapshot staged, Steps steps) {
    SnapshotPart.Begin begin = staged.begin();
    AppliedState state =
        new AppliedState(begin.to(), begin.snapshotIndex(), begin.snapshotTerm(), begin.members());
    loop.absorptions()
        .install(begin, first -> staged.install(loop.engine(), List.of(), state, first, steps));
  }

  /// On the apply worker.
  private void replaceLog(NodeId from, StagedSnapshot staged, HardState stored) {
    SnapshotPart.Begin begin = staged.begin();
    HardState kept =
        GroupOpening.hardStateAfterSnapshot(stored, begin.snapshotIndex(), begin.snapshotTerm());
    loop.log()
        .reset(
            begin.range(),
            kept,
            begin.snapshotIndex(),
            begin.snapshotTerm(),
            () -> loop.post(() -> open(from, staged)));
  }

  private void open(NodeId from, StagedSnapshot staged) {
    SnapshotPart.Begin begin = staged.begin();
    underWay.remove(begin.range());
    loop.discard(staged);
    var _ = loop.open(begin.range());
    loop.reserved().release(begin.descriptor().span());
    Group group = loop.present(begin.range());
    if (group != null) {
      group.addresses().learn(begin.from(), from);
    }
  }
}
