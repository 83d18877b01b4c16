package io.massifdb.execution.operator.scan;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.Specs;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.planner.plan.Locking;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Locks the rows of a unique index whose keys are computed from a batch.
record RowLocker(
    IndexLayout index,
    Expressions keys,
    Locking locking,
    DataAccess data,
    EvaluationContext context) {
  /// Returns the key of each selected row, or null where part of the key is NULL.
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

  /// Locks and returns the rows that exist and were not skipped, with one request of sorted keys.
  Map<Key, byte[]> fetch(@Nullable Key[] wanted) {
    return fetch(wanted, sorted -> data.reads().read(sorted, Specs.read(locking)).values());
  }

  private static <T> Map<Key, T> fetch(
      @Nullable Key[] wanted, Function<List<Key>, List<@Nullable T>> read) {
    Key only = wanted.length == 1 ? wanted[0] : null;
    if (only != null) {
      T row = read.apply(List.of(only)).getFirst();
      return row == null ? Map.of() : Map.of(only, row);
    }
    Set<Key> distinct = new TreeSet<>();
    for (Key key : wanted) {
      if (key != null) {
        distinct.add(key);
      }
    }
    Map<Key, T> found = new TreeMap<>();
    if (distinct.isEmpty()) {
      return found;
    }
    Iterator<@Nullable T> rows = read.apply(List.copyOf(distinct)).iterator();
    for (Key key : distinct) {
      T row = rows.next();
      if (row != null) {
        found.put(key, row);
      }
    }
    return found;
  }

  /// Like [#fetch], but returns the newest versions. The caller must test the rows again.
  Map<Key, KeyValue> fetchNewest(@Nullable Key[] wanted) {
    return fetch(
        wanted,
        sorted ->
            data.reads().read(sorted, Specs.following(locking, /* searched= */ true)).pairs());
  }
}
