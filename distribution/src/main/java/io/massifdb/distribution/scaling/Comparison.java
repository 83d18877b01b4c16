package io.massifdb.distribution.scaling;

import io.massifdb.benchmarks.tpcc.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The work of the busiest node in all runs, as one Markdown table.
final class Comparison {
  private static final List<Count> COUNTS =
      List.of(Count.REQUESTS, Count.APPLIED, Count.MESSAGES, Count.SUM);

  private final List<String> rows = new ArrayList<>();

  /// @param first that of the layout's first size, to which the ratios refer
  void add(Layout layout, Measurement measured, Measurement first) {
    List<String> cells = new ArrayList<>();
    cells.add(layout.name().toLowerCase(Locale.ROOT));
    cells.add(Integer.toString(measured.busy().nodes()));
    for (Count count : COUNTS) {
      double work = measured.busiest(count);
      cells.add(String.format(Locale.ROOT, "%.2f (%.2f)", work, work / first.busiest(count)));
    }
    double ideal = (double) first.busy().nodes() / measured.busy().nodes();
    cells.add(String.format(Locale.ROOT, "%.2f", ideal));
    cells.add(String.format(Locale.ROOT, "%.1f", measured.responseMillis()));
    rows.add(Report.row(cells));
  }

  String table() {
    List<String> titles = new ArrayList<>(List.of("layout", "nodes"));
    COUNTS.forEach(count -> titles.add(count.title));
    titles.addAll(List.of("ideal ratio", "response, ms"));
    return "The busiest node's work for each transaction of the cluster, and its ratio to the first"
        + " size:\n\n"
        + Report.row(titles)
        + "|---|"
        + "--:|".repeat(titles.size() - 1)
        + "\n"
        + String.join("", rows);
  }
}
