package io.massifdb.planner.access;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.function.hash.Shards;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.tree.Expression.In;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.scalar.Calls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// The hidden first key column of a hash-sharded index. No query names it, so its value is either
/// derived from the following columns or all shards are read.
///
/// @param column ordinal of the hidden column
/// @param shard the expression that it holds, over the ordinals
public record HashShards(int column, Call shard) {
  /// Returns null if the index is not sharded.
  ///
  /// @param generated the expressions of the indexes' hidden columns, by ordinal
  public static @Nullable HashShards of(IndexLayout index, Map<Integer, Expression> generated) {
    int first = index.keyOrdinals().getFirst();
    return generated.get(first) instanceof Call call
            && call.function().name().equals(Shards.FUNCTION)
        ? new HashShards(first, call)
        : null;
  }

  /// The shard for values of the columns; null when one is not known.
  public @Nullable Expression of(IntFunction<@Nullable Expression> values) {
    List<Expression> arguments = new ArrayList<>();
    arguments.add(shard.arguments().getFirst());
    for (Expression argument : shard.arguments().subList(1, shard.arguments().size())) {
      Expression value = argument instanceof Column column ? values.apply(column.index()) : null;
      if (value == null) {
        return null;
      }
      arguments.add(value);
    }
    return new Call(shard.function(), arguments, shard.type());
  }

  public boolean isGiven(IntPredicate given) {
    return shard.arguments().stream()
        .skip(1)
        .allMatch(argument -> argument instanceof Column column && given.test(column.index()));
  }

  /// Returns the condition on the hidden column that these conjuncts imply.
  Expression condition(List<Expression> conjuncts) {
    Column hidden = new Column(column, SqlType.INT4);
    Expression one = of(ordinal -> equal(conjuncts, ordinal));
    if (one != null) {
      return Calls.call("=", hidden, one);
    }
    List<Expression> all = new ArrayList<>();
    long count =
        shard.arguments().getFirst() instanceof Constant constant
                && constant.value() instanceof Long number
            ? number
            : 0;
    for (long i = 0; i < count; i++) {
      all.add(new Constant(i, SqlType.INT4));
    }
    return new In(hidden, all);
  }

  private static @Nullable Expression equal(List<Expression> conjuncts, int ordinal) {
    for (Expression conjunct : conjuncts) {
      if (conjunct instanceof Call call
          && call.function().name().equals("=")
          && call.arguments().getFirst() instanceof Column column
          && column.index() == ordinal) {
        Expression value = call.arguments().getLast();
        if (KeyFacts.isFormOf(value.type(), column.type())
            && !ExpressionTree.hasColumns(value)
            && !ExpressionTree.isVolatile(value)) {
          return value;
        }
      }
    }
    return null;
  }
}
