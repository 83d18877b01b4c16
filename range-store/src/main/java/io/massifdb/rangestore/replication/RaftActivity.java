package io.massifdb.rangestore.replication;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Counts what the groups of a store have done since it was opened. Thread-safe.
public final class RaftActivity {
  public enum Event {
    PROPOSAL_APPLIED,
    PROPOSAL_DROPPED,
    PROPOSAL_SUPERSEDED,
    PROPOSAL_AMBIGUOUS,
    ENTRY_APPLIED,
    LEADERSHIP_WON,
    LEADERSHIP_LOST,
    SNAPSHOT_SENT,
    SNAPSHOT_FAILED,
    SNAPSHOT_INSTALLED,
    SPLIT,
    MERGE
  }

  private final AtomicLongArray counts = new AtomicLongArray(Event.values().length);
  private volatile @Nullable LongConsumer proposalTimes;
  private volatile int snapshotsPending;

  public long count(Event event) {
    return counts.get(slot(event));
  }

  public void add(Event event) {
    add(event, 1);
  }

  public void add(Event event, int times) {
    counts.addAndGet(slot(event), times);
  }

  @SuppressWarnings("EnumOrdinal") // an index that never leaves this object
  private static int slot(Event event) {
    return event.ordinal();
  }

  /// Reports to `nanos` how long each later proposal takes until it is applied.
  public void timeProposals(LongConsumer nanos) {
    proposalTimes = nanos;
  }

  public void proposalEnded(ProposalOutcome outcome, long nanos) {
    add(
        switch (outcome) {
          case ProposalOutcome.Applied _ -> Event.PROPOSAL_APPLIED;
          case ProposalOutcome.Dropped _ -> Event.PROPOSAL_DROPPED;
          case ProposalOutcome.Superseded _ -> Event.PROPOSAL_SUPERSEDED;
          case ProposalOutcome.Ambiguous _ -> Event.PROPOSAL_AMBIGUOUS;
        });
    LongConsumer times = proposalTimes;
    if (times != null && outcome instanceof ProposalOutcome.Applied) {
      times.accept(nanos);
    }
  }

  /// Returns how many snapshots are being sent or are queued.
  public int snapshotsPending() {
    return snapshotsPending;
  }

  public void snapshotsPending(int count) {
    snapshotsPending = count;
  }
}
