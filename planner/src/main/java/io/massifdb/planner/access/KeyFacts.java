package io.massifdb.planner.access;

import io.massifdb.expression.Expression;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.join.LookupPaths;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Pruning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Finds what conditions say of a partition key.
public final class KeyFacts {
  /// Columns from here on stand for the parts of the key.
  private static final int FIRST_KEY = 1 << 20;

  private KeyFacts() {}

  /// @param keys over the same row as the conditions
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
    List<List<Pruning>> alternatives = new ArrayList<>();
    for (Expression conjunct : conjuncts) {
      ColumnFact fact = ColumnFact.of(conjunct);
      if (fact != null) {
        int key = fact.column() - FIRST_KEY;
        if (key >= 0
            && Each.all(valueTypes(fact.span()), it -> hasDatumsOf(it, keys.get(key).type()))) {
          facts.add(new Pruning.Fact(key, fact.span()));
        }
      } else if (conjunct instanceof Expression.Or or) {
        alternatives.add(
            Each.map(or.operands(), it -> overKeys(ExpressionTree.conjuncts(it), keys)));
      }
    }
    return new Pruning(facts, alternatives);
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

  private static boolean hasDatumsOf(SqlType value, SqlType key) {
    return (value.kind().isInteger() && key.kind().isInteger()) || LookupPaths.isFormOf(value, key);
  }
}
