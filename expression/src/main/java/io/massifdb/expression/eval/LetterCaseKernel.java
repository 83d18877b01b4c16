package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// `lower` and `upper` under the database's collation. It converts ASCII eight bytes at a time, and
/// leaves other texts to the function.
final class LetterCaseKernel extends CompiledExpression {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /// A one in each byte of a word.
  private static final long ONES = 0x0101010101010101L;

  private static final long HIGH_BITS = ONES << 7;

  private final CompiledExpression operand;
  private final boolean lowers;

  /// Adding `fromFirst` to an ASCII byte sets its high bit if it is at least the first letter to
  /// convert. Adding `fromBehindLast` does so if it is past the last.
  private final long fromFirst;

  private final long fromBehindLast;

  private LetterCaseKernel(CompiledExpression operand, boolean lowers) {
    super(SqlType.TEXT);
    this.operand = operand;
    this.lowers = lowers;
    this.fromFirst = (0x80 - (lowers ? 'A' : 'a')) * ONES;
    this.fromBehindLast = (0x7f - (lowers ? 'Z' : 'z')) * ONES;
  }

  /// Returns null if this kernel does not handle the call.
  static @Nullable CompiledExpression find(Expression.Call call, CompiledExpression operand) {
    String name = call.function().name();
    return (name.equals("lower") || name.equals("upper"))
            && Kernels.isBuiltInOn(call, TypeKind.TEXT)
            && call.type().equals(SqlType.TEXT)
        ? of(operand, name.equals("lower"))
        : null;
  }

  /// Null when the operand has a collation of its own, whose language may convert otherwise.
  static @Nullable CompiledExpression of(CompiledExpression operand, boolean lowers) {
    return operand.type().statedCollation() == null ? new LetterCaseKernel(operand, lowers) : null;
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    BytesVector texts = (BytesVector) operand.evaluate(rows, context);
    BytesVector result = (BytesVector) rows.result(type());
    long bytes = 0;
    for (int i = 0; i < rows.count(); i++) {
      bytes += texts.isNull(rows.row(i)) ? 0 : texts.length(rows.row(i));
    }
    result.expectBytes(bytes);
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      if (texts.isNull(row)) {
        result.setNull(row);
        continue;
      }
      result.setBytes(row, texts.data(), texts.start(row), texts.end(row));
      if (!convertAscii(result.data(), result.start(row), result.end(row))) {
        String text = texts.getText(row);
        Headroom.require(2L * text.length());
        result.setText(row, lowers ? Texts.lower(text) : Texts.upper(text));
      }
    }
    return result;
  }

  /// Converts in place. It returns false, and leaves garbage, when the text is not all ASCII.
  private boolean convertAscii(byte[] data, int start, int end) {
    long seen = 0;
    int at = start;
    for (; at <= end - Long.BYTES; at += Long.BYTES) {
      long word = (long) WORDS.get(data, at);
      seen |= word;
      WORDS.set(data, at, converted(word));
    }
    for (; at < end; at++) {
      seen |= data[at];
      data[at] = (byte) converted(data[at]);
    }
    return (seen & HIGH_BITS) == 0;
  }

  /// The two cases of a letter differ in the bit 0x20.
  private long converted(long word) {
    return word ^ (((word + fromFirst) & ~(word + fromBehindLast) & HIGH_BITS) >>> 2);
  }
}
