package io.massifdb.shell.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Looks at the first lines of a file for the mistakes that COPY would load without complaint into
/// columns of text: another delimiter, a title above the header, a header taken for data, and
/// columns in another order.
final class FirstLines {
  static final int COUNT = 10;

  private static final Map<String, String> DELIMITERS =
      Map.of(";", "';'", ",", "','", "\t", "E'\\t'", "|", "'|'");

  private final CopyStatement copy;
  private final List<String> columns;
  private final String delimiter;
  private final boolean header;
  private final boolean csv;
  private String hint = "";
  private String warning = "";

  /// `columns` are those that are loaded, in their order.
  FirstLines(CopyStatement copy, List<String> columns) {
    this.copy = copy;
    this.columns = columns.stream().map(FirstLines::comparable).toList();
    this.delimiter = copy.delimiter();
    this.header = copy.hasHeader();
    this.csv = copy.hasFormat("csv");
  }

  /// Returns a definite error in this line, or null. Line numbers start at 1.
  @Nullable String problem(String line, long number) {
    if (delimiter.isEmpty() || columns.isEmpty()) {
      return null;
    }
    List<String> fields = fields(line, delimiter);
    if (number == 1) {
      if (line.matches("\"?sep=.\"?")) {
        return "this is Excel's note of the delimiter; remove the line and use the option"
            + " DELIMITER";
      }
      otherDelimiter(line, fields);
      if (header) {
        return headerProblem(fields);
      }
    }
    if (!fields.equals(columns) || (columns.size() == 1 && number > 1)) {
      return null;
    }
    if (number > 1) {
      return "this line holds the column names; remove the lines above it"
          + (header ? "" : " and use the option HEADER");
    }
    if (copy.option("HEADER") != null) {
      return null; // HEADER false: the user has said that it is data.
    }
    return "this line holds the column names; use the option HEADER, or HEADER false to load it";
  }

  private void otherDelimiter(String line, List<String> fields) {
    int most = 1;
    for (String other : new TreeSet<>(DELIMITERS.keySet())) {
      int count = fields(line, other).size();
      if (fields.size() == 1 && count > most) {
        most = count;
        hint =
            "the fields seem to be separated by "
                + DELIMITERS.get(other)
                + "; use the options (FORMAT csv, DELIMITER "
                + DELIMITERS.get(other)
                + (header ? ", HEADER)" : ")");
      }
    }
  }

  private @Nullable String headerProblem(List<String> names) {
    if (!hint.isEmpty() && (columns.size() > 1 || copy.option("DELIMITER") == null)) {
      return hint;
    }
    if (!names.equals(columns) && new TreeSet<>(names).equals(new TreeSet<>(columns))) {
      return "the header has the columns in another order; list them after the table's name: ("
          + String.join(", ", names)
          + ")";
    }
    if (names.stream().noneMatch(columns::contains)
        && names.stream().anyMatch(name -> name.matches("-?\\d+([.,]\\d+)?"))) {
      warning = "this line was skipped as the header, but looks like data";
    }
    return null;
  }

  boolean hasSeveralColumns() {
    return columns.size() > 1;
  }

  /// As a spreadsheet writes a row that looks empty.
  boolean isOnlyDelimiters(String line) {
    return hasSeveralColumns()
        && !delimiter.isEmpty()
        && line.length() == columns.size() - 1
        && line.equals(delimiter.repeat(line.length()));
  }

  /// For when the server refuses the data; empty when there is none.
  String hint() {
    return hint;
  }

  /// About the first line; empty when there is none.
  String warning() {
    return warning;
  }

  private List<String> fields(String line, String separator) {
    List<String> fields = new ArrayList<>();
    boolean quoted = false;
    int from = 0;
    for (int i = 0; i <= line.length(); i++) {
      if (i == line.length() || (!quoted && line.startsWith(separator, i))) {
        fields.add(comparable(line.substring(from, i)));
        from = i + 1;
      } else if (csv && line.charAt(i) == '"') {
        quoted = !quoted;
      }
    }
    return fields;
  }

  private static String comparable(String name) {
    return name.replace("\"", "").strip().toLowerCase(Locale.ROOT).replace(' ', '_');
  }
}
