package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.parser.SyntaxNodes;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlInternalOperator;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/// `FETCH FIRST n ROWS WITH TIES`: stands around `n` in the place of the limit.
public final class WithTies extends SqlInternalOperator {
  private static final WithTies INSTANCE = new WithTies();

  private WithTies() {
    super("WITH TIES", SqlKind.OTHER, 0);
  }

  public static SqlNode of(@Nullable SqlNodeList orderBy, SqlNode count) {
    if (orderBy == null) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR, "WITH TIES cannot be specified without ORDER BY clause");
    }
    return INSTANCE.createCall(count.getParserPosition(), count);
  }

  /// Rows are ranked in a plain SELECT: any other query becomes one in its FROM. Keys of the order
  /// that are results of the query become their numbers.
  public static SqlNode rankable(SqlNode query, SqlNodeList order) {
    if (query instanceof SqlSelect select) {
      if (!select.isDistinct() && !DistinctOn.is(select)) {
        return query;
      }
      order.replaceAll(key -> byNumber(key, select.getSelectList()));
    }
    SqlParserPos pos = query.getParserPosition();
    SqlNode rows =
        DistinctOn.is(query)
            ? new SqlOrderBy(pos, query, (SqlNodeList) TreeCopy.of(order), null, null)
            : query;
    SqlNode from = SqlStdOperatorTable.AS.createCall(pos, rows, new SqlIdentifier("?ties?", pos));
    return SyntaxNodes.select(List.of(SqlIdentifier.star(pos)), from, null, pos);
  }

  private static SqlNode byNumber(SqlNode key, SqlNodeList items) {
    SqlParserPos pos = key.getParserPosition();
    if (key.isA(Set.of(SqlKind.DESCENDING, SqlKind.NULLS_FIRST, SqlKind.NULLS_LAST))) {
      return ((SqlCall) key)
          .getOperator()
          .createCall(pos, byNumber(((SqlCall) key).operand(0), items));
    }
    boolean name = key instanceof SqlLiteral || (key instanceof SqlIdentifier id && id.isSimple());
    for (int i = 0; i < items.size() && !name; i++) {
      if (items.get(i) instanceof SqlIdentifier id && id.isStar()) {
        break;
      }
      if (SqlUtil.stripAs(items.get(i)).equalsDeep(key, Litmus.IGNORE)) {
        return SqlLiteral.createExactNumeric(Integer.toString(i + 1), pos);
      }
    }
    return key;
  }

  /// The number of rows if ties are wanted, else null.
  public static @Nullable SqlNode count(@Nullable SqlNode fetch) {
    return fetch instanceof SqlCall call && call.getOperator() instanceof WithTies
        ? call.operand(0)
        : null;
  }
}
