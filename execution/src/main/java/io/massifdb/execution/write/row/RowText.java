package io.massifdb.execution.write.row;

import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.text.Quoting;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// Prints columns of a table row as constraint errors do: `(a, b)=(1, null)`.
public record RowText(TableLayout table, EvaluationContext evaluation) {
  public String key(@Nullable Object[] row) {
    return columns(table.primary().keyOrdinals(), row);
  }

  public String columns(List<Integer> ordinals, @Nullable Object[] row) {
    StringJoiner names = new StringJoiner(", ", "(", ")");
    StringJoiner values = new StringJoiner(", ", "(", ")");
    for (int ordinal : ordinals) {
      TableColumn column = table.columns().get(ordinal);
      Object value = row[ordinal];
      names.add(name(column));
      values.add(value == null ? "null" : TextFormat.format(value, column.type(), evaluation));
    }
    return names + "=" + values;
  }

  /// A hidden column is named by the expression that it stands for, which is SQL already.
  static String name(TableColumn column) {
    return column.hidden() ? column.name() : Quoting.identifier(column.name());
  }
}
