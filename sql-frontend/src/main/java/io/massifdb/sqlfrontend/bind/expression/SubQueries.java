package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.bind.query.QueryBinder;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/// Queries in expressions.
final class SubQueries {
  private final ExpressionBinder expressions;
  private final Scope scope;
  private final Binding binding;
  private final Comparisons operators;

  SubQueries(ExpressionBinder expressions) {
    this.expressions = expressions;
    this.scope = expressions.scope();
    this.binding = expressions.binding();
    this.operators = new Comparisons(binding);
  }

  RexNode of(Expr.SubQuery query) {
    if (query.kind() == Expr.SubQuery.Kind.EXISTS) {
      return RexSubQuery.exists(QueryBinder.exists(query.query(), scope));
    }
    BoundQuery rows = QueryBinder.bind(query.query(), scope).finish();
    if (rows.columns().size() != 1) {
      throw Errors.at(
          query.position(), SqlState.SYNTAX_ERROR, "subquery must return only one column");
    }
    binding.codePointCollations().note(query, rows.columns().getFirst().codePointCollation());
    return query.kind() == Expr.SubQuery.Kind.ARRAY
        ? RexSubQuery.array(rows.rows())
        : RexSubQuery.scalar(rows.rows());
  }

  /// `(a, b) = (SELECT x, y …)`: the comparison moves into the query, which gives NULL without a
  /// row and fails with several.
  RexNode compareRow(Expr.Operator operator, Value row, Expr.SubQuery query) {
    Rows rows = rows(query.query(), row, operator.position());
    List<Value> found = Each.map(rows.readAll(), Value::of);
    RexNode test = operators.rows(operator.symbol(), sides(row), found, operator.position());
    return RexSubQuery.scalar(rows.project(List.of(test), List.of("compared")));
  }

  private static List<Value> sides(Value left) {
    return Comparisons.isConstructor(left) ? requireNonNull(left.fields()) : List.of(left);
  }

  private Rows rows(QueryExpr query, Value left, int position) {
    BoundQuery bound = QueryBinder.bind(query, scope).finish();
    int surplus = bound.columns().size() - sides(left).size();
    if (surplus != 0) {
      throw Errors.at(
          position,
          SqlState.SYNTAX_ERROR,
          "subquery has too " + (surplus > 0 ? "many" : "few") + " columns");
    }
    return scope.child().rows(bound.rows());
  }

  RexNode quantified(Expr.QuantifiedQuery test) {
    Value left = expressions.bind(test.left());
    Rows rows = rows(test.query(), left, test.position());
    List<Value> sides = sides(left);
    for (int i = 0; i < sides.size(); i++) {
      OperatorCalls.requireBuiltIn(
          "IN, ANY or ALL",
          test.symbol(),
          sides.get(i),
          Value.of(rows.columns().get(i).read()),
          scope);
    }
    // The joins that IN and ANY become group and sort the query's values. Shapes cannot be grouped
    // by their comparisons, which look at areas.
    boolean groups =
        Each.all(rows.readAll(), it -> DataTypes.of(Value.of(it).type().kind()).isOrdered());
    // An order would be tested against the least or greatest value, and no aggregate finds that
    // of jsonb.
    boolean hasExtremes =
        test.symbol().equals("=")
            || test.symbol().equals("<>")
            || !Each.any(rows.readAll(), it -> Value.of(it).type().kind() == TypeKind.JSONB);
    if (!Comparisons.isComparison(test.symbol())
        || (!(groups && hasExtremes) && sides.size() == 1)) {
      Value array = Value.of(RexSubQuery.array(rows.node()));
      return operators.quantified(test.symbol(), test.all(), left, array, test.position());
    }
    // `x < ALL (…)` is `NOT x >= ANY (…)`.
    String symbol = test.all() ? negated(test.symbol()) : test.symbol();
    List<Value> found = Each.map(rows.readAll(), Value::of);
    if (sides.size() > 1 && !(groups && symbol.equals("="))) {
      RexNode compared = operators.rows(symbol, sides, found, test.position());
      return operators.negatedIf(test.all(), anyRow(rows, compared));
    }
    ImmutableList.Builder<RexNode> operands = ImmutableList.builder();
    List<RexNode> columns = new ArrayList<>();
    for (int i = 0; i < sides.size(); i++) {
      List<Value> compared = List.of(sides.get(i), found.get(i));
      List<SqlType> given =
          new DatabaseOrder(binding).types(symbol, compared, Value.types(compared));
      List<SqlType> types =
          new Comparisons(binding).used(test.symbol(), given, test.position()).arguments();
      List<RexNode> pair =
          new TidOperands(binding)
              .checked(
                  symbol,
                  expressions.coercion().implicit(List.of(sides.get(i), found.get(i)), types));
      operands.add(pair.getFirst());
      columns.add(pair.getLast());
    }
    RelNode node =
        columns.equals(rows.readAll())
            ? rows.node()
            : rows.project(columns, rows.node().getRowType().getFieldNames());
    SqlKind kind = requireNonNull(Operators.binary(symbol)).getKind();
    return operators.negatedIf(
        test.all(),
        kind == SqlKind.EQUALS
            ? RexSubQuery.in(node, operands.build())
            : RexSubQuery.some(node, operands.build(), SqlStdOperatorTable.some(kind)));
  }

  /// True if the condition holds for a row, else NULL if it is unknown for one, else false.
  private RexNode anyRow(Rows rows, RexNode condition) {
    RexNode unknown = binding.test(SqlStdOperatorTable.IS_NULL, condition);
    return binding.call(
        SqlType.BOOLEAN,
        SqlStdOperatorTable.CASE,
        List.of(
            RexSubQuery.exists(rows.filter(condition).node()),
            binding.rex().makeLiteral(true),
            RexSubQuery.exists(rows.filter(unknown).node()),
            binding.nullOf(SqlType.BOOLEAN),
            binding.rex().makeLiteral(false)));
  }

  private static String negated(String comparison) {
    return switch (comparison) {
      case "=" -> "<>";
      case "<>" -> "=";
      case "<" -> ">=";
      case "<=" -> ">";
      case ">" -> "<=";
      default -> "<";
    };
  }
}
