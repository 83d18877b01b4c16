package io.massifdb.simulation;

import io.massifdb.simulation.bugs.PlantedBug;
import io.massifdb.simulation.bugs.Planting;
import io.massifdb.simulation.bugs.Redefinition;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Runs seeds until each planted bug was found a few times, and tells how many seeds that took. A
/// bug that is not found within the budget shows what the simulation cannot see: it needs a test.
///
/// Bugs that have had few seeds are next: a hunt that is stopped early has seen all.
public final class BugHunt {
  private static final int FINDS = 3;

  /// Seeds with one bug in a row: whenever a class changes, code has to be compiled anew.
  private static final int SEEDS_AT_ONCE = 5;

  private final PrintWriter output;
  private final int seedsMax;
  private final HuntTable table;

  /// @param seedsMax for each bug
  /// @param file goes on with this table; null for one in memory alone
  public BugHunt(PrintWriter output, int seedsMax, @Nullable Path file) throws IOException {
    this.output = output;
    this.seedsMax = seedsMax;
    table = HuntTable.open(file);
  }

  /// Hunts these bugs. Returns how many were not found although no test stands in for the seeds.
  public int run(List<PlantedBug> bugs) throws IOException, InterruptedException {
    Planting planting = new Planting(Redefinition.instrumentation());
    Optional<PlantedBug> next = next(bugs);
    while (next.isPresent()) {
      hunt(planting, next.get());
      next = next(bugs);
    }
    output.println(summary(bugs));
    List<PlantedBug> missed = bugs.stream().filter(bug -> table.detections(bug).isEmpty()).toList();
    List<PlantedBug> untested = missed.stream().filter(bug -> bug.test() == null).toList();
    output.println(
        missed.size() + " of " + bugs.size() + " bugs were not found; without a test: " + untested);
    return untested.size();
  }

  /// The results for these bugs, in Markdown.
  String summary(List<PlantedBug> bugs) {
    return table.summary(bugs);
  }

  private Optional<PlantedBug> next(List<PlantedBug> bugs) {
    return bugs.stream().filter(this::isWanted).min(Comparator.comparingInt(table::seeds));
  }

  private boolean isWanted(PlantedBug bug) {
    return table.detections(bug).size() < FINDS && table.seeds(bug) < seedsMax;
  }

  private void hunt(Planting planting, PlantedBug bug) throws IOException {
    planting.plant(bug);
    try {
      boolean planted = true;
      for (int i = 0; i < SEEDS_AT_ONCE && planted && isWanted(bug); i++) {
        planted = runSeed(planting, bug);
      }
    } finally {
      planting.remove(bug);
    }
  }

  /// False when the bug had to be taken out.
  private boolean runSeed(Planting planting, PlantedBug bug) throws IOException {
    int seed = table.seeds(bug);
    try (SeedWatch watch = new SeedWatch(() -> planting.remove(bug))) {
      String failure = failure(bug, seed);
      table.add(bug, seed, watch.hasStruck() ? "the seed does not come to an end" : failure);
      return !watch.hasStruck();
    }
  }

  /// Why a seed fails, also when the product breaks down altogether; null when it passes.
  private static @Nullable String failure(PlantedBug bug, int seed) {
    SimulationSettings settings =
        new SimulationSettings(
            seed,
            bug.workload(seed),
            SimulationSettings.FAULTS,
            InjectedBug.NONE,
            Set.of(),
            bug.focus(),
            null);
    try {
      Outcome outcome = Simulation.run(settings);
      return outcome.failure().orElse(null);
    } catch (RuntimeException | Error e) {
      return e.toString();
    }
  }
}
