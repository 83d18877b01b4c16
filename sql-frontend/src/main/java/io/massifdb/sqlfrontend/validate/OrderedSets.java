package io.massifdb.sqlfrontend.validate;

import io.massifdb.sqlfrontend.parser.SyntaxNodes;
import io.massifdb.sqlfrontend.tree.TreeCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/// `percentile_cont(0.5) WITHIN GROUP (ORDER BY x)` is `percentile_cont(0.5, x ORDER BY x)`: an
/// ordered aggregate as any other.
final class OrderedSets {
  private static final Set<String> FUNCTIONS = Set.of("percentile_cont", "percentile_disc", "mode");

  private OrderedSets() {}

  static SqlCall withArgument(SqlCall withinGroup) {
    SqlCall call = withinGroup.operand(0);
    if (FUNCTIONS.stream().noneMatch(name -> SyntaxNodes.isFunction(call, name))) {
      return withinGroup;
    }
    SqlNodeList order = withinGroup.operand(1);
    List<SqlNode> arguments = new ArrayList<>(call.getOperandList());
    order.forEach(key -> arguments.add(TreeCopy.of(expression(key))));
    SqlNode extended =
        SyntaxNodes.call(call.getOperator().getName(), arguments, call.getParserPosition());
    return SqlStdOperatorTable.WITHIN_GROUP.createCall(
        withinGroup.getParserPosition(), extended, order);
  }

  static SqlNode expression(SqlNode key) {
    return switch (key.getKind()) {
      case DESCENDING, NULLS_FIRST, NULLS_LAST -> expression(((SqlCall) key).operand(0));
      default -> key;
    };
  }
}
