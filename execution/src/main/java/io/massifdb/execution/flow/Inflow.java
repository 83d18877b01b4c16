package io.massifdb.execution.flow;

import io.massifdb.expression.call.EvaluationContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Pulls from several flows at once, and gives their frames as they come. It holds one frame of
/// each at most. Confined to one thread.
public final class Inflow {
  /// @param source the index of the flow among the sources
  public record Arrival(int source, FlowFrame frame) {}

  private record Pending(int source, int number, CompletableFuture<FlowFrame> frame) {}

  private final Flows flows;
  private final List<FlowRequest.Address> sources;
  private final int partition;
  private final EvaluationContext evaluation;

  /// Oldest first, so that no source starves.
  private final List<Pending> pending = new ArrayList<>();

  public Inflow(
      Flows flows, List<FlowRequest.Address> sources, int partition, EvaluationContext evaluation) {
    this.flows = flows;
    this.sources = sources;
    this.partition = partition;
    this.evaluation = evaluation;
    for (int source = 0; source < sources.size(); source++) {
      pull(source, 0);
    }
  }

  /// Null after the last frame of every source.
  ///
  /// @throws FlowFailedException when one of them will not deliver all its rows
  public @Nullable Arrival next() {
    if (pending.isEmpty()) {
      return null;
    }
    flows.await(
        CompletableFuture.anyOf(
            pending.stream().map(Pending::frame).toArray(CompletableFuture<?>[]::new)),
        evaluation);
    Pending first =
        pending.stream().filter(it -> it.frame().isDone()).findFirst().orElse(pending.getFirst());
    if (first.frame().state() != Future.State.SUCCESS) {
      throw new FlowFailedException(sources.get(first.source()));
    }
    pending.remove(first);
    FlowFrame frame = first.frame().resultNow();
    if (!frame.last()) {
      pull(first.source(), first.number() + 1);
    }
    return new Arrival(first.source(), frame);
  }

  private void pull(int source, int number) {
    FlowRequest.Address flow = sources.get(source);
    pending.add(
        new Pending(
            source,
            number,
            flows.pull(flow.node(), flow.id(), new FlowRequest.Pull(partition, number))));
  }
}
