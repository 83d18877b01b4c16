package io.massifdb.distribution.scaling;

import io.massifdb.benchmarks.tpcc.Layout;
import io.massifdb.benchmarks.tpcc.Scale;
import java.time.Duration;

/// What stays the same while the cluster grows.
///
/// @param isTied whether terminals keep their node, wherever their tenant group is
/// @param rate the transactions that each node begins in a second, while they are counted
/// @param decks of the mix, which each terminal runs while they are counted
/// @param settlingMax how long the placement may take to come to rest before that
/// @param rangeBytes the size at which a range is split
record Experiment(
    long seed,
    Layout layout,
    int warehousesPerNode,
    boolean isTied,
    int rate,
    int decks,
    Duration settlingMax,
    long rangeBytes) {
  /// Tables and ranges have this part of their real sizes.
  static final int SHRINK = 200;

  /// The least value of `oracle.calls_max`.
  static final int CALLS_MIN = 10;

  /// Whether terminals go to the node of their tenant group.
  boolean routes() {
    return layout == Layout.GROUPED && !isTied;
  }

  /// The limit of calls to the oracle. A simulated node runs a small part of the transactions that
  /// a real one can, so the limit is as much smaller than its default.
  int oracleCallsMax() {
    return Math.clamp(5L * rate / 2, CALLS_MIN, 1_000_000);
  }

  Scale scale(int nodes) {
    return Scale.of(nodes * warehousesPerNode, SHRINK);
  }
}
