package io.massifdb.sqlfrontend.validate;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.util.Litmus;

/// ROLLUP and CUBE over a key that is there twice have several sets with the same keys, and each
/// gives its groups. Calcite keeps one of them, unless they are written out as GROUPING SETS.
final class RepeatedKeys {
  private RepeatedKeys() {}

  /// @param call of ROLLUP or CUBE
  static SqlCall writtenOut(SqlCall call) {
    List<List<SqlNode>> elements = call.getOperandList().stream().map(RepeatedKeys::keys).toList();
    List<SqlNode> all = elements.stream().flatMap(List::stream).toList();
    if (distinct(all).size() == all.size()) {
      return call;
    }
    List<SqlNode> sets = new ArrayList<>();
    boolean rollup = call.getKind() == SqlKind.ROLLUP;
    int count = rollup ? elements.size() + 1 : 1 << elements.size();
    for (int set = 0; set < count; set++) {
      List<SqlNode> keys = new ArrayList<>();
      for (int i = 0; i < elements.size(); i++) {
        if (rollup ? i < set : (set & (1 << i)) != 0) {
          keys.addAll(elements.get(i));
        }
      }
      sets.add(set(distinct(keys), call.getParserPosition()));
    }
    return SqlStdOperatorTable.GROUPING_SETS.createCall(call.getParserPosition(), sets);
  }

  private static List<SqlNode> keys(SqlNode element) {
    return element.getKind() == SqlKind.ROW
        ? ((SqlCall) element).getOperandList()
        : List.of(element);
  }

  private static List<SqlNode> distinct(List<SqlNode> keys) {
    List<SqlNode> distinct = new ArrayList<>();
    for (SqlNode key : keys) {
      if (distinct.stream().noneMatch(other -> other.equalsDeep(key, Litmus.IGNORE))) {
        distinct.add(key);
      }
    }
    return distinct;
  }

  private static SqlNode set(List<SqlNode> keys, SqlParserPos pos) {
    return switch (keys.size()) {
      case 0 -> new SqlNodeList(pos);
      case 1 -> keys.getFirst();
      default -> SqlStdOperatorTable.ROW.createCall(pos, keys);
    };
  }
}
