package io.massifdb.benchmarks.comparison;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The results of a comparison as Markdown.
final class Table {
  private static final String NONE = "–";
  private static final List<String> HEADINGS =
      Stream.concat(
              Stream.of(
                  "load",
                  "system",
                  "per second",
                  "windows",
                  "ratio",
                  "ratios",
                  "aim",
                  "warm-up s",
                  "p99 ms",
                  "retries"),
              Stream.of(Cost.values()).map(cost -> cost.heading))
          .toList();

  private final StringBuilder text = new StringBuilder();
  private final Comparison.Servers peer;

  private Table(Comparison.Servers peer) {
    this.peer = peer;
  }

  /// @param cold the length of the rows' cold windows
  static String of(List<Row> rows, Comparison.Servers peer, Duration cold) {
    Table table = new Table(peer);
    table.head(HEADINGS);
    rows.forEach(table::add);
    rows.forEach(row -> table.addCold(row, cold));
    for (Row row : rows) {
      if (row.failure != null) {
        table.text.append(
            "\n`%s` failed on %s\n".formatted(row.load.name(), row.failure.replace('\n', ' ')));
      }
    }
    return table.text.toString();
  }

  /// A pass's ratio with its range and the two rates of which it is made.
  static String summary(Row.Pass pass) {
    return "%s (%s) = %s / %s"
        .formatted(
            number(pass.ratio(pass.ours())),
            ratios(pass, pass.ours()),
            number(pass.ours().figures().median()),
            number(pass.theirs().figures().median()));
  }

  private void head(List<String> headings) {
    line(headings);
    text.append("|---|---|").append("--:|".repeat(headings.size() - 2)).append('\n');
  }

  private void add(Row row) {
    String label = "**" + row.load.label() + "**";
    boolean oneClient = row.load.stage().hasOneClient();
    List<String> baseline = List.of(NONE, NONE, NONE);
    Row.Pass spread = row.spread;
    if (spread != null) {
      line(label, peer.name(), spread.theirs(), baseline, oneClient && !peer.compiles());
      String aim = peer.compiles() ? NONE : aim(row.load.aim());
      line(
          "",
          oneClient ? "MassifDB" : "MassifDB, spread",
          spread.ours(),
          List.of(
              "**" + number(spread.ratio(spread.ours())) + "**",
              ratios(spread, spread.ours()),
              aim),
          false);
      spread.beside().forEach(side -> line(spread, side, oneClient ? "" : ", spread"));
    }
    Row.Pass oneNode = row.oneNode;
    if (oneNode != null) {
      line("", peer.name() + ", again", oneNode.theirs(), baseline, false);
      line(oneNode, oneNode.ours(), ", one node");
      oneNode.beside().forEach(side -> line(oneNode, side, ", one node"));
    }
    if (row.failure != null) {
      List<String> cells = new ArrayList<>(List.of(spread == null ? label : "", "", "**failed**"));
      cells.addAll(Collections.nCopies(HEADINGS.size() - cells.size(), NONE));
      line(cells);
    }
  }

  private void addCold(Row row, Duration length) {
    Row.Pass warm = row.spread;
    if (warm == null || row.cold.isEmpty()) {
      return;
    }
    text.append('\n');
    head(List.of("load", "system", "cold, per second", "warm", "cold ÷ warm", "compiling, %"));
    String label = "the first %s s of %s".formatted(length.toSeconds(), row.load.name());
    for (Row.Side side : warm.sides().reversed()) {
      Window cold = row.cold.get(side.system());
      if (cold != null) {
        coldLine(label, cold, side);
      }
    }
  }

  private void coldLine(String label, Window cold, Row.Side warm) {
    double rate = warm.figures().median();
    line(
        List.of(
            label,
            warm.system(),
            number(cold.perSecond()),
            number(rate),
            number(cold.perSecond() / rate),
            number(cold.compilingPercent())));
  }

  private void line(Row.Pass pass, Row.Side side, String placement) {
    List<String> compared = List.of(number(pass.ratio(side)), ratios(pass, side), NONE);
    line("", side.system() + placement, side, compared, false);
  }

  /// A query's parallel workers end with it, and nobody keeps their wake-ups.
  private void line(
      String load, String system, Row.Side side, List<String> compared, boolean hasWorkers) {
    Figures figures = side.figures();
    List<String> cells = new ArrayList<>();
    Collections.addAll(
        cells,
        load,
        system,
        number(figures.median()),
        range(figures.rates().getFirst(), figures.rates().getLast()));
    cells.addAll(compared);
    Collections.addAll(
        cells,
        warmUp(side.warmUp()),
        number(figures.latencyMillis(99)),
        number(figures.retriesPerUnit()));
    for (Cost cost : Cost.values()) {
      cells.add(hasWorkers && cost == Cost.WAKE_UPS ? NONE : number(figures.perUnit(cost)));
    }
    line(cells);
  }

  private static String warmUp(@Nullable WarmUp warmUp) {
    return warmUp == null
        ? NONE
        : warmUp.length().toSeconds() + (warmUp.level() ? "" : ", **not level**");
  }

  private static String ratios(Row.Pass pass, Row.Side side) {
    return range(pass.ratios(side).getMin(), pass.ratios(side).getMax());
  }

  private static String range(double lowest, double highest) {
    return number(lowest) + " to " + number(highest);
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
