package io.massifdb.fuzzer.interleaving;

import io.massifdb.fuzzer.cases.Budget;
import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Reducer;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.interleaving.Interleaving.Step;
import java.io.PrintStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// `fuzz --interleavings`: plays generated cases on both servers and reports the differences.
public final class InterleavingCampaign {
  private record Finding(InterleavingComparison comparison, CrossDifference difference) {}

  private final InterleavingSite postgres;
  private final InterleavingSite massif;
  private final Pattern kinds;
  private final int shrinkAttempts;
  private final PrintStream out;
  private final Map<String, Integer> counts = new TreeMap<>();
  private final Set<String> shrunk = new HashSet<>();

  public InterleavingCampaign(
      InterleavingSite postgres,
      InterleavingSite massif,
      Pattern kinds,
      int shrinkAttempts,
      PrintStream out) {
    this.postgres = postgres;
    this.massif = massif;
    this.kinds = kinds;
    this.shrinkAttempts = shrinkAttempts;
    this.out = out;
  }

  /// Returns whether all cases passed.
  public boolean run(long seed, int firstBatch, Budget budget) throws SQLException {
    boolean newerSql = postgres.observer().knowsNewerSql();
    boolean passed = true;
    for (int batch = firstBatch; budget.take(); batch++) {
      String name = "seed " + seed + " batch " + batch;
      massif.observer().useTenantGroups(seed % 2 == 0);
      try {
        Choices choices = Choices.of(seed, batch);
        Interleaving drawn = new InterleavingGenerator(choices, newerSql).draw();
        if (postgres.preparesTransactions()) {
          drawn = InterleavingPrepared.maybeAdd(drawn, choices.aside());
        }
        if (drawn.mentions(InterleavingPrepared.PREPARE)) {
          count("cases with a prepared transaction");
        }
        List<Finding> found = play(drawn, this::count);
        found.forEach(it -> count("DIFFERENT: " + it.difference().kind()));
        found.stream()
            .filter(it -> kinds.matcher(it.difference().kind()).find())
            .findFirst()
            .ifPresent(it -> report(name, it));
        passed &= found.isEmpty();
      } catch (CrossDifference e) {
        throw new SQLException(name + ": " + e.getMessage(), e);
      }
    }
    out.println(budget.summary(seed, "interleavings"));
    counts.forEach((what, count) -> out.printf("  %s: %d%n", what, count));
    return passed;
  }

  /// @throws CrossDifference if a server cannot set the case up or be watched
  private List<Finding> play(Interleaving drawn, Consumer<String> count) throws CrossDifference {
    InterleavingTrace expected = InterleavingOracle.decide(postgres, drawn, count);
    Interleaving tested = drawn.with(expected.steps());
    InterleavingTrace actual = InterleavingReplay.play(massif, tested, expected);
    count.accept("cases at " + tested.isolation());
    if (expected.events().stream().anyMatch(event -> !event.waits().isEmpty())) {
      count.accept("cases in which PostgreSQL waits");
    }
    InterleavingComparison comparison = new InterleavingComparison(tested, expected, actual);
    List<CrossDifference> differences =
        new ArrayList<>(tested.isComparable() ? comparison.differences() : List.of());
    if (tested.isComparable() && comparison.waitsOnlyBeforeRefusal()) {
      count.accept("cases in which only one server waits before it refuses a row");
    }
    if (tested.isComparable() && comparison.waitForPreparedSearch().isPresent()) {
      count.accept("cases in which a write waits for a prepared search for a constraint");
    }
    if (!differences.isEmpty() && comparison.upsertsHiddenRow() && postgres.upsertsHiddenRows()) {
      count.accept("cases not compared because this PostgreSQL upserts a row that a view hides");
      differences.clear();
    }
    if (!differences.isEmpty()
        && !expected.isLike(InterleavingOracle.decide(postgres, tested, _ -> {}))) {
      count.accept("cases not compared because PostgreSQL does not repeat itself");
      differences.clear();
    }
    try {
      InterleavingInvariants.check(massif.observer(), tested, actual);
    } catch (CrossDifference e) {
      differences.addFirst(e);
    }
    return differences.stream().map(it -> new Finding(comparison, it)).toList();
  }

  /// An attempt at a difference of waits takes seconds, so only the first of a kind is shortened.
  private void report(String name, Finding found) {
    String kind = found.difference().kind();
    Finding small = shrinkAttempts > 0 && shrunk.add(kind) ? shrink(found) : found;
    small.difference().report(out, name, small.comparison().script());
  }

  private Finding shrink(Finding found) {
    Interleaving whole = found.comparison().tested();
    List<Finding> shorter = new ArrayList<>(List.of(found));
    Predicate<Tree> shows =
        script -> {
          try {
            return shorter.addAll(
                play(whole.with(script.text().lines().map(Step::parse).toList()), _ -> {}).stream()
                    .filter(it -> it.difference().kind().equals(found.difference().kind()))
                    .toList());
          } catch (CrossDifference _) {
            // The finding is still printed, and the next case reports the server's trouble.
            return false;
          }
        };
    new Reducer(shows, shrinkAttempts)
        .reduce(Tree.list("\n", whole.steps().stream().map(it -> Tree.word(it.text())).toList()));
    return shorter.getLast();
  }

  private void count(String what) {
    counts.merge(what, 1, Integer::sum);
  }
}
