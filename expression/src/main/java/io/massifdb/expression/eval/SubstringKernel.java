package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import org.jspecify.annotations.Nullable;

/// `substring(text, start, count)` with constant bounds, computed directly on the UTF-8 bytes.

final class SubstringKernel extends CompiledExpression {
  private final CompiledExpression operand;
  private final long skipped;
  private final long count;

  private SubstringKernel(CompiledExpression operand, long skipped, long count) {
    super(SqlType.TEXT);
    this.operand = operand;
    this.skipped = skipped;
    this.count = count;
  }

  /// Returns null if this kernel does not handle the call or its bounds.
  static @Nullable CompiledExpression find(Expression.Call call, CompiledExpression operand) {
    String name = call.function().name();
    boolean ofText =
        (name.equals("substr") || name.equals("substring")) && call.type().kind() == TypeKind.TEXT;
    long start = bound(call.arguments().get(1));
    long count = bound(call.arguments().get(2));
    return ofText && start >= 1 && count >= 0
        ? new SubstringKernel(operand, start - 1, count)
        : null;
  }

  private static long bound(Expression argument) {
    return argument instanceof Expression.Constant constant
            && constant.value() instanceof Long number
        ? number
        : -1;
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    BytesVector text = (BytesVector) operand.evaluate(rows, context);
    BytesVector result = (BytesVector) rows.result(type());
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      if (text.isNull(row)) {
        result.setNull(row);
      } else {
        int from = behind(skipped, text.data(), text.start(row), text.end(row));
        result.setBytes(row, text.data(), from, behind(count, text.data(), from, text.end(row)));
      }
    }
    return result;
  }

  private static int behind(long characters, byte[] utf8, int from, int end) {
    int at = from;
    for (long passed = 0; passed < characters && at < end; passed++) {
      do {
        at++;
      } while (at < end && (utf8[at] & 0xc0) == 0x80);
    }
    return at;
  }
}
