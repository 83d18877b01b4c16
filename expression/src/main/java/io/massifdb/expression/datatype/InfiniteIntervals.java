package io.massifdb.expression.datatype;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.Interval;
import io.massifdb.kvapi.FormatFeature;

/// Keeps infinite intervals from arising while a node of the previous release may meet them. Input
/// passes here, and so does each operation that can make one of finite intervals or of timestamps.
public final class InfiniteIntervals {
  private InfiniteIntervals() {}

  /// Returns the interval.
  ///
  /// @throws SqlException 55000 if it is infinite and the upgrade is not finalized
  public static Interval admitted(Interval interval, EvaluationContext context) {
    if (interval.infinite() && !context.isActive(FormatFeature.POSTGRESQL_18)) {
      throw SqlException.notFinalized("an infinite interval");
    }
    return interval;
  }

  /// Does the same for a value of any type that arrived in binary form.
  public static Object admitted(Object value, SqlType type, EvaluationContext context) {
    if (holdsIntervals(type) && !context.isActive(FormatFeature.POSTGRESQL_18)) {
      // Reading the text reaches each interval, however deep it lies.
      var _ = TextParser.parse(TextFormat.format(value, type, context), type, context);
    }
    return value;
  }

  private static boolean holdsIntervals(SqlType type) {
    RowType row = type.row();
    if (row != null) {
      return row.types().stream().anyMatch(InfiniteIntervals::holdsIntervals);
    }
    var range = type.range();
    return type.isArray()
        ? holdsIntervals(type.elementType())
        : range != null ? holdsIntervals(range.subtype()) : type.kind() == TypeKind.INTERVAL;
  }
}
