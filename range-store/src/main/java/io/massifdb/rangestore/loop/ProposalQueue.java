package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.admission.Bundle;
import io.massifdb.rangestore.replication.ProposalOutcome;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The proposals of one group on their way to the loop. Those of a {@link Bundle} reach it in one
 * turn, so their entries share a frame and a sync. Commands are numbered before they come here and
 * must keep their order, so a proposal takes all earlier ones along. Thread-safe.
 */
final class ProposalQueue {
  private record Proposal(Runnable step, CompletableFuture<ProposalOutcome> outcome) {}

  private record NextTurn(RaftLoop loop) implements Bundle.Destination<ProposalQueue> {
    @Override
    public void deliver(List<ProposalQueue> queues) {
      if (!loop.post(() -> queues.forEach(ProposalQueue::proposeAll))) {
        queues.forEach(ProposalQueue::dropAll);
      }
    }
  }

  private final Queue<Proposal> waiting = new ConcurrentLinkedQueue<>();
  private final NextTurn nextTurn;

  ProposalQueue(RaftLoop loop) {
    nextTurn = new NextTurn(loop);
  }

  /** The loop runs the step. If it has closed, the outcome says so instead. */
  void add(Runnable step, CompletableFuture<ProposalOutcome> outcome) {
    waiting.add(new Proposal(step, outcome));
    Bundle.add(nextTurn, this);
  }

  private void proposeAll() {
    for (Proposal next = waiting.poll(); next != null; next = waiting.poll()) {
      next.step().run();
    }
  }

  private void dropAll() {
    for (Proposal next = waiting.poll(); next != null; next = waiting.poll()) {
      next.outcome().complete(new ProposalOutcome.Dropped("the store is closing"));
    }
  }
}
