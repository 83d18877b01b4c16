package io.massifdb.simulation;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.testkit.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/// Takes some ranges away from a node and brings them back. It follows their keys and keeps asking,
/// because the ranges split, merge and change their leaseholders meanwhile.
final class RoundTrip {
  private static final Duration ASK_EVERY = Duration.ofMillis(40);

  private final SimulatedCluster cluster;
  private final Crew crew;
  private final NodeId node;
  private final Clock clock;
  private final SeededRandom random;
  private final BooleanSupplier goesOn;
  private final List<KeySpan> spans = new ArrayList<>();

  RoundTrip(
      SimulatedCluster cluster,
      Crew crew,
      NodeId node,
      Clock clock,
      SeededRandom random,
      BooleanSupplier goesOn) {
    this.cluster = cluster;
    this.crew = crew;
    this.node = node;
    this.clock = clock;
    this.random = random;
    this.goesOn = goesOn;
  }

  /// The ranges are called back within the first half of the time.
  void start(Duration length) {
    double share = random.chance(0.5) ? 1 : 0.5;
    for (SimulatedMachine machine : cluster.machines()) {
      for (ReplicaStatus status : machine.replicas()) {
        RangeDescriptor range = status.descriptor();
        if (status.isLeaseholder() && range.replicaOn(node).isPresent() && random.chance(share)) {
          spans.add(range.span());
        }
      }
    }
    int rounds = 2 + Math.toIntExact(length.dividedBy(ASK_EVERY));
    ask(0, 1 + random.nextInt(rounds / 2), rounds);
  }

  private void ask(int round, int turn, int rounds) {
    if (round == rounds || !goesOn.getAsBoolean()) {
      return;
    }
    if (round == turn / 2 && random.chance(0.3)) {
      crew.split();
    }
    if (round == turn / 2 && random.chance(0.3)) {
      cluster.mergeSome(random);
    }
    changeVoters(round < turn ? this::without : this::with);
    var _ = clock.schedule(ASK_EVERY, () -> ask(round + 1, turn, rounds));
  }

  private void changeVoters(UnaryOperator<List<NodeId>> change) {
    for (SimulatedMachine machine : cluster.machines()) {
      for (ReplicaStatus status : machine.replicas()) {
        RangeDescriptor range = status.descriptor();
        if (status.isLeaseholder() && spans.stream().anyMatch(range.span()::overlaps)) {
          List<NodeId> present = SimulatedCluster.voters(range);
          List<NodeId> wanted = change.apply(present);
          if (!wanted.equals(present)) {
            machine.changeVoters(range, present, wanted);
          }
        }
      }
    }
  }

  private List<NodeId> without(List<NodeId> voters) {
    return voters.size() > 2 ? voters.stream().filter(it -> !it.equals(node)).toList() : voters;
  }

  private List<NodeId> with(List<NodeId> voters) {
    List<NodeId> wanted = new ArrayList<>(voters);
    if (!wanted.contains(node)) {
      wanted.add(node);
    }
    return wanted;
  }
}
