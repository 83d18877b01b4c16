package io.massifdb.planner.access;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.algebra.EqualValues;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.IntegerBounds;
import io.massifdb.planner.plan.Pruning;
import io.massifdb.planner.plan.TimeBounds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Derives restrictions on a partition key from conditions.
public final class KeyFacts {
  /// Columns from here on stand for the parts of the key.
  private static final int FIRST_KEY = 1 << 20;

  private KeyFacts() {}

  public static Pruning of(List<Expression> conjuncts, List<Expression> keys) {
    List<Expression> overKeys = conjuncts;
    // Expressions go first, since the columns in them may be keys too.
    for (Expression key :
        keys.stream().sorted(Comparator.comparingInt(ExpressionTree::size).reversed()).toList()) {
      Expression column = new Expression.Column(FIRST_KEY + keys.indexOf(key), key.type());
      overKeys =
          Each.map(
              overKeys,
              it -> ExpressionTree.transform(it, node -> node.equals(key) ? column : node));
    }
    return overKeys(overKeys, keys);
  }

  private static Pruning overKeys(List<Expression> conjuncts, List<Expression> keys) {
    List<Pruning.Fact> facts = new ArrayList<>();
    List<Expression> excluded = new ArrayList<>();
    List<List<Pruning>> alternatives = new ArrayList<>();
    for (Expression conjunct : conjuncts) {
      ColumnFact fact = ColumnFact.of(conjunct);
      if (fact != null) {
        int key = fact.column() - FIRST_KEY;
        if (key >= 0
            && Each.all(valueTypes(fact.span()), it -> mayPrune(it, keys.get(key).type()))) {
          facts.add(new Pruning.Fact(key, fact.span()));
        }
      } else if (conjunct instanceof Expression.Or or) {
        alternatives.add(
            Each.map(or.operands(), it -> overKeys(ExpressionTree.conjuncts(it), keys)));
      } else {
        excluded.addAll(excluded(conjunct, keys.getFirst().type()));
        facts.addAll(ofTimes(conjunct));
      }
    }
    return new Pruning(facts, excluded, alternatives);
  }

  /// The values of `key <> value` and `key NOT IN (...)`.
  private static List<Expression> excluded(Expression conjunct, SqlType key) {
    Expression opposite =
        switch (conjunct) {
          case Expression.Not(Expression.In in) -> in;
          case Expression.Call call
              when call.function().name().equals("<>")
                  && call.arguments().size() == 2
                  && RoutineFunctions.idOf(call.function()) == 0 ->
              ExpressionTree.hasColumns(call.arguments().getFirst())
                  ? new Expression.In(
                      call.arguments().getFirst(), List.of(call.arguments().getLast()))
                  : new Expression.In(
                      call.arguments().getLast(), List.of(call.arguments().getFirst()));
          default -> null;
        };
    ColumnFact fact = opposite == null ? null : ColumnFact.of(opposite);
    return fact != null
            && fact.column() == FIRST_KEY
            && fact.span() instanceof ColumnSpan.Points points
            && Each.all(points.values(), it -> hasDatumsOf(it.type(), key))
        ? points.values()
        : List.of();
  }

  /// `day >= now() - interval '1 month'` compares the key after a cast to a finer type of time.
  private static List<Pruning.Fact> ofTimes(Expression conjunct) {
    ColumnFact fact =
        ColumnFact.of(
            ExpressionTree.transform(
                conjunct,
                node ->
                    node instanceof Expression.Cast(Expression.Column column, SqlType type, _)
                            && TimeBounds.converts(type, column.type())
                        ? new Expression.Column(column.index(), type)
                        : node));
    if (fact == null || fact.column() < FIRST_KEY) {
      return List.of();
    }
    int key = fact.column() - FIRST_KEY;
    return switch (fact.span()) {
      case ColumnSpan.Range range -> List.of(new Pruning.Fact(key, range));
      case ColumnSpan.Points(List<Expression> values) when values.size() == 1 ->
          List.of(
              new Pruning.Fact(
                  key, new ColumnSpan.Range(values.getFirst(), true, values.getFirst(), true)));
      default -> List.of();
    };
  }

  private static List<SqlType> valueTypes(ColumnSpan span) {
    return switch (span) {
      case ColumnSpan.Points points -> Each.map(points.values(), Expression::type);
      case ColumnSpan.Elements elements -> List.of(elements.array().type().elementType());
      case ColumnSpan.Range range ->
          Stream.concat(Stream.ofNullable(range.lower()), Stream.ofNullable(range.upper()))
              .map(Expression::type)
              .toList();
      case ColumnSpan.Null _, ColumnSpan.Each _ -> List.of();
    };
  }

  private static boolean mayPrune(SqlType value, SqlType key) {
    return hasDatumsOf(value, key) || IntegerBounds.converts(value, key);
  }

  private static boolean hasDatumsOf(SqlType value, SqlType key) {
    return (value.kind().isInteger() && key.kind().isInteger()) || isFormOf(value, key);
  }

  public static boolean isFormOf(SqlType value, SqlType key) {
    boolean widened =
        value.kind().isInteger()
            && key.kind().isInteger()
            && value.kind().compareTo(key.kind()) < 0;
    return widened
        || value.sameKind(key)
        || (EqualValues.isPlainText(value) && EqualValues.shareEquality(value, key));
  }
}
