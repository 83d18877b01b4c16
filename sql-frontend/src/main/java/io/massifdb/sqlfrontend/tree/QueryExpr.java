package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A query with all its clauses.
public record QueryExpr(
    @Nullable With with,
    QueryBody body,
    List<SortItem> order,
    @Nullable Expr offset,
    @Nullable Expr limit,
    boolean withTies,
    List<LockingClause> locks)
    implements Node {

  public static QueryExpr of(QueryBody body) {
    return new QueryExpr(null, body, List.of(), null, null, false, List.of());
  }

  @Override
  public int position() {
    return body.position();
  }

  /// Whether the query has no clauses besides its body.
  public boolean isBare() {
    return with == null && order.isEmpty() && offset == null && limit == null && locks.isEmpty();
  }

  public QueryExpr withBody(QueryBody other) {
    return new QueryExpr(with, other, order, offset, limit, withTies, locks);
  }
}
