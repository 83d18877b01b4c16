package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.DoubleVector;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import java.util.Objects;

/// Conversions. Integers to wider numbers have loops of their own; one kind of text becomes another
/// without a copy, but for the blanks that a char(n) loses.
final class CastNode extends CompiledExpression {
  private final CompiledExpression operand;
  private final boolean explicit;
  private final boolean widensInteger;
  private final boolean toDouble;
  private final boolean sameText;
  private final boolean stripsBlanks;
  private final DomainChecks parts;

  CastNode(CompiledExpression operand, SqlType target, boolean explicit) {
    super(target);
    this.operand = operand;
    this.explicit = explicit;
    this.parts = DomainChecks.ofParts(target);
    TypeKind from = operand.type().kind();
    this.widensInteger =
        (from == TypeKind.INT2
                && (target.kind() == TypeKind.INT4 || target.kind() == TypeKind.INT8))
            || (from == TypeKind.INT4 && target.kind() == TypeKind.INT8);
    this.toDouble = from.isInteger() && target.kind() == TypeKind.FLOAT8;
    boolean toText =
        (target.kind() == TypeKind.TEXT || target.kind() == TypeKind.VARCHAR)
            && target.typmod() < 0;
    this.sameText =
        toText
            && Objects.equals(operand.type().collation(), target.collation())
            && (from == TypeKind.TEXT || from == TypeKind.VARCHAR);
    this.stripsBlanks = toText && from == TypeKind.CHAR;
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    Vector values = operand.evaluate(rows, context);
    if (sameText) {
      return values;
    }
    Vector result = rows.result(type());
    SqlType from = operand.type();
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      if (values.isNull(row)) {
        result.setNull(row);
      } else if (widensInteger) {
        ((LongVector) result).setLong(row, ((LongVector) values).getLong(row));
      } else if (toDouble) {
        ((DoubleVector) result).setDouble(row, (double) ((LongVector) values).getLong(row));
      } else if (stripsBlanks) {
        BytesVector text = (BytesVector) values;
        ((BytesVector) result).setBytes(row, text.data(), text.start(row), text.unpaddedEnd(row));
      } else {
        Object value = Casts.cast(values.get(row), from, type(), explicit, context);
        parts.check(value, context);
        result.set(row, value);
      }
    }
    return result;
  }
}
