package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.datatype.CommonType;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/// AND, OR, IS …, BETWEEN, IN and ANY over arrays.
final class Predicates {
  private final ExpressionBinder expressions;
  private final Binding binding;
  private final Comparisons operators;

  Predicates(ExpressionBinder expressions) {
    this.expressions = expressions;
    this.binding = expressions.binding();
    this.operators = new Comparisons(binding);
  }

  RexNode logical(Expr.Logical chain) {
    List<RexNode> operands = new ArrayList<>(chain.operands().size());
    for (Expr operand : chain.operands()) {
      operands.add(expressions.condition(operand, chain.and() ? "AND" : "OR"));
    }
    return chain.and() ? operators.and(operands) : operators.or(operands);
  }

  RexNode test(Expr.Test test) {
    boolean not = test.negated();
    SqlOperator operator =
        switch (test.kind()) {
          case NULL, UNKNOWN -> not ? SqlStdOperatorTable.IS_NOT_NULL : SqlStdOperatorTable.IS_NULL;
          case TRUE -> not ? SqlStdOperatorTable.IS_NOT_TRUE : SqlStdOperatorTable.IS_TRUE;
          case FALSE -> not ? SqlStdOperatorTable.IS_NOT_FALSE : SqlStdOperatorTable.IS_FALSE;
        };
    if (test.kind() != Expr.Test.Kind.NULL) {
      String construct = (not ? "IS NOT " : "IS ") + test.kind();
      return binding.test(operator, expressions.condition(test.operand(), construct));
    }
    Value value = expressions.bind(test.operand());
    if (value.type().row() == null) {
      return binding.test(operator, value.rex());
    }
    // A row IS NULL if all its fields are, and IS NOT NULL if none is.
    SharedOperands shared = new SharedOperands(binding);
    Value row =
        value.fields() == null ? shared.of(value, value.type().row().fields().size()) : value;
    List<RexNode> tests = new ArrayList<>();
    new RowValues(binding).fields(row).forEach(it -> tests.add(binding.test(operator, it.rex())));
    return shared.around(operators.and(tests));
  }

  RexNode distinct(Expr.IsDistinct test) {
    Value left = expressions.bind(test.left());
    Value right = expressions.bind(test.right());
    OperatorCalls.requireBuiltIn("IS DISTINCT FROM", "=", left, right, expressions.scope());
    return operators.distinct(left, right, test.negated(), test.position());
  }

  RexNode between(Expr.Between between) {
    Value value = expressions.bind(between.operand());
    // A comparison of rows reads each field twice itself.
    int uses = (between.symmetric() ? 2 : 1) * (Comparisons.isConstructor(value) ? 2 : 1);
    SharedOperands shared = new SharedOperands(binding);
    value = shared.of(value, 2 * uses);
    Value lower = shared.of(expressions.bind(between.lower()), uses);
    Value upper = shared.of(expressions.bind(between.upper()), uses);
    OperatorCalls.requireBuiltIn(
        "BETWEEN", between.negated() ? "<" : ">=", value, lower, expressions.scope());
    OperatorCalls.requireBuiltIn(
        "BETWEEN", between.negated() ? ">" : "<=", value, upper, expressions.scope());
    RexNode range = range(value, lower, upper, between.position());
    if (between.symmetric()) {
      range = operators.or(List.of(range, range(value, upper, lower, between.position())));
    }
    return operators.negatedIf(between.negated(), shared.around(range));
  }

  private RexNode range(Value value, Value from, Value to, int position) {
    return operators.and(
        List.of(
            operators.binary(">=", value, from, position),
            operators.binary("<=", value, to, position)));
  }

  RexNode in(Expr.InList in) {
    List<Value> all = new ArrayList<>(List.of(expressions.bind(in.operand())));
    all.addAll(expressions.bind(in.values()));
    OperatorCalls.requireBuiltIn(
        "IN", in.negated() ? "<>" : "=", all.getFirst(), all.getLast(), expressions.scope());
    SqlType common =
        Comparisons.isConstructor(all.getFirst()) ? null : CommonType.of(Value.types(all));
    if (common != null && DataTypes.of(common.kind()).isOrdered()) {
      var _ = Comparisons.resolve("=", List.of(common, common), in.position());
      List<RexNode> operands =
          expressions.coercion().implicit(all, Collections.nCopies(all.size(), common));
      return operators.negatedIf(
          in.negated(), binding.call(SqlType.BOOLEAN, Operators.IN_LIST, operands));
    }
    SharedOperands shared = new SharedOperands(binding);
    Value left = shared.of(all.getFirst(), in.values().size());
    List<RexNode> tests = new ArrayList<>();
    for (Value value : all.subList(1, all.size())) {
      tests.add(operators.binary("=", left, value, in.position()));
    }
    return operators.negatedIf(in.negated(), shared.around(operators.or(tests)));
  }

  RexNode quantified(Expr.QuantifiedArray test) {
    Value left = expressions.bind(test.left());
    Value array = expressions.bind(test.array());
    SqlType element = array.type().isArray() ? array.type().elementWithDomain() : array.type();
    OperatorCalls.requireBuiltIn(
        "ANY or ALL", test.symbol(), List.of(left.type(), element), expressions.scope());
    return operators.quantified(test.symbol(), test.all(), left, array, test.position());
  }
}
