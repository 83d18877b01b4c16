package io.massifdb.catalog.descriptor;

import io.massifdb.expression.function.hash.Shards;
import java.util.List;
import java.util.Map;

/// Hash-sharded indexes, `USING hash (a)`: a hidden generated column with the shard of the columns
/// stands before them in the key.
public final class HashSharding {
  /// The storage parameter that sets the number of shards.
  public static final String OPTION = "bucket_count";

  private HashSharding() {}

  /// The expression of the hidden column.
  ///
  /// @param keys names and expressions as SQL text
  public static String expression(int shards, List<String> keys) {
    return Shards.FUNCTION + "(" + shards + ", " + String.join(", ", keys) + ")";
  }

  public static boolean isSharded(TableDescriptor table, IndexDescriptor index) {
    if (index.columns().isEmpty()) {
      return false;
    }
    ColumnDescriptor first = table.column(index.columns().getFirst().columnId());
    String expression = first.defaultSql();
    return first.hidden() && expression != null && expression.startsWith(Shards.FUNCTION + "(");
  }

  /// Returns the WITH options that recreate the index.
  public static Map<String, String> options(TableDescriptor table, IndexDescriptor index) {
    if (!isSharded(table, index)) {
      return Map.of();
    }
    String expression = table.column(index.columns().getFirst().columnId()).defaultSql();
    String count = String.valueOf(expression).replaceAll("^[^(]*\\((\\d+),.*$", "$1");
    return Map.of(OPTION, count);
  }

  /// The key as the user wrote it.
  public static List<IndexColumn> columns(TableDescriptor table, IndexDescriptor index) {
    List<IndexColumn> all = index.columns();
    return isSharded(table, index) ? all.subList(1, all.size()) : all;
  }
}
