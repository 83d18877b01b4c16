package io.massifdb.changefeed.decode;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.kvapi.KeyValue;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Compares rows of two versions of a table as a consumer sees them: by the text of their values.
final class RowVersions {
  private RowVersions() {}

  static @Nullable Object[] decode(TableLayout layout, KeyValue stored) {
    @Nullable Object[] row = new @Nullable Object[layout.columns().size()];
    layout.primary().decode(stored.key().bytes(), requireNonNull(stored.value()), row);
    return row;
  }

  /// Finds the same column in another version of the table. A column whose type changed may have
  /// another id there.
  private static @Nullable ColumnDescriptor counterpart(
      ColumnDescriptor column, TableDescriptor other) {
    return other
        .findColumn(column.id())
        .filter(it -> it.state().isPublic())
        .or(() -> other.column(column.name()))
        .orElse(null);
  }

  /// Whether a consumer that applies the same schema change to the old row ends up with the new
  /// row.
  static boolean showSame(
      List<ColumnDescriptor> columns,
      TableDescriptor table,
      @Nullable Object[] row,
      TableDescriptor older,
      @Nullable Object[] old) {
    for (ColumnDescriptor column : columns) {
      ColumnDescriptor was = counterpart(column, older);
      String before = was == null ? column.missing() : text(old[older.ordinal(was.id())], was);
      if (!Objects.equals(before, text(row[table.ordinal(column.id())], column))) {
        return false;
      }
    }
    return true;
  }

  private static @Nullable String text(@Nullable Object value, ColumnDescriptor column) {
    if (value == null) {
      return null;
    }
    return column.type().kind().isRegistered()
        ? value.toString()
        : TextFormat.format(value, column.type(), EvaluationContext.NONE);
  }
}
