package io.massifdb.rangestore.replication;

import io.massifdb.raft.Entry;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Proposals that entered the log and whose fate is open, by the place they took. An entry of
 * another term in that place, or beyond it, settles that the proposal is lost for good.
 */
public final class PendingProposals {
  /** A proposal in its place. */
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

  /** Those whose places these entries take. They stay here too, until they are settled. */
  public List<Pending> among(List<Entry> entries) {
    return byIndex.isEmpty()
        ? List.of()
        : List.copyOf(
            byIndex.subMap(entries.getFirst().index(), entries.getLast().index() + 1).values());
  }

  /**
   * Tells proposers what became of them; both lists are in the order of the log. Any thread.
   *
   * @param applied empty when another range has taken the state over
   */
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

  /** All entries up to the index are applied, and the proposers among them were told. */
  public void settled(long index) {
    byIndex.headMap(index + 1).clear();
  }

  /** A snapshot covered everything up to the index. */
  public void covered(long index) {
    fail(pending -> pending.index <= index, "a snapshot replaced the log");
  }

  /**
   * Leadership of the term is lost: what was proposed until then and does not settle by itself
   * until the given tick is ambiguous. What is proposed later, in a new term of this leader, is
   * not: it is on its way, and who waits for it holds latches that keep others from its keys.
   */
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

  /** None of them will be settled here any more. */
  public void failAll(String reason) {
    fail(_ -> true, reason);
  }

  private void fail(Predicate<Pending> which, String reason) {
    List<Pending> failed = byIndex.values().stream().filter(which).toList();
    byIndex.values().removeIf(which);
    failed.forEach(pending -> pending.outcome.complete(new ProposalOutcome.Ambiguous(reason)));
  }
}
