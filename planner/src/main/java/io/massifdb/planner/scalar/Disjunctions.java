package io.massifdb.planner.scalar;

import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Or;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Extracts conditions from ORs, so that joins find their equalities and tables their filters.
public final class Disjunctions {
  private Disjunctions() {}

  /// Factors out the conditions that all branches of an OR share: `(a AND b) OR (a AND c)` becomes
  /// `a, b OR c`. This is valid in three-valued logic too.
  public static List<Expression> factored(List<Expression> conjuncts) {
    List<Expression> all = new ArrayList<>();
    for (Expression conjunct : conjuncts) {
      if (conjunct instanceof Or or) {
        factor(or, all);
      } else {
        all.add(conjunct);
      }
    }
    return all;
  }

  /// The conjuncts of each operand, of nested ORs too.
  public static List<List<Expression>> branches(Or or) {
    List<List<Expression>> branches = new ArrayList<>();
    for (Expression operand : or.operands()) {
      if (operand instanceof Or nested) {
        branches.addAll(branches(nested));
      } else {
        branches.add(ExpressionTree.conjuncts(operand));
      }
    }
    return branches;
  }

  private static void factor(Or or, List<Expression> all) {
    List<List<Expression>> branches = branches(or);
    Set<Expression> common = new LinkedHashSet<>(branches.getFirst());
    for (int i = 1; i < branches.size() && !common.isEmpty(); i++) {
      common.retainAll(new HashSet<>(branches.get(i)));
    }
    common.removeIf(ExpressionTree::isVolatile);
    if (common.isEmpty()) {
      all.add(or);
      return;
    }
    all.addAll(common);
    List<Expression> rests = new ArrayList<>();
    for (List<Expression> branch : branches) {
      Expression rest =
          ExpressionTree.and(branch.stream().filter(part -> !common.contains(part)).toList());
      if (rest == null) {
        // This branch has only the common conditions, so the rest of the OR is true.
        return;
      }
      rests.add(rest);
    }
    all.add(new Or(rests));
  }

  /// Derives, from ORs over several tables, conditions on the columns in `[from, end)` alone: `(a =
  /// 1 AND x) OR (a = 2 AND y)` implies `a = 1 OR a = 2`. The ORs themselves must still be tested.
  public static List<Expression> implied(List<Expression> conjuncts, int from, int end) {
    List<Expression> found = new ArrayList<>();
    for (Expression conjunct : conjuncts) {
      if (conjunct instanceof Or or && !ExpressionTree.touchesOnly(or, from, end)) {
        Expression implied = implied(or, from, end);
        if (implied != null) {
          found.add(implied);
        }
      }
    }
    return found;
  }

  private static @Nullable Expression implied(Or or, int from, int end) {
    List<Expression> parts = new ArrayList<>();
    for (Expression branch : or.operands()) {
      List<Expression> own =
          ExpressionTree.conjuncts(branch).stream()
              .filter(part -> !ExpressionTree.isVolatile(part))
              .filter(part -> ExpressionTree.touchesOnly(part, from, end))
              .toList();
      if (own.isEmpty()) {
        return null;
      }
      parts.add(Objects.requireNonNull(ExpressionTree.and(own)));
    }
    return new Or(parts);
  }
}
