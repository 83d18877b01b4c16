package io.massifdb.rangestore.replication;

import io.massifdb.raft.Entry;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// Proposals that are in the log but have no outcome yet, by log index. A proposal is lost for good
/// if an entry of another term is applied at its index.
public final class PendingProposals {
  public record Pending(long index, long term, CompletableFuture<ProposalOutcome> outcome) {
    private void applied(Applier.Result entry) {
      outcome.complete(
          entry.term() == term
              ? new ProposalOutcome.Applied(index, entry.value())
              : new ProposalOutcome.Superseded());
    }
  }

  private final NavigableMap<Long, Pending> byIndex = new TreeMap<>();
  private long lostTerm;
  private long abandonAtTick = Long.MAX_VALUE;

  public void add(long index, long term, CompletableFuture<ProposalOutcome> outcome) {
    Pending before = byIndex.put(index, new Pending(index, term, outcome));
    if (before != null) {
      before.outcome.complete(new ProposalOutcome.Superseded());
    }
  }

  public boolean isEmpty() {
    return byIndex.isEmpty();
  }

  /// Returns the proposals at the indexes of these entries. They stay pending until [#settled].
  public List<Pending> among(List<Entry> entries) {
    return byIndex.isEmpty()
        ? List.of()
        : List.copyOf(
            byIndex.subMap(entries.getFirst().index(), entries.getLast().index() + 1).values());
  }

  /// Completes the proposals with their outcomes. Both lists are in log order. Any thread may call
  /// it.
  ///
  /// @param applied empty if another range has absorbed this one
  public static void tell(List<Pending> proposals, List<Applier.Result> applied) {
    if (applied.isEmpty()) {
      proposals.forEach(proposal ->
          proposal.outcome.complete(new ProposalOutcome.Ambiguous("the range was merged")));
      return;
    }
    Iterator<Applier.Result> entries = applied.iterator();
    for (Pending proposal : proposals) {
      Applier.Result entry = entries.next();
      while (entry.index() < proposal.index) {
        entry = entries.next();
      }
      proposal.applied(entry);
    }
  }

  /// Forgets the proposals up to the index, which were applied and completed.
  public void settled(long index) {
    byIndex.headMap(index + 1).clear();
  }

  /// Fails the proposals up to the index as ambiguous, because a snapshot covers them.
  public void covered(long index) {
    fail(pending -> pending.index <= index, "a snapshot replaced the log");
  }

  /// Makes the proposals up to this term ambiguous if they are still pending at the given tick.
  /// Proposals of a later term are not affected: they are in flight, and their proposers hold
  /// latches that keep others from their keys.
  public void leadershipLost(long term, long abandonTick) {
    lostTerm = term;
    abandonAtTick = abandonTick;
  }

  public void tick(long tick) {
    if (tick >= abandonAtTick) {
      abandonAtTick = Long.MAX_VALUE;
      fail(pending -> pending.term <= lostTerm, "leadership was lost");
    }
  }

  public void failAll(String reason) {
    fail(_ -> true, reason);
  }

  private void fail(Predicate<Pending> which, String reason) {
    List<Pending> failed = byIndex.values().stream().filter(which).toList();
    byIndex.values().removeIf(which);
    failed.forEach(pending -> pending.outcome.complete(new ProposalOutcome.Ambiguous(reason)));
  }
}
