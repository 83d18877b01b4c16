package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/// CASE, COALESCE and NULLIF.
final class Conditionals {
  private final ExpressionBinder expressions;
  private final Binding binding;
  private final Coercion coercion;

  Conditionals(ExpressionBinder expressions) {
    this.expressions = expressions;
    this.binding = expressions.binding();
    this.coercion = expressions.coercion();
  }

  RexNode choice(Expr.Case choice) {
    SharedOperands shared = new SharedOperands(binding);
    Value operand = null;
    Expr written = choice.operand();
    if (written != null) {
      operand = shared.of(expressions.bind(written), choice.branches().size());
    }
    List<RexNode> tests = new ArrayList<>();
    List<Value> results = new ArrayList<>();
    for (Expr.When branch : choice.branches()) {
      Value test = expressions.bind(branch.test());
      tests.add(
          operand == null
              ? coercion.condition(test, "CASE/WHEN")
              : matches(operand, test, branch.test().position()));
      results.add(expressions.bind(branch.result()));
    }
    Expr otherwise = choice.otherwise();
    // PostgreSQL takes ELSE for the first alternative.
    results.addFirst(
        otherwise == null
            ? Value.of(binding.nullOf(SqlType.UNKNOWN))
            : expressions.bind(otherwise));
    SqlType type = Coercion.common("CASE", results);
    List<RexNode> operands = new ArrayList<>();
    for (int i = 0; i < tests.size(); i++) {
      operands.add(tests.get(i));
      operands.add(coercion.implicit(results.get(i + 1), type));
    }
    operands.add(coercion.implicit(results.getFirst(), type));
    return withoutSets(
        shared.around(binding.call(type, SqlStdOperatorTable.CASE, operands)), "CASE");
  }

  /// As in PostgreSQL, an untyped operand of CASE is text, and does not take the type of a WHEN. A
  /// stored definition may still compare one with a value that is no string.
  private RexNode matches(Value operand, Value test, int position) {
    boolean isText =
        operand.isUnknown()
            && (test.type().kind().category() == 'S' || expressions.scope().isNewText());
    Value left = isText ? Value.of(coercion.implicit(operand, SqlType.TEXT)) : operand;
    OperatorCalls.requireBuiltIn("CASE", "=", left, test, expressions.scope());
    return new Comparisons(binding).binary("=", left, test, position);
  }

  RexNode coalesce(List<Value> values) {
    SqlType type = Coercion.common("COALESCE", values);
    List<RexNode> operands = coercion.implicit(values, Collections.nCopies(values.size(), type));
    return withoutSets(binding.call(type, SqlStdOperatorTable.COALESCE, operands), "COALESCE");
  }

  /// NULLIF compares its operands by `=` and has the type that this takes on the left.
  RexNode nullIf(List<Value> values, int position) {
    OperatorCalls.requireBuiltIn("NULLIF", "=", Value.types(values), expressions.scope());
    List<SqlType> compared =
        new Comparisons(binding).used("=", Value.types(values), position).arguments();
    Function function = Comparisons.resolve("nullif", compared, position).function();
    return binding.call(
        compared.getFirst(),
        true,
        new ResolvedOperator(function),
        coercion.implicit(values, compared));
  }

  /// Rejects set-returning functions, which would run whether or not their branch is taken.
  private RexNode withoutSets(RexNode conditional, String construct) {
    QueryLevel level = expressions.scope().level();
    if (!level.sets().isEmpty()) {
      for (Column.Reference reference : ColumnRewriter.references(conditional)) {
        if (reference.column().kind() == Column.Kind.SET) {
          throw Errors.at(
              reference.position(),
              SqlState.FEATURE_NOT_SUPPORTED,
              "set-returning functions are not allowed in " + construct);
        }
      }
    }
    return conditional;
  }
}
