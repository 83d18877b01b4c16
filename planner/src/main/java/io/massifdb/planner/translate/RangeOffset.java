package io.massifdb.planner.translate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.Interval;
import io.massifdb.planner.scalar.Calls;
import java.util.List;

/// The offset of a RANGE frame. A row's value and its frame bound are both computed before the
/// window, in a type that is wide enough for them.
///
/// @param position the row's value
/// @param value the row's value plus or minus the offset; NULL if two infinities cancel
/// @param offset the converted offset, which the frame validates
record RangeOffset(Expression position, Expression value, Expression offset) {
  static RangeOffset create(Expression ordered, Expression offset, boolean subtract) {
    SqlType scale = scale(ordered.type());
    SqlType distance = isTime(ordered.type().kind()) ? SqlType.INTERVAL : scale;
    if (!isAccepted(ordered.type(), offset)) {
      throw unsupported(ordered.type() + " and offset type " + offset.type());
    }
    Expression typed =
        isTime(ordered.type().kind()) || offset.type().kind() != TypeKind.TEXT
            ? offset
            : new Expression.Cast(offset, ordered.type().withoutModifiers(), true);
    Expression converted =
        typed.type().sameKind(distance) ? typed : new Expression.Cast(typed, distance, true);
    Expression position = Calls.castKind(ordered, scale);
    Expression value = Calls.call(subtract ? "-" : "+", position, converted);
    value = Calls.castKind(value, scale);
    if (distance.kind() == TypeKind.INTERVAL && !isFinite(converted)) {
      Expression.When defined = new Expression.When(hasSum(position, converted, subtract), value);
      value = new Expression.CaseWhen(List.of(defined), null, scale);
    }
    return new RangeOffset(position, value, converted);
  }

  private static boolean isFinite(Expression offset) {
    return offset instanceof Constant(Interval interval, _) && !interval.infinite();
  }

  /// False only if an infinite offset leads away from an infinite position.
  private static Expression hasSum(Expression position, Expression offset, boolean subtract) {

    return new Expression.Or(
        List.of(
            Calls.call("isfinite", offset),
            Calls.call("isfinite", position),
            Calls.call(subtract ? "<>" : "=", isPositive(position), isPositive(offset))));
  }

  private static Expression isPositive(Expression time) {
    SqlType type = time.type();
    return Calls.call(
        ">", time, new Constant(type.kind() == TypeKind.INTERVAL ? Interval.ZERO : 0L, type));
  }

  private static SqlType scale(SqlType ordered) {
    return switch (ordered.kind()) {
      case INT2, INT4, INT8, NUMERIC -> SqlType.NUMERIC;
      case FLOAT4, FLOAT8 -> SqlType.FLOAT8;
      case DATE, TIMESTAMP -> SqlType.TIMESTAMP;
      case TIMESTAMPTZ -> SqlType.TIMESTAMPTZ;
      // A time of day would wrap at midnight.
      case TIME, INTERVAL -> SqlType.INTERVAL;
      default -> throw unsupported(ordered.toString());
    };
  }

  private static boolean isTime(TypeKind kind) {
    return switch (kind) {
      case DATE, TIMESTAMP, TIMESTAMPTZ, TIME, INTERVAL -> true;
      default -> false;
    };
  }

  private static boolean isAccepted(SqlType ordered, Expression offset) {
    return switch (offset.type().kind()) {
      // A constant without a type arrives as text.
      case UNKNOWN, TEXT -> offset instanceof Constant;
      case INT2, INT4, INT8 -> !isTime(ordered.kind());
      case NUMERIC ->
          switch (ordered.kind()) {
            case NUMERIC, FLOAT4, FLOAT8 -> true;
            default -> false;
          };
      case FLOAT4, FLOAT8 -> ordered.kind() == TypeKind.FLOAT4 || ordered.kind() == TypeKind.FLOAT8;
      case INTERVAL -> isTime(ordered.kind());
      default -> false;
    };
  }

  private static SqlException unsupported(String types) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "RANGE with offset PRECEDING/FOLLOWING is not supported for column type " + types);
  }
}
