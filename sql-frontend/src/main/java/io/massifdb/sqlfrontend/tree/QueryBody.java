package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A query without WITH, ORDER BY, LIMIT and locking clauses.
public sealed interface QueryBody extends Node {
  /// `TABLE t` is `SELECT * FROM t`.
  ///
  /// @param distinctOn empty but for DISTINCT ON, where `distinct` is false
  /// @param distinctSets GROUP BY DISTINCT
  record Select(
      boolean distinct,
      List<Expr> distinctOn,
      List<Target> targets,
      List<FromItem> from,
      @Nullable Expr where,
      List<GroupItem> groupBy,
      boolean distinctSets,
      @Nullable Expr having,
      List<WindowSpec> windows,
      int position)
      implements QueryBody {
    public Select withTargets(List<Target> others) {
      return new Select(
          distinct,
          distinctOn,
          others,
          from,
          where,
          groupBy,
          distinctSets,
          having,
          windows,
          position);
    }
  }

  record Values(List<List<Expr>> rows, int position) implements QueryBody {}

  /// A chain of one operator, from the left to the right. A single operand is a query in
  /// parentheses that has a WITH of its own, inside another WITH.
  record SetOperation(Kind kind, boolean all, List<QueryExpr> operands, int position)
      implements QueryBody {
    public enum Kind {
      UNION,
      INTERSECT,
      EXCEPT
    }
  }
}
