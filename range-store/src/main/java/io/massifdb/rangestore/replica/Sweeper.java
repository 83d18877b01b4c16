package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.admission.Pace;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.state.Command;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Lets one job at a time remove or move a range's versions, and paces it. Such jobs take no
/// latches, so each must see all effects of the previous one. Otherwise a version that moved during
/// garbage collection could outlive the deletion that hides it. Thread-safe.
final class Sweeper {
  private static final Backoff POLL = Backoff.constant("range-sweep", Duration.ofMillis(5));

  private final Replica replica;
  private final Clock clock;
  private final AtomicBoolean busy = new AtomicBoolean();
  private final AtomicInteger waiting = new AtomicInteger();
  private volatile @Nullable CompletableFuture<ProposalOutcome> lastProposal;

  Sweeper(Replica replica, Clock clock) {
    this.replica = replica;
    this.clock = clock;
  }

  /// Null while another job runs, or its last command may still be applied.
  @Nullable Sweep tryBegin() {
    if (!busy.compareAndSet(false, true)) {
      return null;
    }
    CompletableFuture<ProposalOutcome> last = lastProposal;
    if (last != null && !last.isDone()) {
      busy.set(false);
      return null;
    }
    return new Sweep();
  }

  /// Asks the running job to stop, and waits for it. Null when that takes too long.
  @Nullable Sweep begin() throws InterruptedException {
    Deadline deadline = Deadline.in(clock, replica.settings().proposalWait());
    waiting.incrementAndGet();
    try {
      Sweep sweep;
      while ((sweep = tryBegin()) == null && !deadline.hasPassed()) {
        POLL.pause(clock);
      }
      return sweep;
    } finally {
      waiting.decrementAndGet();
    }
  }

  /// One job's exclusive access. Confined to its thread.
  final class Sweep implements AutoCloseable {
    private final Pace pace = Pace.begin();

    /// False when the job must stop.
    boolean apply(LeaseState lease, RangeEpoch epoch, MvccWriter writer)
        throws InterruptedException {
      return apply(lease, epoch, writer, () -> {});
    }

    /// @param ended runs once the command is applied or dropped, which may be after the call
    boolean apply(LeaseState lease, RangeEpoch epoch, MvccWriter writer, Runnable ended)
        throws InterruptedException {
      CompletableFuture<ProposalOutcome> proposal =
          replica.proposer().propose(lease, epoch, writer, Command.Effects.NONE);
      lastProposal = proposal;
      var _ = proposal.whenComplete((_, _) -> ended.run());
      return clock.await(proposal, replica.settings().proposalWait())
          && proposal.join() instanceof ProposalOutcome.Applied applied
          && applied.result() == null;
    }

    /// Gives way to statements between two steps. False when the job must stop.
    boolean pause() {
      pace.afterStep();
      return waiting.get() == 0
          && !replica.isDestroyed()
          && !Thread.currentThread().isInterrupted();
    }

    @Override
    public void close() {
      busy.set(false);
    }
  }
}
