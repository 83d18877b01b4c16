package io.massifdb.sqlfrontend.validate;

import static org.apache.calcite.sql.fun.SqlStdOperatorTable.AND;
import static org.apache.calcite.sql.fun.SqlStdOperatorTable.CAST;
import static org.apache.calcite.sql.fun.SqlStdOperatorTable.COUNT;
import static org.apache.calcite.sql.fun.SqlStdOperatorTable.FILTER;
import static org.apache.calcite.sql.fun.SqlStdOperatorTable.IS_NOT_DISTINCT_FROM;
import static org.apache.calcite.sql.fun.SqlStdOperatorTable.IS_NOT_NULL;
import static org.apache.calcite.sql.fun.SqlStdOperatorTable.IS_NULL;
import static org.apache.calcite.sql.fun.SqlStdOperatorTable.OR;
import static org.apache.calcite.sql.fun.SqlStdOperatorTable.ROW;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.parser.SyntaxNodes;
import io.massifdb.sqlfrontend.tree.TreeCopy;
import io.massifdb.sqlfrontend.tree.TypeNameSpec;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.apache.calcite.sql.parser.SqlParserPos;

/// `rank(v) WITHIN GROUP (ORDER BY x)` and its kin: the place that a row of these values would
/// have. They are counts of the rows that come before it, which take no sort and no memory.
final class HypotheticalSets {
  private static final SqlParserPos POS = SqlParserPos.ZERO;
  private static final Set<String> FUNCTIONS =
      Set.of("rank", "dense_rank", "percent_rank", "cume_dist");

  private final SqlCall function;
  private final SqlNodeList order;
  private final SqlNode filter;

  private HypotheticalSets(SqlCall call) {
    SqlCall withinGroup = unfiltered(call);
    function = withinGroup.operand(0);
    order = withinGroup.operand(1);
    filter = call.getKind() == SqlKind.FILTER ? call.operand(1) : truth(true);
  }

  static boolean applies(SqlCall call) {
    SqlCall bare = unfiltered(call);
    return bare.getKind() == SqlKind.WITHIN_GROUP
        && FUNCTIONS.stream().anyMatch(name -> SyntaxNodes.isFunction(bare.operand(0), name));
  }

  static SqlNode asCounts(SqlCall call) {
    return TreeCopy.of(new HypotheticalSets(call).counts());
  }

  private static SqlCall unfiltered(SqlCall call) {
    return call.getKind() == SqlKind.FILTER ? call.operand(0) : call;
  }

  private SqlNode counts() {
    String name = function.getOperator().getName();
    if (function.operandCount() != order.size()) {
      throw Errors.at(
          new SqlException(
              SqlState.UNDEFINED_FUNCTION,
              "function " + name + " takes one argument for each ordering column"),
          function);
    }
    return switch (name) {
      case "rank" -> next(count(before(false)));
      case "dense_rank" -> next(countDistinct(before(false)));
      case "percent_rank" ->
          share(
              count(before(false)),
              SyntaxNodes.call("greatest", List.of(count(truth(true)), one()), POS));
      default -> share(next(count(before(true))), next(count(truth(true))));
    };
  }

  private SqlNode before(boolean orEqual) {
    SqlNode condition = truth(orEqual);
    for (int i = order.size() - 1; i >= 0; i--) {
      SqlNode value = function.operand(i);
      SqlNode same =
          IS_NOT_DISTINCT_FROM.createCall(POS, OrderedSets.expression(order.get(i)), value);
      condition =
          OR.createCall(POS, before(order.get(i), value), AND.createCall(POS, same, condition));
    }
    return condition;
  }

  private static SqlNode before(SqlNode key, SqlNode value) {
    boolean saysNulls = key.getKind() == SqlKind.NULLS_FIRST || key.getKind() == SqlKind.NULLS_LAST;
    SqlNode directed = saysNulls ? ((SqlCall) key).operand(0) : key;
    boolean descending = directed.getKind() == SqlKind.DESCENDING;
    boolean nullsFirst = saysNulls ? key.getKind() == SqlKind.NULLS_FIRST : descending;
    SqlNode column = OrderedSets.expression(key);
    return OR.createCall(
        POS,
        SyntaxNodes.binary(descending ? ">" : "<", column, value, POS),
        AND.createCall(
            POS,
            IS_NULL.createCall(POS, nullsFirst ? column : value),
            IS_NOT_NULL.createCall(POS, nullsFirst ? value : column)));
  }

  private SqlNode count(SqlNode condition) {
    return where(COUNT.createCall(POS, one()), condition);
  }

  private SqlNode countDistinct(SqlNode condition) {
    SqlNode keys = ROW.createCall(POS, order.stream().map(OrderedSets::expression).toList());
    return where(COUNT.createCall(SqlSelectKeyword.DISTINCT.symbol(POS), POS, keys), condition);
  }

  private SqlNode where(SqlNode count, SqlNode condition) {
    return FILTER.createCall(POS, count, AND.createCall(POS, filter, condition));
  }

  private static SqlNode next(SqlNode number) {
    return SyntaxNodes.binary("+", number, one(), POS);
  }

  private static SqlNode share(SqlNode part, SqlNode whole) {
    return SyntaxNodes.binary(
        "/", CAST.createCall(POS, part, TypeNameSpec.of(SqlType.FLOAT8, POS)), whole, POS);
  }

  private static SqlNode one() {
    return SqlLiteral.createExactNumeric("1", POS);
  }

  private static SqlNode truth(boolean value) {
    return SqlLiteral.createBoolean(value, POS);
  }
}
