package io.massifdb.benchmarks.comparison;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The results of a comparison as Markdown.
final class Table {
  private static final String NONE = "–";

  private final StringBuilder text = new StringBuilder();

  private Table() {}

  static String of(List<Row> rows) {
    Table table = new Table();
    List<String> headings =
        new ArrayList<>(
            List.of(
                "load", "system", "per second", "windows", "ratio", "aim", "p99 ms", "retries"));
    Stream.of(Cost.values()).forEach(cost -> headings.add(cost.heading));
    table.line(headings);
    table.text.append("|---|---|").append("--:|".repeat(headings.size() - 2)).append('\n');
    rows.forEach(table::add);
    for (Row row : rows) {
      if (row.failure != null) {
        table.text.append(
            "\n`%s` failed on %s\n".formatted(row.load.name(), row.failure.replace('\n', ' ')));
      }
    }
    return table.text.toString();
  }

  private void add(Row row) {
    String label = "**" + row.load.label() + "**";
    boolean oneClient = row.load.stage().hasOneClient();
    if (row.spread != null) {
      line(label, "PostgreSQL", row.spread.theirs(), NONE, NONE, oneClient);
      line(
          "",
          oneClient ? "MassifDB" : "MassifDB, spread",
          row.spread.ours(),
          "**" + number(row.spread.ratio()) + "**",
          aim(row.load.aim()),
          false);
    }
    if (row.oneNode != null) {
      line("", "MassifDB, one node", row.oneNode.ours(), number(row.oneNode.ratio()), NONE, false);
    }
    if (row.failure != null) {
      List<String> cells =
          new ArrayList<>(List.of(row.spread == null ? label : "", "", "**failed**"));
      cells.addAll(Collections.nCopies(5 + Cost.values().length, NONE));
      line(cells);
    }
  }

  /// A query's parallel workers end with it, and nobody keeps their wake-ups.
  private void line(
      String load, String system, Figures figures, String ratio, String aim, boolean hasWorkers) {
    List<String> cells = new ArrayList<>();
    Collections.addAll(
        cells,
        load,
        system,
        number(figures.median()),
        number(figures.rates().getFirst()) + " to " + number(figures.rates().getLast()),
        ratio,
        aim,
        number(figures.latencyMillis(99)),
        number(figures.retriesPerUnit()));
    for (Cost cost : Cost.values()) {
      cells.add(hasWorkers && cost == Cost.WAKE_UPS ? NONE : number(figures.perUnit(cost)));
    }
    line(cells);
  }

  private void line(List<String> cells) {
    text.append("| ").append(String.join(" | ", cells)).append(" |\n");
  }

  private static String aim(double aim) {
    return Double.isNaN(aim) ? NONE : BigDecimal.valueOf(aim).stripTrailingZeros().toPlainString();
  }

  /// Only nothing at all is 0.
  static String number(double value) {
    if (!Double.isFinite(value)) {
      return NONE;
    }
    if (value > 0 && value < 0.005) {
      return "< 0.01";
    }
    return String.format(
        Locale.ROOT, value >= 100 || value == 0 ? "%,.0f" : value >= 10 ? "%.1f" : "%.2f", value);
  }
}
