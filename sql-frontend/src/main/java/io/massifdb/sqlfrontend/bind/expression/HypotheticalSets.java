package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.SortItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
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
    // The row is never NULL, and makes the count belong to the query of the keys.
    RexNode row = new RowValues(binding).anonymous(keys).rex();
    RexNode before = countBefore(row, values, keys);
    return switch (call.simpleName()) {
      case "rank", "dense_rank" -> plusOne(before);
      case "percent_rank" -> share(before, atLeastOne(countAll(row)));
      default -> share(plusOne(before), plusOne(countAll(row)));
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

  private RexNode countBefore(RexNode row, List<Value> values, List<Value> keys) {
    return count(
        row,
        call.simpleName().equals("dense_rank"),
        Each.map(values, Value::rex),
        direct -> {
          List<Value> given = new ArrayList<>();
          for (Value value : values) {
            RexNode other = direct.get(given.size());
            given.add(other.equals(value.rex()) ? value : value.as(other));
          }
          return before(given, keys, call.simpleName().equals("cume_dist"));
        });
  }

  private RexNode countAll(RexNode row) {
    return count(row, false, List.of(), _ -> binding.rex().makeLiteral(true));
  }

  private RexNode count(
      RexNode row,
      boolean distinct,
      List<RexNode> direct,
      Function<List<RexNode>, RexNode> condition) {
    return aggregates.register(
        new QueryLevel.DirectArguments(
            direct,
            values ->
                new QueryLevel.AggregateUse(
                    SqlStdOperatorTable.COUNT,
                    distinct,
                    List.of(row),
                    List.of(),
                    operators.and(List.of(filter, condition.apply(values))))),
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
