package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.CheckedArithmetic;
import io.massifdb.expression.value.CompactDecimals;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.NumericArithmetic;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.DoubleVector;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.NumericVector;
import io.massifdb.expression.vector.ObjectVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import org.jspecify.annotations.Nullable;

/// `+ - * / %` on integers and floats, `+ - *` on numeric. Rows with a NULL operand are computed
/// with care or skipped: their operands are undefined and must not raise errors.
final class ArithmeticKernel extends CompiledExpression {
  private final CompiledExpression left;
  private final CompiledExpression right;
  private final char operator;

  private ArithmeticKernel(
      SqlType type, CompiledExpression left, CompiledExpression right, char operator) {
    super(type);
    this.left = left;
    this.right = right;
    this.operator = operator;
  }

  static @Nullable CompiledExpression find(
      Expression.Call call, CompiledExpression left, CompiledExpression right) {
    String name = call.function().name();
    if (name.length() != 1 || "+-*/%".indexOf(name.charAt(0)) < 0) {
      return null;
    }
    boolean integers =
        left.type().kind().isInteger()
            && right.type().kind().isInteger()
            && call.type().kind().isInteger();
    boolean doubles =
        left.type().kind() == TypeKind.FLOAT8
            && right.type().kind() == TypeKind.FLOAT8
            && !name.equals("%");
    boolean numerics =
        left.type().kind() == TypeKind.NUMERIC
            && right.type().kind() == TypeKind.NUMERIC
            && "+-*".contains(name);
    return integers || doubles || numerics
        ? new ArithmeticKernel(call.type(), left, right, name.charAt(0))
        : null;
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    Vector a = left.evaluate(rows, context);
    Vector b = right.evaluate(rows, context);
    Vector result = rows.result(type());
    Kernels.copyNulls(rows, a, b, result);
    switch (result) {
      case LongVector longs -> {
        long[] x = ((LongVector) a).values();
        long[] y = ((LongVector) b).values();
        if (type().kind() != TypeKind.INT8 && operator != '/' && operator != '%') {
          narrow(rows, x, y, longs);
        } else {
          wide(rows, x, y, longs);
        }
      }
      case DoubleVector doubles ->
          doubles(rows, ((DoubleVector) a).values(), ((DoubleVector) b).values(), doubles);
      case NumericVector numerics -> numerics(rows, (NumericVector) a, (NumericVector) b, numerics);
      case BytesVector _, ObjectVector _ -> throw new AssertionError("no arithmetic on " + type());
    }
    return result;
  }

  /// int2 and int4 arithmetic cannot overflow a long, so the range is checked in a second loop.
  private void narrow(Rows rows, long[] x, long[] y, LongVector result) {
    long[] out = result.values();
    int count = rows.count();
    switch (operator) {
      case '+' -> {
        for (int i = 0; i < count; i++) {
          int row = rows.row(i);
          out[row] = x[row] + y[row];
        }
      }
      case '-' -> {
        for (int i = 0; i < count; i++) {
          int row = rows.row(i);
          out[row] = x[row] - y[row];
        }
      }
      default -> {
        for (int i = 0; i < count; i++) {
          int row = rows.row(i);
          out[row] = x[row] * y[row];
        }
      }
    }
    long minimum = type().kind() == TypeKind.INT4 ? Integer.MIN_VALUE : Short.MIN_VALUE;
    long maximum = type().kind() == TypeKind.INT4 ? Integer.MAX_VALUE : Short.MAX_VALUE;
    for (int i = 0; i < count; i++) {
      int row = rows.row(i);
      if ((out[row] < minimum || out[row] > maximum) && !result.isNull(row)) {
        throw CheckedArithmetic.integerOutOfRange(type());
      }
    }
  }

  private void wide(Rows rows, long[] x, long[] y, LongVector result) {
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      if (!result.isNull(row)) {
        result.setLong(row, CheckedArithmetic.compute(operator, x[row], y[row], type()));
      }
    }
  }

  private void doubles(Rows rows, double[] x, double[] y, DoubleVector result) {
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      if (!result.isNull(row)) {
        result.setDouble(row, CheckedArithmetic.floating(operator, x[row], y[row]));
      }
    }
  }

  private void numerics(Rows rows, NumericVector a, NumericVector b, NumericVector result) {
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      if (!result.isNull(row) && !tryCompact(a, b, row, result)) {
        Numeric x = a.getNumeric(row);
        Numeric y = b.getNumeric(row);
        result.setNumeric(
            row,
            switch (operator) {
              case '+' -> NumericArithmetic.add(x, y);
              case '-' -> NumericArithmetic.subtract(x, y);
              default -> NumericArithmetic.multiply(x, y);
            });
      }
    }
  }

  /// Tries to compute the row in longs. Returns false if an operand or the result does not fit.
  private boolean tryCompact(NumericVector a, NumericVector b, int row, NumericVector result) {
    if (!a.isCompact(row) || !b.isCompact(row)) {
      return false;
    }
    long x = a.unscaled(row);
    long y = b.unscaled(row);
    int scale = a.scale(row);
    if (operator == '*') {
      long product = x * y;
      if (Math.multiplyHigh(x, y) != product >> 63) {
        return false;
      }
      result.setNumber(row, product, scale + b.scale(row));
      return true;
    }
    int digits = scale - b.scale(row);
    if (digits > 0 ? !CompactDecimals.canShift(y, digits) : !CompactDecimals.canShift(x, -digits)) {
      return false;
    }
    if (digits > 0) {
      y = CompactDecimals.shift(y, digits);
    } else {
      x = CompactDecimals.shift(x, -digits);
    }
    long sum = operator == '+' ? x + y : x - y;
    boolean overflows = operator == '+' ? ((x ^ sum) & (y ^ sum)) < 0 : ((x ^ y) & (x ^ sum)) < 0;
    if (!overflows) {
      result.setNumber(row, sum, digits > 0 ? scale : scale - digits);
    }
    return !overflows;
  }
}
