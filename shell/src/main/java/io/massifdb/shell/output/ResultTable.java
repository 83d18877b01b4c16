package io.massifdb.shell.output;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A result as texts, ready to be printed.
///
/// @param title shown above, empty for none
/// @param kinds of each column
/// @param rows null is NULL
/// @param footers shown below; null for the number of rows
public record ResultTable(
    String title,
    List<String> columns,
    List<Kind> kinds,
    List<List<@Nullable String>> rows,
    @Nullable List<String> footers) {
  /// What the formats tell apart among the types of columns.
  public enum Kind {
    TEXT,
    NUMBER,
    BOOLEAN
  }

  boolean isRightAligned(int column) {
    return kinds.get(column) == Kind.NUMBER;
  }

  public ResultTable titled(String newTitle) {
    return new ResultTable(newTitle, columns, kinds, rows, footers);
  }

  public ResultTable withFooters(List<String> newFooters) {
    return new ResultTable(title, columns, kinds, rows, List.copyOf(newFooters));
  }

  public String value(int row, int column, String nullText) {
    String value = rows.get(row).get(column);
    return value == null ? nullText : value;
  }

  public String countFooter() {
    return rows.size() == 1 ? "(1 row)" : "(" + rows.size() + " rows)";
  }
}
