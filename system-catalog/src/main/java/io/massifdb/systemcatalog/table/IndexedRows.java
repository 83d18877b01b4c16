package io.massifdb.systemcatalog.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/// Finished rows of a system table, with a hash index for each column that was searched.
/// Thread-safe.
final class IndexedRows {
  /// Up to this many rows are scanned without an index.
  private static final int FEW = 32;

  static final IndexedRows NONE = new IndexedRows(List.of());

  private final List<List<@Nullable Object>> rows;
  private final ConcurrentMap<Integer, Map<Object, List<Integer>>> indexes =
      new ConcurrentHashMap<>();

  private IndexedRows(List<List<@Nullable Object>> rows) {
    this.rows = List.copyOf(rows);
  }

  static IndexedRows of(List<List<@Nullable Object>> rows) {
    return rows.isEmpty() ? NONE : new IndexedRows(rows);
  }

  List<List<@Nullable Object>> all() {
    return rows;
  }

  /// Adds the rows that have one of the values in the column, in their order.
  void addMatches(int column, KeyValues wanted, List<List<@Nullable Object>> found) {
    if (wanted instanceof KeyValues.OneOf(Set<Object> values) && rows.size() > FEW) {
      Map<Object, List<Integer>> index = index(column);
      List<Integer> positions = new ArrayList<>();
      values.forEach(value -> positions.addAll(index.getOrDefault(value, List.of())));
      positions.sort(null);
      positions.forEach(position -> found.add(rows.get(position)));
      return;
    }
    for (List<@Nullable Object> row : rows) {
      Object value = row.get(column);
      if (value != null && matches(value, wanted)) {
        found.add(row);
      }
    }
  }

  private static boolean matches(Object value, KeyValues wanted) {
    return switch (wanted) {
      case KeyValues.OneOf(Set<Object> values) -> values.contains(value);
      case KeyValues.Prefix(String prefix) -> ((String) value).startsWith(prefix);
    };
  }

  private Map<Object, List<Integer>> index(int column) {
    Map<Object, List<Integer>> index = indexes.get(column);
    if (index == null) {
      index = new HashMap<>();
      for (int position = 0; position < rows.size(); position++) {
        Object value = rows.get(position).get(column);
        if (value != null) {
          index.computeIfAbsent(value, _ -> new ArrayList<>(1)).add(position);
        }
      }
      indexes.put(column, index);
    }
    return index;
  }
}
