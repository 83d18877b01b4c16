package io.massifdb.distribution.scaling;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// The result of a [ScalingRun]. Its figures are for each transaction of the whole cluster, so the
/// busiest node's figure falls to a third if three times the nodes share the work evenly.
///
/// @param busy while the transactions ran; the cluster's background work is part of it
/// @param idle afterwards
record Measurement(
    Settling.Result settled,
    Terminals.Done done,
    Window busy,
    Window idle,
    Map<Long, String> rangeNames) {
  int transactions() {
    return done.transactions();
  }

  double responseMillis() {
    return done.nanos() / 1e6 / transactions();
  }

  double at(int node, Count count) {
    return (double) count.of(busy.of(node)) / transactions();
  }

  double inAll(Count count) {
    return IntStream.range(0, busy.nodes()).mapToDouble(node -> at(node, count)).sum();
  }

  /// Returns the nodes, the busiest first.
  List<Integer> ranking(Count count) {
    return IntStream.range(0, busy.nodes())
        .boxed()
        .sorted(Comparator.comparingDouble(node -> -at(node, count)))
        .toList();
  }

  double busiest(Count count) {
    return at(ranking(count).getFirst(), count);
  }

  /// Returns the transactions that each node ended in a second.
  double rate() {
    return transactions() / busy.seconds() / busy.nodes();
  }

  String rangeName(long range) {
    return rangeNames.getOrDefault(range, "range " + range);
  }
}
