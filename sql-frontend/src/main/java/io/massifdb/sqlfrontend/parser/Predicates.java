package io.massifdb.sqlfrontend.parser;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.RowComparison;
import io.massifdb.sqlfrontend.tree.TreeCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/// Predicates that are defined by simpler ones, as PostgreSQL does it: BETWEEN, comparison of rows,
/// IN over rows.
public final class Predicates {
  private Predicates() {}

  private static boolean isComparison(String symbol) {
    return switch (symbol) {
      case "=", "<>", "!=", "<", "<=", ">", ">=" -> true;
      default -> false;
    };
  }

  public static SqlNode binary(String symbol, SqlNode left, SqlNode right, SqlParserPos pos) {
    boolean ordered = isComparison(symbol) && !Set.of("=", "<>", "!=").contains(symbol);
    if (!ordered || left.getKind() != SqlKind.ROW || right.getKind() != SqlKind.ROW) {
      return binary(symbol, left, right, TreeCopy::of, pos);
    }
    return SharedOperands.of(
        symbol,
        List.of(left, right),
        _ -> 2,
        (rows, again) -> binary(symbol, rows.get(0), rows.get(1), again, pos),
        pos);
  }

  private static SqlNode binary(
      String symbol, SqlNode left, SqlNode right, UnaryOperator<SqlNode> again, SqlParserPos pos) {
    if (left.getKind() == SqlKind.ROW && right.isA(SqlKind.QUERY) && isComparison(symbol)) {
      return RowComparison.of(symbol, (SqlCall) left, right, pos);
    }
    if (left.getKind() == SqlKind.ROW && right.getKind() == SqlKind.ROW) {
      List<SqlNode> lefts = ((SqlCall) left).getOperandList();
      List<SqlNode> rights = ((SqlCall) right).getOperandList();
      if (lefts.isEmpty() && rights.isEmpty()) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED, "cannot compare rows of zero length");
      }
      if (lefts.size() == rights.size()) {
        return switch (symbol) {
          case "=" -> all(symbol, lefts, rights, pos);
          case "<>", "!=" -> SqlStdOperatorTable.NOT.createCall(pos, all("=", lefts, rights, pos));
          case "<", "<=", ">", ">=" -> lexical(symbol, lefts, rights, again, pos);
          default -> SyntaxNodes.binary(symbol, left, right, pos);
        };
      }
    }
    return SyntaxNodes.binary(symbol, left, right, pos);
  }

  private static SqlNode all(
      String symbol, List<SqlNode> lefts, List<SqlNode> rights, SqlParserPos pos) {
    List<SqlNode> tests = new ArrayList<>();
    for (int i = 0; i < lefts.size(); i++) {
      tests.add(SyntaxNodes.binary(symbol, lefts.get(i), rights.get(i), pos));
    }
    return Chains.of(SqlStdOperatorTable.AND, tests, pos);
  }

  /// `(a, b) < (c, d)` is `a < c OR a = c AND b < d`.
  private static SqlNode lexical(
      String symbol,
      List<SqlNode> lefts,
      List<SqlNode> rights,
      UnaryOperator<SqlNode> again,
      SqlParserPos pos) {
    SqlNode left = lefts.getFirst();
    SqlNode right = rights.getFirst();
    if (lefts.size() == 1) {
      return SyntaxNodes.binary(symbol, left, right, pos);
    }
    String strict = symbol.substring(0, 1);
    SqlNode first = SyntaxNodes.binary(strict, left, right, pos);
    SqlNode equal = SyntaxNodes.binary("=", again.apply(left), again.apply(right), pos);
    SqlNode rest =
        lexical(
            symbol, lefts.subList(1, lefts.size()), rights.subList(1, rights.size()), again, pos);
    return SqlStdOperatorTable.OR.createCall(
        pos, first, SqlStdOperatorTable.AND.createCall(pos, equal, rest));
  }

  static SqlNode between(
      boolean negated,
      boolean symmetric,
      SqlNode operand,
      SqlNode lower,
      SqlNode upper,
      SqlParserPos pos) {
    SqlNode result =
        SharedOperands.of(
            symmetric ? "BETWEEN SYMMETRIC" : "BETWEEN",
            List.of(operand, lower, upper),
            place ->
                (place == 0 ? 2 : 1)
                    * (symmetric ? 2 : 1)
                    * (operand.getKind() == SqlKind.ROW ? 2 : 1),
            (given, again) -> {
              SqlNode range = range(given, again, pos);
              if (!symmetric) {
                return range;
              }
              List<SqlNode> swapped = List.of(given.get(0), given.get(2), given.get(1));
              return SqlStdOperatorTable.OR.createCall(
                  pos, range, range(swapped.stream().map(again).toList(), again, pos));
            },
            pos);
    return negated ? SqlStdOperatorTable.NOT.createCall(pos, result) : result;
  }

  /// @param given the value, the lower and the upper end
  private static SqlNode range(
      List<SqlNode> given, UnaryOperator<SqlNode> again, SqlParserPos pos) {
    return SqlStdOperatorTable.AND.createCall(
        pos,
        binary(">=", given.get(0), given.get(1), again, pos),
        binary("<=", again.apply(given.get(0)), given.get(2), again, pos));
  }

  static SqlNode in(boolean negated, SqlNode left, SqlNode right, SqlParserPos pos) {
    if (!(right instanceof SqlNodeList list)) {
      return (negated ? SqlStdOperatorTable.NOT_IN : SqlStdOperatorTable.IN)
          .createCall(pos, left, right);
    }
    SqlNode result =
        left.getKind() == SqlKind.ROW ? rowIn(left, list, pos) : valueIn(left, list, pos);
    return negated ? SqlStdOperatorTable.NOT.createCall(pos, result) : result;
  }

  private static SqlNode valueIn(SqlNode left, SqlNodeList list, SqlParserPos pos) {
    List<SqlNode> operands = new ArrayList<>();
    operands.add(left);
    operands.addAll(list.getList());
    return SyntaxNodes.IN_LIST.createCall(pos, operands);
  }

  private static SqlNode rowIn(SqlNode left, SqlNodeList list, SqlParserPos pos) {
    List<SqlNode> operands = new ArrayList<>(List.of(left));
    operands.addAll(list);
    return SharedOperands.of(
        "IN ROWS",
        operands,
        place -> place == 0 ? list.size() : 1,
        (rows, again) -> {
          List<SqlNode> tests = new ArrayList<>();
          for (SqlNode row : rows.subList(1, rows.size())) {
            SqlNode value = tests.isEmpty() ? rows.getFirst() : again.apply(rows.getFirst());
            tests.add(binary("=", value, row, again, pos));
          }
          return Chains.of(SqlStdOperatorTable.OR, tests, pos);
        },
        pos);
  }
}
