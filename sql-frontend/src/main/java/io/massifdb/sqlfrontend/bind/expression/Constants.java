package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.lexer.NumberLiterals;
import io.massifdb.sqlfrontend.tree.Expr;
import java.math.BigDecimal;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.NlsString;

/// Literals and parameters.
final class Constants {
  /// An integer literal of up to this many characters always fits in an int4.
  private static final int SHORT_INTEGER = 9;

  private Constants() {}

  static Value literal(Expr.Literal literal, Binding binding) {
    RexBuilder builder = binding.rex();
    return switch (literal.kind()) {
      case NULL -> Value.of(binding.nullOf(SqlType.UNKNOWN));
      case BOOLEAN -> Value.of(builder.makeLiteral(literal.text().equals("true")));
      case STRING -> string(literal.text(), binding);
      case INTEGER, DECIMAL -> Value.of(number(literal, binding));
    };
  }

  static Value string(String text, Binding binding) {
    RexNode literal = binding.rex().makeCharLiteral(new NlsString(text, null, null));
    return new Value(literal, SqlType.UNKNOWN, null, null);
  }

  private static RexNode number(Expr.Literal literal, Binding binding) {
    boolean integer = literal.kind() == Expr.Literal.Kind.INTEGER;
    if (integer && literal.text().length() <= SHORT_INTEGER) {
      return binding.integer(Integer.parseInt(literal.text()), SqlType.INT4);
    }
    BigDecimal value = NumberLiterals.parse(literal.text(), literal.position());
    int bits = integer ? value.toBigInteger().bitLength() : Long.SIZE;
    if (bits < Long.SIZE) {
      return binding.integer(value.longValue(), bits < Integer.SIZE ? SqlType.INT4 : SqlType.INT8);
    }
    RelDataType numeric = binding.types().type(SqlType.NUMERIC, false);
    // Calcite would take a numeric without fraction for an integer.
    return value.scale() > 0
        ? binding.rex().makeExactLiteral(value, numeric)
        : binding.rex().makeAbstractCast(numeric, string(literal.text(), binding).rex(), false);
  }

  static Value parameter(Expr.Parameter parameter, Binding binding) {
    SqlType type = binding.parameters().type(parameter.index());
    RelDataType held =
        binding.types().type(type.equals(SqlType.UNKNOWN) ? SqlType.TEXT : type, true);
    Value value =
        new Value(binding.rex().makeDynamicParam(held, parameter.index()), type, null, null);
    return binding
        .codePointCollations()
        .declared(value, binding.parameters().declaredType(parameter.index()));
  }
}
