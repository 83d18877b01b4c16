package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.Arrays;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWithItem;
import org.jspecify.annotations.Nullable;

/// A recursive query runs on the rows of its last round alone. What would mean something else then,
/// or never end, is refused as PostgreSQL does it.
final class RecursionRules {
  private final SqlIdentifier name;

  private RecursionRules(SqlIdentifier name) {
    this.name = name;
  }

  static void check(SqlWithItem item) {
    RecursionRules rules = new RecursionRules(item.name);
    if (item.query.getKind() == SqlKind.UNION
        && rules.references(((SqlCall) item.query).operand(1)) > 1) {
      throw rules.misplaced("more than once");
    }
  }

  /// In a query or an item of FROM.
  private int references(@Nullable SqlNode node) {
    return switch (node) {
      case SqlIdentifier table -> table.names.equals(name.names) ? 1 : 0;
      case SqlSelect select -> inSelect(select);
      case SqlJoin join -> inJoin(join);
      case SqlCall call when call.getKind() == SqlKind.AS -> references(call.operand(0));
      case SqlCall call when call.getKind() == SqlKind.EXCEPT && references(call.operand(1)) > 0 ->
          throw misplaced("within EXCEPT");
      case SqlCall call when call.isA(SqlKind.SET_QUERY) ->
          references(call.operand(0)) + references(call.operand(1));
      case null, default -> 0;
    };
  }

  private int inSelect(SqlSelect select) {
    for (SqlNode part :
        Arrays.asList(select.getSelectList(), select.getWhere(), select.getHaving())) {
      if (part != null
          && QueryTrees.hasOutsideQueries(
              part, call -> call.isA(SqlKind.QUERY) && references(call) > 0)) {
        throw misplaced("within a subquery");
      }
    }
    SqlNode from = select.getFrom();
    int count = references(from);
    boolean aggregates =
        QueryTrees.hasOutsideQueries(select.getSelectList(), SetCalls::isAggregate)
            && !JoinConditions.has(select.getSelectList(), Set.of(SqlKind.OVER));
    if (count > 0 && aggregates && from != null && !QueryTrees.hasQuery(from)) {
      throw misplaced("below an aggregate function");
    }
    return count;
  }

  private int inJoin(SqlJoin join) {
    int left = references(join.getLeft());
    int right = references(join.getRight());
    if ((left > 0 && join.getJoinType().generatesNullsOnLeft())
        || (right > 0 && join.getJoinType().generatesNullsOnRight())) {
      throw misplaced("within an outer join");
    }
    return left + right;
  }

  private SqlException misplaced(String where) {
    return Errors.at(
        new SqlException(
            new SqlState("42P19"),
            "recursive reference to query \"" + name.getSimple() + "\" must not appear " + where),
        name);
  }
}
