package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A WITH clause.
public record With(boolean recursive, List<Cte> ctes) {
  /// @param statement a query, or INSERT, UPDATE or DELETE
  /// @param materialized null unless the CTE says [NOT] MATERIALIZED
  public record Cte(
      String name,
      List<String> columns,
      Statement statement,
      @Nullable Boolean materialized,
      @Nullable Search search,
      @Nullable Cycle cycle,
      int position) {}

  /// `SEARCH DEPTH FIRST BY keys SET column`, or BREADTH.
  public record Search(boolean depthFirst, List<String> keys, String column) {}

  /// `CYCLE keys SET mark TO yes DEFAULT no USING path`.
  public record Cycle(List<String> keys, String mark, Expr yes, Expr no, String path) {}
}
