package io.massifdb.distribution.scaling;

import io.massifdb.benchmarks.tpcc.Layout;
import io.massifdb.benchmarks.tpcc.Scale;

/// What stays the same while the cluster grows.
///
/// @param rate the transactions that each node begins in a second, while they are counted
/// @param decks of the mix, which each terminal runs while they are counted
/// @param settlingDecks those that it runs before, at a fraction of the rate
/// @param rangeBytes the size at which a range is split
record Experiment(
    long seed,
    Layout layout,
    int warehousesPerNode,
    int rate,
    int decks,
    int settlingDecks,
    long rangeBytes) {
  /// Tables and ranges have this part of their real sizes.
  static final int SHRINK = 200;

  Scale scale(int nodes) {
    return Scale.of(nodes * warehousesPerNode, SHRINK);
  }
}
