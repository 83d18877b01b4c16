package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.DoubleVector;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.NumericVector;
import io.massifdb.expression.vector.ObjectVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Comparisons of numbers, times, texts and bytes, without the boxes of a call. The six operators
/// come down to three loops: `>` and `>=` swap the operands, `<>` inverts the result.
final class ComparisonKernel extends CompiledExpression {
  private enum Operator {
    EQUAL,
    LESS,
    LESS_OR_EQUAL
  }

  private final CompiledExpression left;
  private final CompiledExpression right;
  private final Operator operator;
  private final boolean inverted;

  private ComparisonKernel(
      CompiledExpression left, CompiledExpression right, Operator operator, boolean inverted) {
    super(SqlType.BOOLEAN);
    this.left = left;
    this.right = right;
    this.operator = operator;
    this.inverted = inverted;
  }

  static @Nullable CompiledExpression find(
      Function function, CompiledExpression left, CompiledExpression right) {
    boolean equality = function.name().equals("=") || function.name().equals("<>");
    if (!function.isOperator()
        || !hasKernel(left.type(), right.type())
        || (!equality && !DataTypes.sortsAsDatum(left.type()))) {
      return null;
    }
    return switch (function.name()) {
      case "=" -> new ComparisonKernel(left, right, Operator.EQUAL, false);
      case "<>" -> new ComparisonKernel(left, right, Operator.EQUAL, true);
      case "<" -> new ComparisonKernel(left, right, Operator.LESS, false);
      case "<=" -> new ComparisonKernel(left, right, Operator.LESS_OR_EQUAL, false);
      case ">" -> new ComparisonKernel(right, left, Operator.LESS, false);
      case ">=" -> new ComparisonKernel(right, left, Operator.LESS_OR_EQUAL, false);
      default -> null;
    };
  }

  /// `left = right`, null when there is no kernel for their types.
  static @Nullable CompiledExpression equality(CompiledExpression left, CompiledExpression right) {
    return hasKernel(left.type(), right.type())
        ? new ComparisonKernel(left, right, Operator.EQUAL, false)
        : null;
  }

  private static boolean hasKernel(SqlType left, SqlType right) {

    if (left.kind() != right.kind() && !(left.kind().isInteger() && right.kind().isInteger())) {
      return false;
    }
    if (DataTypes.keyOrder(left) != null && !KeyCodec.isExact(left)) {
      return false;
    }
    return switch (left.kind().representation()) {
      case LONG, DOUBLE -> true;
      case BYTES ->
          switch (left.kind()) {
            case TEXT, VARCHAR, NAME, CHAR, BYTEA, UUID, INET, CIDR, MACADDR, PG_LSN -> true;
            default -> left.kind().isAdded() && KeyCodec.isSupported(left);
          };
      case OBJECT -> left.kind() == TypeKind.NUMERIC;
    };
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    Vector a = left.evaluate(rows, context);
    Vector b = right.evaluate(rows, context);
    LongVector result = (LongVector) rows.result(type());
    switch (a) {
      case LongVector longs ->
          compareLongs(rows, longs.values(), ((LongVector) b).values(), result);
      case DoubleVector doubles ->
          compareDoubles(rows, doubles.values(), ((DoubleVector) b).values(), result);
      case BytesVector bytes -> compareBytes(rows, bytes, (BytesVector) b, result);
      case NumericVector numbers -> compareNumerics(rows, numbers, (NumericVector) b, result);
      case ObjectVector _ -> throw new AssertionError("no kernel for " + left.type());
    }
    Kernels.copyNulls(rows, a, b, result);
    return result;
  }

  private void compareLongs(Rows rows, long[] a, long[] b, LongVector result) {
    long[] out = result.values();
    int count = rows.count();
    long flip = inverted ? 1 : 0;
    switch (operator) {
      case EQUAL -> {
        for (int i = 0; i < count; i++) {
          int row = rows.row(i);
          out[row] = (a[row] == b[row] ? 1 : 0) ^ flip;
        }
      }
      case LESS -> {
        for (int i = 0; i < count; i++) {
          int row = rows.row(i);
          out[row] = a[row] < b[row] ? 1 : 0;
        }
      }
      case LESS_OR_EQUAL -> {
        for (int i = 0; i < count; i++) {
          int row = rows.row(i);
          out[row] = a[row] <= b[row] ? 1 : 0;
        }
      }
    }
  }

  private boolean holds(int order) {
    return switch (operator) {
      case EQUAL -> order == 0;
      case LESS -> order < 0;
      case LESS_OR_EQUAL -> order <= 0;
    };
  }

  private void compareDoubles(Rows rows, double[] a, double[] b, LongVector result) {
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      result.setBoolean(row, holds(Comparisons.compareDoubles(a[row], b[row])) != inverted);
    }
  }

  private void compareNumerics(Rows rows, NumericVector a, NumericVector b, LongVector result) {
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      if (!a.isNull(row) && !b.isNull(row)) {
        int order = a.compare(row, b, row);
        result.setBoolean(row, holds(order) != inverted);
      }
    }
  }

  /// char(n) without its trailing blanks.
  private void compareBytes(Rows rows, BytesVector a, BytesVector b, LongVector result) {
    boolean padded = left.type().kind() == TypeKind.CHAR;
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      if (a.isNull(row) || b.isNull(row)) {
        continue;
      }
      int endA = padded ? a.unpaddedEnd(row) : a.end(row);
      int endB = padded ? b.unpaddedEnd(row) : b.end(row);
      boolean truth =
          operator == Operator.EQUAL
              ? Arrays.equals(a.data(), a.start(row), endA, b.data(), b.start(row), endB)
              : holds(
                  Arrays.compareUnsigned(
                      a.data(), a.start(row), endA, b.data(), b.start(row), endB));
      result.setBoolean(row, truth != inverted);
    }
  }
}
