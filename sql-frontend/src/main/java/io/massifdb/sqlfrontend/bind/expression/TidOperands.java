package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.system.TidCheck;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;

/// Puts a [TidCheck] around the operands of a comparison of `tid`.
final class TidOperands {
  private final Binding binding;

  TidOperands(Binding binding) {
    this.binding = binding;
  }

  List<RexNode> checked(String symbol, List<RexNode> operands) {
    return isTid(operands.getFirst()) ? Each.map(operands, it -> checked(symbol, it)) : operands;
  }

  RexNode checked(String symbol, RexNode operand) {
    if (!isTid(operand) || !Comparisons.isComparison(symbol) || CtidConditions.isCtid(operand)) {
      return operand;
    }
    boolean orders = !symbol.equals("=") && !symbol.equals("<>");
    if (binding.systemColumns().readsCtid()) {
      return inside(orders ? TidCheck.BOUND : TidCheck.ADDRESS, operand);
    }
    return orders && binding.systemColumns().isStatement()
        ? inside(TidCheck.ORDERED, operand)
        : operand;
  }

  /// A sub-query stays on the outside, where [CtidConditions] looks for it.
  private RexNode inside(TidCheck check, RexNode operand) {
    if (operand instanceof RexSubQuery query
        && (query.isA(SqlKind.SCALAR_QUERY) || query.isA(SqlKind.ARRAY_QUERY_CONSTRUCTOR))) {
      RexNode value = around(check, binding.rex().makeInputRef(query.rel, 0), binding);
      return query.clone(CtidConditions.project(query.rel, List.of(value)));
    }
    return around(check, operand, binding);
  }

  static RexNode around(TidCheck check, RexNode operand, Binding binding) {
    SqlType type = TypeFactory.sqlType(operand.getType());
    return binding.call(type, new ResolvedOperator(check.function(type)), List.of(operand));
  }

  static boolean isTid(RexNode value) {
    SqlType type = TypeFactory.sqlType(value.getType());
    return (type.isArray() ? type.elementType() : type).kind() == TypeKind.TID;
  }
}
