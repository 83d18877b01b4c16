package io.massifdb.benchmarks.sweep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// The sweep's results as Markdown.
final class Report {
  static final String HEAD =
      """
      | script | size | PostgreSQL, ms | MassifDB, ms | share | ten times: PostgreSQL, ms \
      | MassifDB, ms | share | growth: PostgreSQL | MassifDB | |
      |---|--:|--:|--:|--:|--:|--:|--:|--:|--:|---|\
      """;

  /// Shorter runs are left out of the search for the worst, since a user hardly notices them.
  private static final double NOTICEABLE_MILLIS = 50;

  private static final double SLOW_SHARE = 0.1;

  private Report() {}

  /// The table with the worst row first, and a summary.
  static String of(List<Result> results) {
    List<String> lines = new ArrayList<>(List.of(HEAD));
    results.stream()
        .sorted(Comparator.comparingDouble(Result::worstShare))
        .forEach(result -> lines.add(row(result)));
    double[] shares =
        results.stream()
            .flatMap(result -> result.pairs().stream())
            .mapToDouble(Result.Pair::share)
            .filter(Double::isFinite)
            .toArray();
    double logarithms = 0;
    for (double share : shares) {
      logarithms += Math.log(share);
    }
    lines.add("");
    lines.add(
        "Geometric mean of %d shares of %d scripts: %s."
            .formatted(
                shares.length, results.size(), number(2, Math.exp(logarithms / shares.length))));
    lines.add(
        "Below a tenth of PostgreSQL's rate, in a run of 50 ms or more: "
            + names(results, Report::isSlow));
    lines.add(
        "Over 15 times the time for ten times the size, unlike PostgreSQL: "
            + names(results, Result::growsTooFast));
    lines.add("Failed, stopped or different: " + names(results, it -> it.fault().isPresent()));
    return String.join("\n", lines) + "\n";
  }

  static String row(Result result) {
    List<String> cells = new ArrayList<>();
    cells.add(result.script().name());
    cells.add(Integer.toString(result.script().size()));
    for (Result.Pair pair : result.pairs()) {
      cells.add(number(1, pair.postgresMillis()));
      cells.add(number(1, pair.massif().millis()));
      cells.add(number(3, pair.share()));
    }
    cells.add(number(1, result.postgresGrowth()));
    cells.add(number(1, result.growth()));
    cells.add(result.fault().orElse("").replaceAll("[|\\s]+", " "));
    return "| " + String.join(" | ", cells) + " |";
  }

  private static boolean isSlow(Result result) {
    return result.pairs().stream()
        .anyMatch(pair -> pair.massif().millis() >= NOTICEABLE_MILLIS && pair.share() < SLOW_SHARE);
  }

  private static String names(List<Result> results, Predicate<Result> test) {
    List<String> names = results.stream().filter(test).map(it -> it.script().name()).toList();
    return names.isEmpty() ? "none." : names.size() + " (" + String.join("; ", names) + ").";
  }

  private static String number(int decimals, double value) {
    return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, "%." + decimals + "f", value);
  }
}
