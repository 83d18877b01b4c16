package io.massifdb.execution.write.row;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.value.RowStamps;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Maintains a table's vector indexes. A writer never reads or writes their trees. It only leaves a
/// pending entry for each row that it changes, under a key of its own, so it conflicts neither with
/// other writers nor with the upkeep that files those entries later.
final class PendingEntries {
  private final TableLayout table;
  private final DataAccess data;
  private final EvaluationContext context;

  /// An index that is not written yet needs nothing, since its build reads a later snapshot.
  private final List<IndexLayout> indexes;

  /// The ids of the indexes whose searchers already conflict with the present writes.
  private final Set<Integer> touched = new TreeSet<>();

  PendingEntries(TableLayout table, DataAccess data, EvaluationContext context) {
    this.table = table;
    this.data = data;
    this.context = context;
    this.indexes =
        Each.filter(table.secondaries(), it -> it.vectors() != null && it.state().isWritten());
  }

  /// @param oldRow null when the row is new
  /// @param newRow null when the row is deleted
  void change(@Nullable Object @Nullable [] oldRow, @Nullable Object @Nullable [] newRow) {
    for (IndexLayout index : indexes) {
      VectorLayout vectors = requireNonNull(index.vectors());
      Object before = indexed(index, oldRow);
      Object after = indexed(index, newRow);
      Key oldKey = oldRow == null || before == null ? null : table.primary().key(oldRow);
      Key newKey = newRow == null || after == null ? null : table.primary().key(newRow);
      boolean stays = Objects.equals(oldKey, newKey);
      if (stays && Objects.deepEquals(before, after)) {
        continue;
      }
      long writer = RowStamps.xmin(context.rowStamp());
      KeyValue added = newKey == null ? null : vectors.added(newKey, after, writer);
      if (added != null) {
        data.writes().write(DataWrites.Kind.ENTRY, added.key(), added.value());
      }
      if (oldKey != null && !(stays && added != null)) {
        data.writes()
            .write(DataWrites.Kind.REMOVAL, vectors.keys().removed(writer, oldKey), new byte[0]);
      }
      // A search reads the rows that it returns, so only a new value needs this.
      if (newKey != null && touched.add(index.indexId())) {
        touch(vectors.keys().changed(writer, newKey));
      }
    }
  }

  private void touch(Key witness) {
    data.writes().write(DataWrites.Kind.TOUCH, witness, null);
  }

  private static @Nullable Object indexed(IndexLayout index, @Nullable Object @Nullable [] row) {
    return row != null && index.includes(row)
        ? row[requireNonNull(index.vectors()).ordinal()]
        : null;
  }

  /// The writes that follow may be committed without the earlier ones.
  void flush() {
    touched.clear();
  }
}
