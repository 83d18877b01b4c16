package io.massifdb.distribution.scaling;

import io.massifdb.simulation.NodeCounters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/// Describes a [Measurement] in Markdown.
final class Report {
  private static final int CAUSES_MAX = 3;

  private final Measurement measured;
  private final Measurement first;

  /// @param first that of the first size, to which the ratios refer
  Report(Measurement measured, Measurement first) {
    this.measured = measured;
    this.first = first;
  }

  String summary() {
    StringBuilder text = new StringBuilder(settling()).append(heading());
    text.append("| for each transaction | all nodes | busiest | ratio | next | which, and why |\n")
        .append("|---|--:|--:|--:|--:|---|\n");
    for (Count count : Count.values()) {
      List<Integer> ranking = measured.ranking(count);
      double base = first.busiest(count);
      text.append(
          row(
              List.of(
                  count.title,
                  figure(measured.inAll(count)),
                  figure(measured.busiest(count)),
                  base == 0 ? "-" : figure(measured.busiest(count) / base),
                  figure(measured.at(ranking.get(1), count)),
                  name(ranking.getFirst()) + causes(ranking.getFirst(), count))));
    }
    return text.toString();
  }

  /// Returns a table of all nodes.
  String details() {
    StringBuilder text =
        new StringBuilder("| node | requests | applied | messages |\n|---|---|---|---|\n");
    for (int node = 0; node < measured.busy().nodes(); node++) {
      List<String> cells = new ArrayList<>(List.of(name(node)));
      for (Count count : List.of(Count.REQUESTS, Count.APPLIED, Count.MESSAGES)) {
        cells.add(figure(measured.at(node, count)) + causes(node, count));
      }
      text.append(row(cells));
    }
    return text.toString();
  }

  private String settling() {
    Settling.Result settled = measured.settled();
    return String.format(
        Locale.ROOT,
        "The placement %s after %d s, beside %d transactions with %d retries.\n",
        settled.isAtRest() ? "came to rest" : "was NOT yet at rest, and last changed",
        settled.lastMove().toSeconds(),
        settled.done().transactions(),
        settled.done().retries());
  }

  private String heading() {
    Window idle = measured.idle();
    double idleRate =
        IntStream.range(0, idle.nodes())
                .mapToLong(node -> Count.MESSAGES.of(idle.of(node)))
                .max()
                .orElseThrow()
            / idle.seconds();
    return String.format(
        Locale.ROOT,
        "%d nodes with %d ranges: %d transactions at %.0f a second and node, %.1f ms"
            + " each, %d retries, %d leases moved. The ideal ratio is %s.\nWhen idle, the busiest"
            + " node has %.0f messages a second; at this rate that is %s for each transaction,"
            + " which the table includes.\n\n",
        idle.nodes(),
        measured.rangeNames().size(),
        measured.transactions(),
        measured.rate(),
        measured.responseMillis(),
        measured.done().retries(),
        measured.busy().movedLeases(),
        figure((double) first.busy().nodes() / idle.nodes()),
        idleRate,
        figure(idleRate * measured.busy().seconds() / measured.transactions()));
  }

  private String name(int node) {
    NodeCounters counters = measured.busy().of(node);
    return "n" + (node + 1) + (counters.timestamps() > 0 ? " (oracle)" : "");
  }

  /// Lists the largest parts of the node's work.
  private String causes(int node, Count count) {
    List<String> parts =
        count.byCause(measured.busy().of(node), measured::rangeName).entrySet().stream()
            .filter(part -> !part.getKey().isEmpty() && part.getValue() > 0)
            .sorted(
                Map.Entry.<String, Long>comparingByValue()
                    .reversed()
                    .thenComparing(Map.Entry.comparingByKey()))
            .limit(CAUSES_MAX)
            .map(part ->
                part.getKey() + " " + figure((double) part.getValue() / measured.transactions()))
            .toList();
    return parts.isEmpty() ? "" : ": " + String.join(", ", parts);
  }

  static String row(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }

  private static String figure(double value) {
    return String.format(Locale.ROOT, "%.3f", value);
  }
}
