package io.massifdb.execution.operator.window;

import io.massifdb.execution.memory.RowStore;
import io.massifdb.execution.operator.sort.DatumOrder;
import io.massifdb.execution.operator.sort.RowOrder;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.SortKey;
import io.massifdb.planner.plan.WindowFrame.Limit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rows of one partition in their order, numbered from 0, and their peer groups: rows that the
/// order does not tell apart.
final class WindowPartition {
  private final RowStore rows;
  private final int[] order;
  private final int from;
  private final int[] groupOf;
  private final int[] groupStart;
  private final int groups;
  private final boolean descending;

  WindowPartition(RowStore rows, int[] order, int from, int end, List<SortKey> keys) {
    RowOrder rowOrder = new RowOrder(keys);
    this.descending = !keys.isEmpty() && keys.getFirst().descending();
    this.rows = rows;
    this.order = order;
    this.from = from;
    int size = end - from;
    groupOf = new int[size];
    groupStart = new int[size + 1];
    int group = 0;
    for (int i = 1; i < size; i++) {
      int order1 = order[from + i - 1];
      int order2 = order[from + i];
      if (rowOrder.compare(rows.columns(), order1, rows.columns(), order2) != 0) {
        groupStart[++group] = i;
      }
      groupOf[i] = group;
    }
    groups = group + 1;
    groupStart[groups] = size;
  }

  int size() {
    return groupOf.length;
  }

  int groups() {
    return groups;
  }

  int group(int row) {
    return groupOf[row];
  }

  /// Returns the first row of a peer group, or the partition's size for the group after the last.
  int groupStart(int group) {
    return groupStart[Math.max(0, Math.min(group, groups))];
  }

  /// Returns the first row at or after the RANGE bound of `row`, or strictly after it if `beyond`.
  /// Rows with a NULL value are in range only of each other.
  int first(Limit limit, int row, boolean beyond) {
    Vector positions = rows.columns()[limit.position()];
    Vector values = rows.columns()[limit.value()];
    if (positions.isNull(order[from + row])) {
      return groupStart(group(row) + (beyond ? 1 : 0));
    }
    int low = positions.isNull(order[from]) ? groupStart(1) : 0;
    int high = positions.isNull(order[from + size() - 1]) ? groupStart(groups - 1) : size();
    if (values.isNull(order[from + row]) || (isNaN(values, row) && !isNaN(positions, row))) {
      // An infinite offset leads away from an infinite value. PostgreSQL then takes every value to
      // be within the bound.
      return beyond
          ? (isNaN(positions, high - 1) ? groupStart(group(high - 1)) : high)
          : (isNaN(positions, low) ? groupStart(group(low) + 1) : low);
    }
    while (low < high) {
      int middle = (low + high) >>> 1;
      int compared = DatumOrder.compare(positions, order[from + middle], values, order[from + row]);
      int distance = descending ? -compared : compared;
      if (beyond ? distance <= 0 : distance < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private boolean isNaN(Vector column, int row) {
    Object value = column.get(order[from + row]);
    return value instanceof Numeric numeric
        ? numeric.isNaN()
        : value instanceof Double number && number.isNaN();
  }

  @Nullable Object value(int column, int row) {
    return rows.columns()[column].get(order[from + row]);
  }

  SqlType type(int column) {
    return rows.types().get(column);
  }
}
