package io.massifdb.sqlfrontend.validate;

import io.massifdb.sqlfrontend.parser.GroupingSets;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;

/// ROLLUP and CUBE over a key that is there twice have several sets with the same keys, and each
/// gives its groups. Calcite keeps one of them, unless they are written out as GROUPING SETS.
final class RepeatedKeys {
  private RepeatedKeys() {}

  /// @param call of ROLLUP or CUBE
  static SqlCall writtenOut(SqlCall call) {
    List<SqlNode> all =
        call.getOperandList().stream().flatMap(it -> GroupingSets.keys(it).stream()).toList();
    return GroupingSets.union(List.of(), all).size() == all.size()
        ? call
        : GroupingSets.call(GroupingSets.of(call), call.getParserPosition());
  }
}
