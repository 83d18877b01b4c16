package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.CommonType;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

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

  /// As in PostgreSQL, the items that read no column of the query get one type if there are
  /// several. Each other item is compared by the `=` of its own type.
  RexNode in(Expr.InList in) {
    Value operand = expressions.bind(in.operand());
    List<Value> items = expressions.bind(in.values());
    for (Value item : items) {
      OperatorCalls.requireBuiltIn(
          "IN", in.negated() ? "<>" : "=", operand, item, expressions.scope());
    }
    boolean alike = areAlike(operand, items);
    Map<Boolean, List<Value>> listed =
        items.stream().collect(Collectors.partitioningBy(it -> alike || !readsOwnColumn(it)));
    List<Value> together = requireNonNull(listed.get(true));
    SqlType common = listType(operand, together);
    List<Value> single = common == null ? items : requireNonNull(listed.get(false));
    SharedOperands shared = new SharedOperands(binding);
    Value left = shared.of(operand, single.size() + (common == null ? 0 : 1));
    List<RexNode> tests = new ArrayList<>();
    if (common != null) {
      var _ = operators.used("=", List.of(common, common), in.position());
      List<Value> all = withFirst(left, together);
      List<RexNode> operands = listOperands(all, common);
      tests.add(
          binding.call(
              SqlType.BOOLEAN, Operators.IN_LIST, new TidOperands(binding).checked("=", operands)));
      noteCompared(together, common);
    }
    for (Value item : single) {
      tests.add(operators.binary("=", left, item, in.position()));
      if (binding.resolutions().areKept() && !Comparisons.isConstructor(left)) {
        List<SqlType> types = Value.types(List.of(left, item));
        noteCompared(
            List.of(item), Comparisons.resolve("=", types, in.position()).arguments().getFirst());
      }
    }
    return operators.negatedIf(in.negated(), shared.around(operators.or(tests)));
  }

  /// `=` compares an exact number with a `real` as `double precision`, so the operand must not be
  /// rounded to the items' type.
  private List<RexNode> listOperands(List<Value> all, SqlType common) {
    Value operand = all.getFirst();
    Coercion coercion = expressions.coercion();
    TypeKind kind = operand.type().kind();
    boolean widens =
        common.kind() == TypeKind.FLOAT4 && (kind.isInteger() || kind == TypeKind.NUMERIC);
    if (!widens) {
      return coercion.implicit(all, Collections.nCopies(all.size(), common));
    }
    List<Value> items =
        Each.map(all.subList(1, all.size()), it -> Value.of(coercion.implicit(it, common)));
    return coercion.implicit(
        withFirst(operand, items), Collections.nCopies(all.size(), SqlType.FLOAT8));
  }

  private void noteCompared(List<Value> items, SqlType operandType) {
    items.forEach(it -> binding.resolutions().noteComparedAs(it.source(), operandType));
  }

  /// Whether one list gives the same answers as a comparison with each item.
  private static boolean areAlike(Value operand, List<Value> items) {
    SqlType type = operand.type();
    return !operand.isUnknown()
        && Each.all(
            items,
            it ->
                it.type().equals(SqlType.UNKNOWN)
                    || (it.type().sameKind(type)
                        && Objects.equals(it.type().statedCollation(), type.statedCollation()))
                    || (it.type().kind().isInteger() && type.kind().isInteger()));
  }

  private boolean readsOwnColumn(Value item) {
    int depth = expressions.scope().level().depth();
    return Each.any(ColumnRewriter.references(item.rex()), it -> it.column().depth() == depth);
  }

  /// Returns the type in which the operand is looked up among the items, or null if there is none.
  private static @Nullable SqlType listType(Value operand, List<Value> items) {
    if (items.size() < 2 || Comparisons.isConstructor(operand)) {
      return null;
    }
    SqlType common = CommonType.of(Value.types(withFirst(operand, items)));
    return common != null && DataTypes.of(common.kind()).isOrdered() ? common : null;
  }

  private static List<Value> withFirst(Value first, List<Value> rest) {
    return Stream.concat(Stream.of(first), rest.stream()).toList();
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
