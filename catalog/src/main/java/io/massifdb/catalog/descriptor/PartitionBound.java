package io.massifdb.catalog.descriptor;

import io.massifdb.expression.codec.RowCodec;
import io.massifdb.expression.codec.RowColumn;
import io.massifdb.expression.codec.RowLayout;
import io.massifdb.expression.type.SqlType;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Which rows of its parent a partition holds.
public sealed interface PartitionBound {
  /// The rows that no other partition takes.
  record Default() implements PartitionBound {}

  record In(List<Value> values) implements PartitionBound {}

  /// @param to exclusive
  record Range(List<Value> from, List<Value> to) implements PartitionBound {}

  record Hash(int modulus, int remainder) implements PartitionBound {}

  /// Declared in sort order.
  enum Limit {
    MINVALUE,
    VALUE,
    MAXVALUE
  }

  /// A value of a key column, stored in row encoding so that it survives renaming an enum label.
  ///
  /// @param row a row of that one column, in hexadecimal
  record Value(Limit limit, String row) {
    public static Value of(@Nullable Object datum, SqlType type) {
      byte[] row = RowCodec.encode(layout(type), Collections.singletonList(datum));
      return new Value(Limit.VALUE, HexFormat.of().formatHex(row));
    }

    /// Null for NULL and for the limits.
    public @Nullable Object datum(SqlType type) {
      return limit == Limit.VALUE
          ? RowCodec.decode(layout(type), HexFormat.of().parseHex(row))[0]
          : null;
    }

    private static RowLayout layout(SqlType type) {
      return new RowLayout(List.of(new RowColumn(1, type)));
    }
  }
}
