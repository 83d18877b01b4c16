package io.massifdb.sqlfrontend.validate;

import io.massifdb.sqlfrontend.tree.WithTies;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// Sub-queries in LIMIT and OFFSET become columns of a row for which the query runs:
///
/// ```
/// SELECT q.* FROM (SELECT (sub-query) AS n) c, LATERAL (query LIMIT c.n) q
/// ```

final class CountQueries {
  private static final SqlParserPos POS = SqlParserPos.ZERO;
  private static final String COUNTS = "?counts?";
  private static final String QUERY = "?limited?";

  private CountQueries() {}

  static boolean areIn(SqlOrderBy order) {
    return WithTies.count(order.fetch) == null && (hasQuery(order.offset) || hasQuery(order.fetch));
  }

  private static boolean hasQuery(@Nullable SqlNode count) {
    return count != null && QueryTrees.hasQuery(count);
  }

  static SqlNode rewrite(SqlOrderBy order) {

    List<SqlNode> counts = new ArrayList<>();
    SqlNode query =
        new SqlOrderBy(
            order.getParserPosition(),
            order.query,
            order.orderList,
            moved(order.offset, counts),
            moved(order.fetch, counts));
    SqlNode from =
        QueryTrees.crossJoin(
            QueryTrees.named(QueryTrees.select(counts, null, null), COUNTS),
            QueryTrees.named(SqlStdOperatorTable.LATERAL.createCall(POS, query), QUERY));
    return QueryTrees.select(
        List.of(SqlIdentifier.star(List.of(QUERY, ""), POS, List.of(POS, POS))), from, null);
  }

  private static @Nullable SqlNode moved(@Nullable SqlNode count, List<SqlNode> counts) {
    if (count == null || !hasQuery(count)) {
      return count;
    }
    String name = COUNTS + counts.size();
    counts.add(QueryTrees.named(count, name));
    return new SqlIdentifier(List.of(COUNTS, name), POS);
  }
}
