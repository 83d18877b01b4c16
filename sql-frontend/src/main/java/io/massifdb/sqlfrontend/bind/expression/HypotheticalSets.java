package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.SortItem;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// Binds hypothetical-set aggregates such as `rank(v) WITHIN GROUP (ORDER BY x)`. They become
/// counts of the preceding rows, which need no sort and no memory.
final class HypotheticalSets {
  static final Set<String> NAMES = Set.of("rank", "dense_rank", "percent_rank", "cume_dist");

  private final AggregateCalls aggregates;
  private final Expr.Call call;
  private final Binding binding;
  private final Comparisons operators;
  private final RexNode filter;

  HypotheticalSets(
      AggregateCalls aggregates, Expr.Call call, Binding binding, @Nullable RexNode filter) {
    this.aggregates = aggregates;
    this.call = call;
    this.binding = binding;
    this.operators = new Comparisons(binding);
    this.filter = filter == null ? binding.rex().makeLiteral(true) : filter;
  }

  RexNode bind(List<Value> values, List<Value> keys) {
    if (values.size() != keys.size()) {
      throw Errors.at(
          call.position(),
          SqlState.UNDEFINED_FUNCTION,
          "function " + call.simpleName() + " takes one argument for each ordering column");
    }
    RexNode before = before(values, keys, call.simpleName().equals("cume_dist"));
    // The row is never NULL, and makes the count belong to the query of the keys.
    RexNode row = new RowValues(binding).anonymous(keys).rex();
    RexNode always = binding.rex().makeLiteral(true);
    return switch (call.simpleName()) {
      case "rank" -> plusOne(count(row, false, before));
      case "dense_rank" -> plusOne(count(row, true, before));
      case "percent_rank" ->
          share(count(row, false, before), atLeastOne(count(row, false, always)));
      default -> share(plusOne(count(row, false, before)), plusOne(count(row, false, always)));
    };
  }

  private RexNode before(List<Value> values, List<Value> keys, boolean orEqual) {
    RexNode condition = binding.rex().makeLiteral(orEqual);
    for (int i = keys.size() - 1; i >= 0; i--) {
      Value key = keys.get(i);
      Value value = values.get(i);
      SortItem item = call.order().get(i);
      RexNode byNull =
          operators.and(
              List.of(
                  binding.test(
                      SqlStdOperatorTable.IS_NULL, (item.nullsFirst() ? key : value).rex()),
                  binding.test(
                      SqlStdOperatorTable.IS_NOT_NULL, (item.nullsFirst() ? value : key).rex())));
      RexNode same = operators.distinct(key, value, true, call.position());
      condition =
          operators.or(
              List.of(
                  operators.binary(item.descending() ? ">" : "<", key, value, call.position()),
                  byNull,
                  operators.and(List.of(same, condition))));
    }
    return condition;
  }

  private RexNode count(RexNode row, boolean distinct, RexNode condition) {
    return aggregates.register(
        new QueryLevel.AggregateUse(
            SqlStdOperatorTable.COUNT,
            distinct,
            List.of(row),
            List.of(),
            operators.and(List.of(filter, condition))),
        binding.types().type(SqlType.INT8, false));
  }

  private RexNode plusOne(RexNode count) {
    return operators.binary("+", Value.of(count), one(), call.position());
  }

  private RexNode atLeastOne(RexNode count) {
    RexNode none = operators.binary("<", Value.of(count), one(), call.position());
    return binding.call(SqlType.INT8, SqlStdOperatorTable.CASE, List.of(none, one().rex(), count));
  }

  private RexNode share(RexNode part, RexNode whole) {
    Value exact = Value.of(new Coercion(binding).implicit(Value.of(part), SqlType.FLOAT8));
    return operators.binary("/", exact, Value.of(whole), call.position());
  }

  private Value one() {
    return Value.of(binding.integer(1, SqlType.INT8));
  }
}
