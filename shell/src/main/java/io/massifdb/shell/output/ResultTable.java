package io.massifdb.shell.output;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A result as texts, ready to be printed.
///
/// @param title shown above, empty for none
/// @param rightAligned of each column
/// @param rows null is NULL
/// @param footers shown below; null for the number of rows
public record ResultTable(
    String title,
    List<String> columns,
    List<Boolean> rightAligned,
    List<List<@Nullable String>> rows,
    @Nullable List<String> footers) {

  public ResultTable titled(String newTitle) {
    return new ResultTable(newTitle, columns, rightAligned, rows, footers);
  }

  public ResultTable withFooters(List<String> newFooters) {
    return new ResultTable(title, columns, rightAligned, rows, List.copyOf(newFooters));
  }

  public String value(int row, int column, String nullText) {
    String value = rows.get(row).get(column);
    return value == null ? nullText : value;
  }

  public String countFooter() {
    return rows.size() == 1 ? "(1 row)" : "(" + rows.size() + " rows)";
  }
}
