package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.admission.Bundle;
import io.massifdb.rangestore.replication.ProposalOutcome;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Passes one group's proposals to the loop. Those of a [Bundle] arrive in one turn, so their
/// entries share a frame and a sync. Commands are already numbered and must stay in order, so
/// delivering one proposal also delivers all earlier ones. Thread-safe.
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

  /// Has the loop run the step. If the loop has closed, the outcome is Dropped.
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
