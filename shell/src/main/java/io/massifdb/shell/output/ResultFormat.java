package io.massifdb.shell.output;

import io.massifdb.shell.system.ShellException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/// The forms in which a result can be printed.
public enum ResultFormat {
  TABLE("aligned", "table"),
  UNALIGNED("unaligned"),
  CSV("csv"),
  TSV("tsv"),
  JSON("json"),
  JSONL("jsonl", "ndjson"),
  VERTICAL("vertical"),
  MARKDOWN("markdown"),
  HTML("html");

  @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
  private final List<String> names;

  ResultFormat(String... names) {
    this.names = List.of(names);
  }

  public static ResultFormat of(String name) throws ShellException {
    for (ResultFormat format : values()) {
      for (String known : format.names) {
        if (known.equals(name.toLowerCase(Locale.ROOT))) {
          return format;
        }
      }
    }
    throw new ShellException("unknown format \"" + name + "\"; allowed formats are " + allowed());
  }

  public static String allowed() {
    return "table, unaligned, csv, tsv, json, jsonl, vertical, markdown, html";
  }

  @Override
  public String toString() {
    return names.getFirst();
  }

  /// Prints `table`; `width` is that of the terminal, for expanded auto.
  public static void print(ResultTable result, Settings settings, int width, PrintWriter out) {
    ResultTable table = result.title().isEmpty() ? result.titled(settings.title) : result;
    boolean expanded =
        settings.format == VERTICAL
            || settings.expanded == Settings.Expanded.ON
            || (settings.expanded == Settings.Expanded.AUTO
                && settings.format == TABLE
                && AlignedPrinter.width(table, settings) > width);
    switch (settings.format) {
      case TABLE, VERTICAL -> {
        if (expanded) {
          VerticalPrinter.print(table, settings, out);
        } else {
          AlignedPrinter.print(table, settings, out);
        }
      }
      case UNALIGNED -> DelimitedPrinter.unaligned(table, settings, expanded, out);
      case CSV -> {
        if (settings.expanded == Settings.Expanded.ON) {
          DelimitedPrinter.csvExpanded(table, settings, out);
        } else {
          DelimitedPrinter.csv(table, settings, out);
        }
      }
      case TSV -> DelimitedPrinter.tsv(table, settings, out);
      case JSON -> JsonPrinter.array(table, out);
      case JSONL -> JsonPrinter.lines(table, out);
      case MARKDOWN -> MarkupPrinter.markdown(table, settings, out);
      case HTML -> MarkupPrinter.html(table, settings, out);
    }
    out.flush();
  }
}
