package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlInternalOperator;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.parser.SqlParserPos;

/// SELECT DISTINCT ON (keys): Calcite has no such node, so the validator rewrites it to a query
/// with `row_number()` when it knows the ORDER BY around it. Until then the keys stand in the place
/// of QUALIFY, which PostgreSQL has not: there every copy and every walk of the tree has them.
public final class DistinctOn extends SqlInternalOperator {
  private static final DistinctOn INSTANCE = new DistinctOn();

  private DistinctOn() {
    super("DISTINCT ON", SqlKind.OTHER, 0);
  }

  public static SqlNode of(SqlSelect select, List<SqlNode> keys, SqlParserPos on) {
    select.setQualify(INSTANCE.createCall(on, keys));
    return select;
  }

  public static boolean is(SqlNode query) {
    return !keys(query).isEmpty();
  }

  /// None for any other query.
  public static List<SqlNode> keys(SqlNode query) {
    return query instanceof SqlSelect select && select.getQualify() instanceof SqlCall keys
        ? keys.getOperandList()
        : List.of();
  }
}
