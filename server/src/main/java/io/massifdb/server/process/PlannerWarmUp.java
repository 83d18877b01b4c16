package io.massifdb.server.process;

import io.massifdb.catalog.CatalogDependencies;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.planner.peek.RunValues;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.statistics.Statistics;
import io.massifdb.server.seam.DeepStackScheduler;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlfrontend.bind.context.PastMoments;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.systemcatalog.SystemTables;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Loads the planner's classes in the background, once for each JVM.
public final class PlannerWarmUp {
  private static final CompletableFuture<Void> DONE = inBackground(PlannerWarmUp::plan);

  private PlannerWarmUp() {}

  /// No statement should run before the result is complete: two threads that enter Calcite's static
  /// initialisers from different ends could wait for each other.
  public static CompletableFuture<Void> begin() {
    return DONE;
  }

  /// Runs work that only loads classes. The result never fails.
  public static CompletableFuture<Void> inBackground(Runnable work) {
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
                new CatalogDependencies(),
                RunValues.NONE,
                PastMoments.NONE);
  }
}
