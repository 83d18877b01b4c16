package io.massifdb.execution.operator.sort;

import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.plan.SortKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// The order of rows that an ORDER BY asks for.
public final class RowOrder {
  /// With fewer rows, comparing them costs less than making their sort keys.
  private static final int HEADED_ROWS_MIN = 32;

  private final SortKey[] keys;

  public RowOrder(List<SortKey> keys) {
    this.keys = keys.toArray(SortKey[]::new);
  }

  /// Returns the first eight bytes of each row's sort key. Rows whose heads differ are in the order
  /// of these unsigned numbers, which spares most comparisons by a collation. The result is empty
  /// if the values are quick to compare anyway.
  long[] heads(Vector[] columns, int rows) {
    KeyOrder order =
        keys.length == 0 || rows < HEADED_ROWS_MIN
            ? null
            : DataTypes.keyOrder(columns[keys[0].column()].type());
    if (order == null) {
      return new long[0];
    }
    SortKey first = keys[0];
    long[] heads = new long[rows];
    for (int row = 0; row < rows; row++) {
      Work.checkpoint();
      Object value = columns[first.column()].get(row);
      if (value == null) {
        heads[row] = first.nullsFirst() ? 0 : -1;
      } else {
        long head = ByteBuffer.wrap(Arrays.copyOf(order.key(value), Long.BYTES)).getLong();
        heads[row] = first.descending() ? ~head : head;
      }
    }
    return heads;
  }

  public int compare(Vector[] left, int leftRow, Vector[] right, int rightRow) {
    for (SortKey key : keys) {
      Vector a = left[key.column()];
      Vector b = right[key.column()];
      boolean aNull = a.isNull(leftRow);
      boolean bNull = b.isNull(rightRow);
      int order;
      if (aNull || bNull) {
        if (aNull && bNull) {
          continue;
        }
        order = aNull == key.nullsFirst() ? -1 : 1;
      } else {
        order = DatumOrder.compare(a, leftRow, b, rightRow);
        order = key.descending() ? -order : order;
      }
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }
}
