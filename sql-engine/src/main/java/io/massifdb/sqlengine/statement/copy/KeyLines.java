package io.massifdb.sqlengine.statement.copy;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.RejectedRows;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// The unique keys of a COPY's rows and their lines, for a duplicate that is found after its batch
/// was written.
final class KeyLines implements AutoCloseable {
  private final TableLayout table;

  /// The input columns that belong to a unique key.
  private final List<Integer> positions = new ArrayList<>();

  private final List<String> names = new ArrayList<>();

  /// These batches have those columns, and then the line.
  private @Nullable Batch last;

  private @Nullable RowSpool earlier;

  KeyLines(TableLayout table, List<String> columns) {
    this.table = table;
    for (IndexLayout index : table.indexes()) {
      for (int ordinal : index.unique() ? index.keyOrdinals() : List.<Integer>of()) {
        String name = table.columns().get(ordinal).name();
        if (columns.contains(name) && !names.contains(name)) {
          names.add(name);
          positions.add(columns.indexOf(name));
        }
      }
    }
  }

  /// @param keepsEarlier where to keep the batch before this one, or null to forget it
  void add(Batch rows, long[] lines, @Nullable Workspace keepsEarlier) {
    if (positions.isEmpty()) {
      return;
    }
    if (last != null && keepsEarlier != null) {
      if (earlier == null) {
        earlier =
            new RowSpool(Arrays.stream(last.columns()).map(Vector::type).toList(), keepsEarlier);
      }
      earlier.append(last);
    }
    Vector[] columns = new Vector[positions.size() + 1];
    for (int i = 0; i < positions.size(); i++) {
      columns[i] = rows.column(positions.get(i));
    }
    LongVector numbers = new LongVector(SqlType.INT8, rows.size());
    numbers.resize(rows.size());
    for (int i = 0; i < rows.size(); i++) {
      numbers.setLong(i, lines[i]);
    }
    columns[positions.size()] = numbers;
    last = new Batch(rows.size(), columns);
  }

  /// Returns the last known line with the key of the error, which is certainly a duplicate.
  OptionalLong lineOf(SqlException duplicate) {
    OptionalLong[] found = {last == null ? OptionalLong.empty() : lineIn(last, duplicate)};
    if (found[0].isPresent() || earlier == null) {
      return found[0];
    }
    try {
      earlier.forEach(
          batch -> lineIn(batch, duplicate).ifPresent(it -> found[0] = OptionalLong.of(it)));
    } catch (SqlException _) {
      // The search was cancelled, and the duplicate is still the statement's error.
      return OptionalLong.empty();
    }
    return found[0];
  }

  private OptionalLong lineIn(Batch batch, SqlException duplicate) {
    RejectedRows.Place place = RejectedRows.withKey(table, names, batch, duplicate);
    return place != null && batch.get(place.row(), names.size()) instanceof Long line
        ? OptionalLong.of(line)
        : OptionalLong.empty();
  }

  @Override
  public void close() {
    if (earlier != null) {
      earlier.close();
    }
  }
}
