package io.massifdb.execution.write.row;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.txnlayer.ScanSpec;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rows that have one value of a deferrable unique key, whose index admits duplicates.
public record KeyHolders(
    TableLayout table, IndexLayout index, DataAccess data, EvaluationContext context) {
  /// Waits for the transactions that are changing such rows, until one of them has taken the value
  /// from its row. Returns false if none does.
  public boolean awaitDeparture(@Nullable Object[] values) {
    KeySpan entries = KeySpan.prefix(index.keyOf(Arrays.asList(values)));
    boolean[] left = {false};
    data.checks().guardRepeatably(() -> left[0] = anyLeaves(entries), 0, null);
    return left[0];
  }

  private boolean anyLeaves(KeySpan entries) {
    try (DataReads.Chunks chunks =
        data.reads().scan(ScanSpec.all(KeySpans.union(List.of(entries))).asCheck())) {
      for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        if (Each.any(chunk.pairs(), this::leaves)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean leaves(KeyValue entry) {
    @Nullable Object[] indexed = new @Nullable Object[table.columns().size()];
    index.decode(entry.key().bytes(), requireNonNull(entry.value()), indexed);
    Key key = table.primary().key(indexed);
    return data.checks()
        .awaitDeparture(
            key,
            value -> {
              @Nullable Object[] row = new @Nullable Object[table.columns().size()];
              table.primary().decode(key.bytes(), value, row);
              new IndexValues(table, List.of(index), context).ofStored(row);
              return index.key(row).equals(entry.key());
            });
  }
}
