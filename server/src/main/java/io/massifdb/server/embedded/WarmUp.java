package io.massifdb.server.embedded;

import io.massifdb.catalog.CatalogDependencies;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.statistics.Statistics;
import io.massifdb.server.seam.DeepStackScheduler;
import io.massifdb.sqlengine.state.plancache.PlanCache;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.systemcatalog.SystemTables;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Most of the first start in a JVM is the loading of classes, and half of those belong to the
/// planner and to libraries that the nodes need only late. They load here while the nodes start.
final class WarmUp {
  private static final CompletableFuture<Void> DONE =
      CompletableFuture.allOf(inBackground(WarmUp::plan), inBackground(WarmUp::loadLibraries));

  private WarmUp() {}

  /// Begins once for each JVM. No statement should run before it is done: two threads that enter
  /// Calcite's static initialisers from different ends could wait for each other.
  static CompletableFuture<Void> begin() {
    return DONE;
  }

  private static CompletableFuture<Void> inBackground(Runnable work) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    // The scheduler logs a failure, and the first statement will meet it again.
    new DeepStackScheduler()
        .spawn(
            "warm-up",
            () -> {
              try {
                work.run();
              } finally {
                ended.complete(null);
              }
            });
    return ended;
  }

  private static void plan() {
    var _ =
        new StatementPlanner(SystemTables.standard(), Statistics.UNKNOWN)
            .plan(
                SqlParser.parseOne("SELECT a + 1 FROM (VALUES (1), (2)) AS t (a) WHERE a = 1"),
                CatalogSnapshot.empty(),
                0,
                List.of(),
                List.of(),
                PlannerSettings.DEFAULT,
                null,
                null,
                Variables.NONE,
                new CatalogDependencies());
  }

  private static void loadLibraries() {
    var _ = new PlanCache(new Metrics());
    var _ = new InProcessChannel();
  }
}
