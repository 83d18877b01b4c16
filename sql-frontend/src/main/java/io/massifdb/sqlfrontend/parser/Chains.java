package io.massifdb.sqlfrontend.parser;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.parser.SqlParserPos;

/// Long chains of an associative operator as balanced trees, so that the depth of every later walk
/// is logarithmic. Short chains lean to the left, as they are written.
public final class Chains {
  /// Chains of more operands are balanced.
  public static final int SHORT_MAX = 32;

  private Chains() {}

  /// @param places of the operators: one fewer than there are operands
  static SqlNode of(SqlOperator operator, List<SqlNode> operands, List<SqlParserPos> places) {
    int last = operands.size() - 1;
    if (operands.size() > SHORT_MAX) {
      // The last operand stays at the top: it is the recursive part of a recursive CTE.
      return operator.createCall(
          places.getLast(), balanced(operator, operands, places, 0, last), operands.getLast());
    }
    SqlNode chain = operands.getFirst();
    for (int i = 1; i <= last; i++) {
      chain = operator.createCall(places.get(i - 1), chain, operands.get(i));
    }
    return chain;
  }

  public static SqlNode of(SqlOperator operator, List<SqlNode> operands, SqlParserPos pos) {
    return of(operator, operands, Collections.nCopies(operands.size() - 1, pos));
  }

  private static SqlNode balanced(
      SqlOperator operator, List<SqlNode> operands, List<SqlParserPos> places, int from, int end) {
    if (end - from == 1) {
      return operands.get(from);
    }
    int middle = (from + end + 1) >>> 1;
    return operator.createCall(
        places.get(middle - 1),
        balanced(operator, operands, places, from, middle),
        balanced(operator, operands, places, middle, end));
  }

  /// The operands of the call and of the calls of the same operator below it, in their order.
  public static List<SqlNode> operands(SqlCall chain) {
    List<SqlNode> operands = new ArrayList<>();
    Deque<SqlNode> open = new ArrayDeque<>(List.of(chain));
    while (!open.isEmpty()) {
      SqlNode node = open.pop();
      if (node instanceof SqlCall call && call.getOperator().equals(chain.getOperator())) {
        call.getOperandList().reversed().forEach(open::push);
      } else {
        operands.add(node);
      }
    }
    return operands;
  }
}
