package io.massifdb.execution.vectorindex;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.write.row.IndexedRows;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Computes the points of a vector index from the rows of its table.
public final class RowPoints {
  private final TableLayout table;
  private final IndexLayout index;
  private final VectorLayout layout;
  private final IndexedRows rows;

  public RowPoints(TableLayout table, IndexLayout index, EvaluationContext evaluation) {
    this.table = table;
    this.index = index;
    this.layout = requireNonNull(index.vectors());
    this.rows =
        new IndexedRows(
            table,
            index,
            IntStream.range(0, table.columns().size()).filter(index::dependsOn),
            evaluation);
  }

  /// Visits the rows in the spans that the index lists, in key order.
  ///
  /// @param pages receives the number of rows after each page
  public void read(
      DataAccess data, KeySpans spans, BiConsumer<Key, float[]> points, LongConsumer pages) {
    @Nullable Object[] row = new @Nullable Object[table.columns().size()];
    rows.read(
        data,
        spans,
        batch -> {
          for (int i = 0; i < batch.size(); i++) {
            if (index.condition() >= 0) {
              row[index.condition()] = batch.get(i, index.condition());
            }
            float[] point =
                index.includes(row) ? layout.point(batch.get(i, layout.ordinal())) : null;
            if (point != null) {
              for (int ordinal : table.primary().keyOrdinals()) {
                row[ordinal] = batch.get(i, ordinal);
              }
              points.accept(table.primary().key(row), point);
            }
          }
        },
        pages);
  }

  /// Returns the points of those of the rows that exist and that the index lists.
  public SortedMap<Key, float[]> of(DataAccess data, Collection<Key> keys) {
    NavigableMap<Key, float[]> points = new TreeMap<>();
    if (!keys.isEmpty()) {
      read(data, KeySpans.union(keys.stream().map(KeySpan::of).toList()), points::put, _ -> {});
    }
    return points;
  }
}
