package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.KeptHistory;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.rangestore.erasures.Erasure;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.services.DiskPressure;
import io.massifdb.rangestore.state.Applier;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.versions.GarbageScan;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Removes the versions of a range that can no longer be read:
///
/// - It cleans up abandoned records and intents ([AbandonedTransactions]).
/// - It closes the range up to the wanted threshold, so that every intent that can ever be below it
///   is in the index.
/// - It replicates a threshold below those intents, and waits until the leaseholder has applied it.
///   Reads below it then fail (R3).
/// - It drops the rows of erasures by range deletions ([ErasureCollection]).
/// - It deletes the other garbage in small commands, and a deletion after the versions that it
///   hides. An erasure goes last.
///
/// There is one per replica. It runs only on the leaseholder, one round at a time.
final class GarbageCollection {
  private static final int VERSIONS_PER_COMMAND = 500;
  private static final int VISITED_PER_TURN = 5_000;

  private final Replica replica;
  private final Applier applier;
  private final AbandonedTransactions abandoned;
  private final Sweeper sweeper;
  private @Nullable Timestamp scanned;

  GarbageCollection(Replica replica, Applier applier, Sweeper sweeper) {
    this.sweeper = sweeper;
    this.replica = replica;
    this.applier = applier;
    abandoned = new AbandonedTransactions(replica);
  }

  /// Returns how many versions were deleted.
  long run(GcThresholds thresholds) throws InterruptedException {
    LeaseState lease = replica.leaseStates().current(replica.settings().proposalWait());
    if (lease == null) {
      return 0;
    }
    abandoned.finish(thresholds.abandoned());
    if (!isDue(thresholds)) {
      return 0;
    }
    boolean scans = hasNewVersions(lease);
    boolean raised =
        (scans || hasRecords())
            && raise(
                thresholds.gcThreshold(),
                thresholds.recordThreshold(),
                thresholds.span(),
                thresholds.knownAt());
    if (!scans || !raised) {
      return 0;
    }
    Timestamp threshold = replica.state().gcThreshold();
    if (!mayHaveDeadVersions()) {
      scanned = threshold;
      return 0;
    }
    long deleted;
    try (Sweeper.Sweep sweep = sweeper.begin()) {
      deleted = sweep == null ? -1 : deleteBeneath(sweep, lease, threshold);
    }
    if (deleted >= 0) {
      scanned = threshold;
    }
    return Math.max(0, deleted);
  }

  private boolean isDue(GcThresholds thresholds) {
    Timestamp before = scanned;
    return before == null
        ? thresholds.gcThreshold().isAfter(Timestamp.ZERO)
        : !thresholds.gcThreshold().minusMillis(thresholds.stepMillis()).isBefore(before);
  }

  /// Only versions written since the last scan, or above its threshold, can have become garbage. Of
  /// those that came with a snapshot or are older than this process, only the lease knows a bound.
  private boolean hasNewVersions(LeaseState lease) {
    Timestamp before = scanned;
    return before == null
        || applier.newestApplied().isAfter(before)
        || (lease.lowWaterMark().isAfter(before) && mayHaveDeadVersions());
  }

  private boolean mayHaveDeadVersions() {
    RangeStatistics statistics = replica.state().statistics();
    return statistics.isEstimate()
        || statistics.versions() > statistics.liveKeys()
        || !Erasure.overlapping(replica.services().engine(), replica.state().span(), 1).isEmpty();
  }

  private boolean hasRecords() {
    return !replica.reader().records(replica.state().span(), Timestamp.MAX, 1).isEmpty();
  }

  /// Raises the threshold to `gc`, or as near as intents allow, and returns whether that succeeded.
  private boolean raise(Timestamp gc, Timestamp record, KeySpan span, Timestamp knownAt)
      throws InterruptedException {
    LeaseState lease = replica.leaseStates().current(replica.settings().proposalWait());
    if (lease == null || !close(lease, gc)) {
      return false;
    }
    Timestamp possible = Timestamp.min(gc, applier.closed());
    KeySpan walked = replica.state().span();
    try (IntentCursor intents = replica.reader().intentsIn(walked)) {
      while (intents.advance()) {
        Work.giveWay();
        Timestamp writtenAt = intents.intent().timestamp();
        if (!writtenAt.isAfter(possible)) {
          possible = new Timestamp(writtenAt.value() - 1);
        }
      }
    }
    // A split may have moved an intent out of its run to where the walk had already been.
    if (!walked.equals(replica.state().span())) {
      return false;
    }
    if (possible.isAfter(replica.state().gcThreshold())
        || record.isAfter(replica.state().recordThreshold())) {
      CompletableFuture<ProposalOutcome> proposal =
          replica
              .historyGuard()
              .raise(lease, Command.Effects.thresholds(possible, record), span, knownAt);
      return proposal != null && isApplied(proposal);
    }
    return true;
  }

  /// Closes the range, so that no command that is not applied here yet writes at or below `upTo`.
  private boolean close(LeaseState lease, Timestamp upTo) throws InterruptedException {
    if (upTo.compareTo(applier.closed()) <= 0) {
      return true;
    }
    lease.closing().raise(upTo);
    return isApplied(propose(lease, new MvccWriter(), Command.Effects.NONE));
  }

  private CompletableFuture<ProposalOutcome> propose(
      LeaseState lease, MvccWriter writer, Command.Effects effects) {
    RangeEpoch epoch = replica.state().descriptor().epoch();
    return replica.proposer().propose(lease, epoch, writer, effects);
  }

  private boolean isApplied(CompletableFuture<ProposalOutcome> proposal)
      throws InterruptedException {
    return replica.services().clock().await(proposal, replica.settings().proposalWait())
        && proposal.join() instanceof ProposalOutcome.Applied applied
        && applied.result() == null;
  }

  /// Returns the number of deleted versions, or -1 if it could not finish.
  private long deleteBeneath(Sweeper.Sweep sweep, LeaseState lease, Timestamp threshold)
      throws InterruptedException {
    RangeDescriptor range = replica.state().descriptor();
    DiskPressure disks = replica.services().disks();
    ErasureCollection erasures = new ErasureCollection(replica, sweep, lease, range, threshold);
    long deleted = erasures.dropRows();
    if (deleted < 0) {
      return -1;
    }
    for (KeySpan rest = range.span(); rest != null; ) {
      disks.awaitCompactions(range, replica.services().clock(), DiskPressure.DELAY_MAX);
      KeySpan span = rest;
      rest = null;
      try (Engine.Snapshot snapshot = replica.services().engine().snapshot();
          GarbageScan scan = new GarbageScan(snapshot, span, threshold)) {
        List<GarbageScan.Garbage> garbage;
        while ((garbage = scan.next(VERSIONS_PER_COMMAND, VISITED_PER_TURN)) != null) {
          if (!garbage.isEmpty() && !sweep.apply(lease, range.epoch(), removal(garbage))) {
            return -1;
          }
          deleted += garbage.size();
          if (!sweep.pause()) {
            return -1;
          }
          if (!garbage.isEmpty() && disks.isScarce(range)) {
            // No compaction frees the space of versions that an open snapshot still sees.
            rest = span.from(scan.row());
            break;
          }
        }
      }
    }
    return erasures.forget(range.span()) ? deleted : -1;
  }

  private static MvccWriter removal(List<GarbageScan.Garbage> garbage) {
    MvccWriter writer = new MvccWriter();
    garbage.forEach(version -> writer.removeVersion(version.family(), version.engineKey()));
    return writer;
  }

  /// Deletes everything in the span, which belonged to something dropped before `droppedAt`.
  Answer clear(KeySpan span, Timestamp droppedAt, boolean hurried) throws InterruptedException {
    LeaseState lease = replica.leaseStates().current(replica.settings().proposalWait());
    if (lease == null) {
      return notNow();
    }
    if (replica.state().gcThreshold().isBefore(droppedAt)) {
      // The threshold applies to the whole range, so the other tables in it must allow it too.
      KeySpan range = replica.state().span();
      KeptHistory kept = replica.historyGuard().kept(replica.settings().proposalWait());
      if (kept != null
          && !replica
              .services()
              .history()
              .allows(hurried ? kept.onlyHolds() : kept, range, droppedAt)) {
        return new Answer.Refused(Answer.Reason.CONFLICT, "the range's history is still kept");
      }
      if (kept == null || !raise(droppedAt, Timestamp.ZERO, range, kept.knownAt())) {
        return notNow();
      }
    }
    if (replica.state().gcThreshold().isBefore(droppedAt) || replica.reader().hasIntentIn(span)) {
      return new Answer.Refused(
          Answer.Reason.CONFLICT, "an unresolved intent keeps the dropped span from being cleared");
    }
    try (Sweeper.Sweep sweep = sweeper.begin()) {
      RangeDescriptor range = replica.state().descriptor();
      return sweep != null
              && clear(sweep, lease, span)
              && new ErasureCollection(replica, sweep, lease, range, droppedAt).forget(span)
          ? new Answer.Done()
          : new Answer.Refused(Answer.Reason.DEADLINE, "the range could not be cleared");
    }
  }

  private static Answer notNow() {
    return new Answer.Refused(Answer.Reason.DEADLINE, "the range cannot be cleared now");
  }

  private boolean clear(Sweeper.Sweep sweep, LeaseState lease, KeySpan span)
      throws InterruptedException {
    RangeEpoch epoch = replica.state().descriptor().epoch();
    List<GarbageScan.Garbage> versions;
    try (GarbageScan everything = GarbageScan.ofAll(replica.services().engine(), span)) {
      versions = everything.next(VERSIONS_PER_COMMAND, VISITED_PER_TURN);
    }
    if (versions == null || versions.isEmpty()) {
      return true;
    }
    if (versions.size() < VERSIONS_PER_COMMAND) {
      // A range tombstone would cost its readers more.
      return sweep.apply(lease, epoch, removal(versions));
    }
    MvccWriter writer = new MvccWriter();
    writer.clear(span);
    return sweep.apply(lease, epoch, writer);
  }
}
