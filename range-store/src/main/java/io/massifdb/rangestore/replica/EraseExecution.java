package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Guard;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.evaluation.ErasurePage;
import io.massifdb.rangestore.lease.ClosingTracker;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.services.StoreServices;
import io.massifdb.rangestore.state.Command;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Serves a [Request.Upkeep.Erase] at the leaseholder (R20):
///
/// - It reads a page as an ordinary scan at S, so no version can appear below S afterwards (R3).
/// - Without latches, it runs the program over the rows.
/// - Under a write latch on the selected rows, it deletes those that nobody else has touched.
///
/// It waits for no writer. Confined to the request's thread.
final class EraseExecution {
  /// Erasing this many rows holds the latch about as long as the resolution of one intent.
  private static final int ROWS_PER_INTENT = 8;

  private static final int PAGE_BYTES = 2 << 20;

  private final Replica replica;
  private final BatchRequest batch;
  private final TransactionHeader header;
  private final Request.Upkeep.Erase request;
  private final Deadline deadline;
  private @Nullable CompletableFuture<ProposalOutcome> proposal;

  EraseExecution(
      Replica replica, BatchRequest batch, Request.Upkeep.Erase request, Deadline deadline) {
    this.replica = replica;
    this.batch = batch;
    this.header = Objects.requireNonNull(batch.transaction());
    this.request = request;
    this.deadline = deadline;
  }

  BatchResult run() throws InterruptedException {
    BatchResult read = new BatchExecution(replica, scan(), deadline).run();
    if (!(read instanceof BatchResult.Answers done
        && done.answers().getFirst() instanceof Answer.Pairs rows)) {
      return read;
    }
    ErasurePage page;
    try {
      StoreServices services = replica.services();
      page =
          ErasurePage.select(
              request, header, rows, services.programs(), services.clock()::monotonicNanos);
    } catch (CancellationException _) {
      return BatchResult.refused(Answer.Reason.CANCELLED, "cancelled");
    }
    KeySpan span = page.span();
    if (span == null) {
      return BatchResult.of(page.untouched());
    }
    replica.settler().resolveFinishedRuns(span);
    replica.settler().resolveFinishedSingles(span);
    return write(page, span);
  }

  private BatchRequest scan() {
    Request scan =
        new Request.Scan(
            request.span(),
            /* reverse= */ false,
            null,
            (long) ROWS_PER_INTENT * replica.intentIndex().limits().pageIntents(),
            PAGE_BYTES,
            LockStrength.NONE,
            WaitPolicy.WAIT,
            List.of());
    return new BatchRequest(
        batch.range(), batch.epoch(), header, List.of(scan), batch.budgetMillis());
  }

  private BatchResult write(ErasurePage page, KeySpan span) throws InterruptedException {
    LeaseState lease = replica.leaseStates().current(deadline.remaining());
    if (lease == null) {
      return replica.notLeaseholder();
    }
    // A page that took long to read still gets its turn, so that its work is not wasted.
    Duration patience = deadline.remainingAtLeast(replica.settings().proposalWait());
    Guard guard = replica.concurrency().acquire(List.of(LatchSpan.write(span)), patience);
    if (guard == null) {
      return BatchResult.refused(
          Answer.Reason.DEADLINE, "the deadline passed while waiting for the latch");
    }
    BatchResult result;
    ClosingTracker.Hold closing = lease.closing().enter(header.readTimestamp());
    try (Work.Scope _ = Work.critical()) {
      result = evaluate(page, span, lease, closing);
    } finally {
      closing.end();
      if (proposal == null) {
        guard.release();
      } else {
        var _ = proposal.whenComplete((_, _) -> guard.release());
      }
    }
    if (proposal == null) {
      return result;
    }
    BatchResult outcome = AdministrativeOutcome.await(replica, proposal, deadline);
    return outcome instanceof BatchResult.Answers ? result : outcome;
  }

  /// Returns the result to send, provided that the proposal, if there is one, is applied.
  private BatchResult evaluate(
      ErasurePage page, KeySpan span, LeaseState lease, ClosingTracker.Hold closing) {
    BatchResult unfit = UpkeepLeaseChecks.unfit(replica, lease, batch);
    if (unfit != null) {
      return unfit;
    }
    // This precedes the look at the timestamp cache, which a lock enters before it goes (R16).
    Set<Key> locked = replica.concurrency().blockingDeletion(header.id(), page.selectedKeys());
    MvccReader reader = replica.reader();
    MvccWriter writer = new MvccWriter(reader);
    Answer.Erased answer =
        page.erase(reader, lease.written(), locked, () -> timestamp(span, lease, closing), writer);
    // Checked after the reads: garbage collection takes no latches, and may remove a deletion.
    Timestamp oldest = Timestamp.min(header.id().begin(), header.readTimestamp());
    if (!oldest.isAfter(replica.state().gcThreshold())) {
      return BatchResult.refused(Answer.Reason.TOO_OLD, "the transaction is too old");
    }
    if (answer.at().isAfter(header.readTimestamp())
        && replica.services().timestamps().evictions().forbid(header, answer.at())) {
      return BatchResult.refused(Answer.Reason.DESCRIPTOR_EXPIRED, "the gateway was evicted");
    }
    // This proposes even with nothing to write, because the applied command confirms the
    // leadership.
    proposal =
        replica
            .proposer()
            .propose(
                lease, replica.state().descriptor().epoch(), writer, Command.Effects.NONE, closing);
    return BatchResult.of(answer);
  }

  /// Returns S if no read of the span forbids that, and otherwise a fresh timestamp (R4).
  private Timestamp timestamp(KeySpan span, LeaseState lease, ClosingTracker.Hold closing) {
    Timestamp at = header.readTimestamp();
    return at.isAfter(closing.bound()) && lease.cache().allowsAll(span, at, header.id())
        ? at
        : replica.services().timestamps().allocate(replica.settings().freshTimestampBudget());
  }
}
