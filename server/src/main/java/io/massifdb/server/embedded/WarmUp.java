package io.massifdb.server.embedded;

import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.server.process.PlannerWarmUp;
import io.massifdb.sqlengine.state.plancache.PlanCache;
import java.util.concurrent.CompletableFuture;

/// Most of the first start in a JVM is the loading of classes, and half of those belong to the
/// planner and to libraries that the nodes need only late. They load here while the nodes start.
final class WarmUp {
  private static final CompletableFuture<Void> DONE =
      CompletableFuture.allOf(
          PlannerWarmUp.begin(), PlannerWarmUp.inBackground(WarmUp::loadLibraries));

  private WarmUp() {}

  /// Begins once for each JVM. No statement should run before it is done.
  static CompletableFuture<Void> begin() {
    return DONE;
  }

  private static void loadLibraries() {
    var _ = new PlanCache(new Metrics());
    var _ = new InProcessChannel();
  }
}
