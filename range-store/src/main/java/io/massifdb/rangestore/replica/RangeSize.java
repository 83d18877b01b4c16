package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Guard;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.evaluation.WriteEvaluation;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.mvcc.ScanPacer;
import io.massifdb.rangestore.mvcc.SpanMeasure;
import io.massifdb.rangestore.mvcc.StatisticsScan;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.state.Applier;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.state.RangeState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The size of a replica's range: its statistics, their repair when they are an estimate, and the
/// backpressure on writers while the range is far too large. Safe for all threads, but only one at
/// a time may [#recount].
public final class RangeSize {
  /// The longest delay per batch. Backpressure slows a writer but never fails it.
  private static final Duration BACKPRESSURE_MAX = Duration.ofSeconds(1);

  private static final Backoff POLL = Backoff.constant("split-backpressure", Duration.ofMillis(10));

  private static final long MEASURED_VERSIONS_MAX = 500_000;

  private final Replica replica;
  private final Applier applier;
  private final AppendSplit appendSplit;
  private final BulkSplit bulkSplit;
  private volatile CompletableFuture<?> correction = CompletableFuture.completedFuture(true);

  RangeSize(Replica replica, Applier applier) {
    this.replica = replica;
    this.applier = applier;
    appendSplit = new AppendSplit(replica);
    bulkSplit = new BulkSplit(replica);
  }

  /// Describes how a range's exact statistics differ from a recount, or returns null if they match.
  /// For consistency checks.
  public static @Nullable String miscount(EngineReader engine, RangeId range) {
    RangeState stored = RangeState.read(engine, range);
    if (stored == null || stored.statistics().isEstimate()) {
      return null;
    }
    RangeStatistics counted = StatisticsScan.count(engine, stored.span());
    return counted.equals(stored.statistics())
        ? null
        : range + " has " + stored.statistics() + " but holds " + counted;
  }

  /// As of the last applied command.
  public RangeStatistics statistics() {
    RangeState state = applier.stateOrNull();
    return state == null ? RangeStatistics.UNKNOWN : state.statistics();
  }

  /// Counts the range in an engine snapshot while writers continue, and replicates the difference
  /// from the statistics stored in that snapshot. The difference stays right whatever is written
  /// meanwhile. A split or a merge changes the epoch, and then the command does not apply.
  ///
  /// @return whether the correction was applied
  public boolean recount() throws InterruptedException {
    Duration patience = replica.settings().proposalWait();
    LeaseState lease = replica.leaseStates().current(patience);
    // A correction that is still in flight would be made a second time.
    if (lease == null || !correction.isDone()) {
      return false;
    }
    RangeState stored;
    RangeStatistics counted;
    try (Engine.Snapshot snapshot = snapshotBetweenIngestions(patience)) {
      stored = snapshot == null ? null : RangeState.read(snapshot, replica.range());
      if (snapshot == null || stored == null) {
        return false;
      }
      counted = count(snapshot, stored.span());
    }
    MvccWriter writer = new MvccWriter();
    writer.addStatistics(
        counted.minus(stored.statistics()).withEstimates(-stored.statistics().estimates()));
    CompletableFuture<ProposalOutcome> proposal =
        replica
            .proposer()
            .propose(lease, stored.descriptor().epoch(), writer, Command.Effects.NONE);
    correction = proposal;
    return replica.services().clock().await(proposal, patience)
        && proposal.join() instanceof ProposalOutcome.Applied applied
        && applied.result() == null;
  }

  /// An ingestion holds this latch until it is applied, because its file reaches the engine before
  /// its statistics.
  LatchSpan ingestionLatch() {
    return LatchSpan.read(KeySpan.of(LocalKeys.rangeState(replica.range())));
  }

  private Engine.@Nullable Snapshot snapshotBetweenIngestions(Duration patience)
      throws InterruptedException {
    Guard guard =
        replica.concurrency().acquire(List.of(LatchSpan.write(ingestionLatch().span())), patience);
    if (guard == null) {
      return null;
    }
    try {
      return replica.services().engine().snapshot();
    } finally {
      guard.release();
    }
  }

  /// The statistics of a part of the range; an estimate if both it and the rest are large.
  public RangeStatistics of(KeySpan span) throws InterruptedException {
    try (Engine.Snapshot snapshot = replica.services().engine().snapshot()) {
      RangeState stored = RangeState.read(snapshot, replica.range());
      SpanMeasure measure =
          new SpanMeasure(
              replica.services().engine(),
              snapshot,
              replica.services().clock(),
              MEASURED_VERSIONS_MAX);
      return stored == null
          ? measure.of(span)
          : measure.of(span, stored.span(), stored.statistics());
    }
  }

  private RangeStatistics count(EngineReader snapshot, KeySpan span) throws InterruptedException {
    ScanPacer pacer = new ScanPacer(replica.services().clock());
    try (StatisticsScan scan = new StatisticsScan(snapshot, span)) {
      while (scan.nextRow() != null) {
        pacer.step(scan);
      }
      return scan.counted();
    }
  }

  /// Called for every transactional batch.
  void note(BatchRequest batch) {
    bulkSplit.note(batch);
  }

  /// Splits the range ahead of a bulk load, or delays the batch. The batch must hold no latch yet.
  void makeRoom(BatchRequest batch, Deadline deadline) throws InterruptedException {
    appendSplit.before(batch, deadline);
    bulkSplit.before(batch, deadline);
    applyBackpressure(batch, deadline);
  }

  /// Delays a batch that writes rows while the range waits for a split.
  private void applyBackpressure(BatchRequest batch, Deadline deadline)
      throws InterruptedException {
    if (!replica.host().isOverdueForSplit(replica) || !mayBeDelayed(batch)) {
      return;
    }
    Clock clock = replica.services().clock();
    // Half of the budget stays for the write itself.
    Duration wait = deadline.remainingUpTo(BACKPRESSURE_MAX.multipliedBy(2)).dividedBy(2);
    POLL.await(Deadline.in(clock, wait), () -> !replica.host().isOverdueForSplit(replica));
  }

  /// Others may wait for a transaction that has a record, so its end is never delayed.
  private static boolean mayBeDelayed(BatchRequest batch) {
    boolean writes = false;
    for (Request request : batch.requests()) {
      if (request instanceof Request.EndTransaction end
          && !(end.form() instanceof CommitForm.OnePhase)) {
        return false;
      }
      writes |= WriteEvaluation.isWrite(request) || request instanceof Request.Upkeep.Ingest;
    }
    return writes;
  }
}
