package io.massifdb.execution.operator.scan;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.execution.DataAccess;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.Locking;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Locks the rows of a unique index whose keys are computed from a batch.
record RowLocker(
    IndexLayout index,
    Expressions keys,
    Locking locking,
    DataAccess data,
    EvaluationContext context) {
  /// For each living row; null where a part of the key is NULL.
  @Nullable Key[] keys(Batch batch) {
    Vector[] values = keys.evaluate(batch, context);
    @Nullable Key[] wanted = new @Nullable Key[batch.size()];
    @Nullable Object[] parts = new @Nullable Object[values.length];
    for (int i = 0; i < wanted.length; i++) {
      boolean hasNull = false;
      for (int k = 0; k < parts.length; k++) {
        parts[k] = values[k].get(batch.row(i));
        hasNull |= parts[k] == null;
      }
      // NULL is equal to nothing, and a primary key has none.
      wanted[i] = hasNull ? null : index.keyOf(Arrays.asList(parts));
    }
    return wanted;
  }

  /// The rows that are there and were not left out, locked, by one request of sorted keys.
  Map<Key, byte[]> fetch(@Nullable Key[] wanted) {
    return fetch(wanted, sorted -> data.getAll(sorted, locking));
  }

  private static Map<Key, byte[]> fetch(
      @Nullable Key[] wanted, Function<List<Key>, List<byte @Nullable []>> read) {
    TreeMap<Key, byte[]> found = new TreeMap<>();
    for (Key key : wanted) {
      if (key != null) {
        found.put(key, new byte[0]);
      }
    }
    if (found.isEmpty()) {
      return found;
    }
    List<Key> sorted = List.copyOf(found.keySet());
    List<byte @Nullable []> values = read.apply(sorted);
    for (int i = 0; i < sorted.size(); i++) {
      byte[] value = values.get(i);
      if (value == null) {
        found.remove(sorted.get(i));
      } else {
        found.put(sorted.get(i), value);
      }
    }
    return found;
  }

  /// The same for a caller that tests the rows again, and so can take newer versions.
  Map<Key, byte[]> fetchNewest(@Nullable Key[] wanted) {
    return fetch(wanted, sorted -> data.lockRows(sorted, locking, /* searched= */ true));
  }
}
