package io.massifdb.sqlfrontend.validate;

import io.massifdb.sqlfrontend.parser.SqlParser;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlShuttle;
import org.apache.calcite.util.Litmus;

/// Compares expressions over the columns of one table by their trees: parentheses, quotes and the
/// name of the table make no difference.
final class SameExpressions {
  private SameExpressions() {}

  static boolean are(String first, String second) {
    return tree(first).equalsDeep(tree(second), Litmus.IGNORE);
  }

  /// Whether each condition that the second joins by AND is among those of the first.
  static boolean implies(String first, String second) {
    List<SqlNode> given = conjuncts(tree(first)).toList();
    return conjuncts(tree(second))
        .allMatch(wanted -> given.stream().anyMatch(it -> it.equalsDeep(wanted, Litmus.IGNORE)));
  }

  private static Stream<SqlNode> conjuncts(SqlNode condition) {
    return condition.getKind() == SqlKind.AND
        ? ((SqlCall) condition).getOperandList().stream().flatMap(SameExpressions::conjuncts)
        : Stream.of(condition);
  }

  private static SqlNode tree(String sql) {
    SqlShuttle unqualified =
        new SqlShuttle() {
          @Override
          public SqlNode visit(SqlIdentifier column) {
            return new SqlIdentifier(column.names.getLast(), column.getParserPosition());
          }
        };
    return Objects.requireNonNull(SqlParser.parseExpression(sql).node().accept(unqualified));
  }
}
