package io.massifdb.shell.output;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/// Forms for other programs: fields with a separator between them.
final class DelimitedPrinter {
  private DelimitedPrinter() {}

  static void unaligned(ResultTable table, Settings settings, boolean expanded, PrintWriter out) {
    Records records = new Records(settings.recordSeparator, out);
    if (!settings.tuplesOnly && !table.title().isEmpty()) {
      records.add(table.title());
    }
    if (!settings.tuplesOnly && !expanded) {
      records.add(String.join(settings.fieldSeparator, table.columns()));
    }
    for (int row = 0; row < table.rows().size(); row++) {
      List<String> values = new ArrayList<>();
      for (int column = 0; column < table.columns().size(); column++) {
        values.add(table.value(row, column, settings.nullText));
      }
      if (expanded) {
        if (records.any) {
          records.add("");
        }
        for (int column = 0; column < values.size(); column++) {
          records.add(table.columns().get(column) + settings.fieldSeparator + values.get(column));
        }
      } else {
        records.add(String.join(settings.fieldSeparator, values));
      }
    }
    if (!settings.tuplesOnly) {
      List<String> footers = table.footers();
      if (footers != null) {
        footers.forEach(records::add);
      } else if (settings.footer && !expanded) {
        records.add(table.countFooter());
      }
    }
    records.end();
  }

  /// The separator stands between records; the last ends in a newline, unless it is a zero byte.
  private static final class Records {
    private final String separator;
    private final PrintWriter out;
    private boolean any;

    Records(String separator, PrintWriter out) {
      this.separator = separator;
      this.out = out;
    }

    void add(String text) {
      out.print(any ? separator + text : text);
      any = true;
    }

    void end() {
      if (any) {
        out.print(separator.equals("\0") ? separator : "\n");
      }
    }
  }

  /// One line for each field: its name and its value.
  static void csvExpanded(ResultTable table, Settings settings, PrintWriter out) {
    String separator = settings.csvSeparator;
    for (int row = 0; row < table.rows().size(); row++) {
      for (int column = 0; column < table.columns().size(); column++) {
        out.println(
            csvField(table.columns().get(column), separator)
                + separator
                + csvField(table.value(row, column, settings.nullText), separator));
      }
    }
  }

  static void csv(ResultTable table, Settings settings, PrintWriter out) {
    rows(table, settings, settings.csvSeparator, out);
  }

  private static void rows(
      ResultTable table, Settings settings, String separator, PrintWriter out) {
    if (!settings.tuplesOnly) {
      out.println(
          String.join(
              separator, table.columns().stream().map(c -> csvField(c, separator)).toList()));
    }
    for (int row = 0; row < table.rows().size(); row++) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < table.columns().size(); column++) {
        line.append(column == 0 ? "" : separator);
        line.append(csvField(table.value(row, column, settings.nullText), separator));
      }
      out.println(line);
    }
  }

  private static String csvField(String text, String separator) {
    boolean quote =
        text.contains(separator)
            || text.indexOf('"') >= 0
            || text.indexOf('\n') >= 0
            || text.indexOf('\r') >= 0
            || text.equals("\\.");
    return quote ? "\"" + text.replace("\"", "\"\"") + "\"" : text;
  }

  /// As COPY writes text: no quotes, backslash escapes.
  static void tsv(ResultTable table, Settings settings, PrintWriter out) {
    if (!settings.tuplesOnly) {
      out.println(
          String.join("\t", table.columns().stream().map(DelimitedPrinter::escaped).toList()));
    }
    for (int row = 0; row < table.rows().size(); row++) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < table.columns().size(); column++) {
        line.append(column == 0 ? "" : "\t");
        line.append(escaped(table.value(row, column, settings.nullText)));
      }
      out.println(line);
    }
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\")
        .replace("\t", "\\t")
        .replace("\n", "\\n")
        .replace("\r", "\\r");
  }
}
