package io.massifdb.execution.operator.apply;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Caches the results of a subquery, keyed by the values that it read from the outer row.
final class SubQueryResultCache {
  private static final int ENTRY_BYTES = 150;

  record Result(int start, int end) {}

  private final List<SqlType> types;
  private final long bytesMax;
  private final Map<List<@Nullable Object>, Result> byArguments = new HashMap<>();
  private Vector[] columns;
  private int rows;
  private long keyBytes;

  SubQueryResultCache(List<SqlType> types, long bytesMax) {
    this.types = types;
    this.bytesMax = bytesMax;
    this.columns = Batch.vectors(types, 0);
  }

  Vector[] columns() {
    return columns;
  }

  int size() {
    return rows;
  }

  /// False, and nothing is added, when there is no room.
  boolean add(Batch batch) {
    if (bytes() > bytesMax) {
      return false;
    }
    for (int c = 0; c < columns.length; c++) {
      for (int i = 0; i < batch.size(); i++) {
        columns[c].appendFrom(batch.column(c), batch.row(i));
      }
    }
    rows += batch.size();
    return true;
  }

  private long bytes() {
    long bytes = keyBytes + rows;
    for (Vector column : columns) {
      bytes += column.memoryBytes();
    }
    return bytes;
  }

  @Nullable Result find(OuterRow outer) {
    return byArguments.isEmpty() ? null : byArguments.get(outer.arguments());
  }

  /// Records the rows from `start` on as the result for this outer row.
  Result finish(OuterRow outer, int start) {
    Result result = new Result(start, rows);
    List<@Nullable Object> arguments = keyBytes > bytesMax ? null : outer.arguments();
    if (arguments != null) {
      byArguments.put(arguments, result);
      keyBytes += ENTRY_BYTES;
      for (Object argument : arguments) {
        keyBytes += argument instanceof String text ? text.length() : 0;
      }
    }
    return result;
  }

  /// Called before each group of outer rows. It may invalidate results returned earlier.
  void makeRoom() {
    if (bytes() > bytesMax / 2) {
      clear();
    }
  }

  void clear() {
    byArguments.clear();
    keyBytes = 0;
    if (rows > 0) {
      columns = Batch.vectors(types, 0);
      rows = 0;
    }
  }
}
