package io.massifdb.sqlfrontend.validate;

import io.massifdb.sqlfrontend.tree.TreeCopy;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/// `SELECT x, unnest(array_agg(y)) FROM t GROUP BY x`: sets come after grouping and windows. So
/// whatever holds no set is computed in a query of its own, over which the sets stand. When the
/// query groups by a set, it comes before.
final class GroupedSets extends SqlShuttle {
  private static final String TABLE = "?grouped?";
  private static final SqlParserPos POS = SqlParserPos.ZERO;

  private final List<SqlNode> below = new ArrayList<>();

  private GroupedSets() {}

  /// Changes the select in place, if it groups.
  static void moveBelow(SqlSelect select) {
    if (!SetCalls.isGrouped(select) || groupsBySet(select)) {
      return;
    }
    GroupedSets sets = new GroupedSets();
    List<SqlNode> items = new ArrayList<>();
    for (SqlNode item : select.getSelectList()) {
      items.add(sets.item(item));
    }
    SqlSelect inner =
        new SqlSelect(
            POS,
            null,
            new SqlNodeList(sets.below, POS),
            select.getFrom(),
            select.getWhere(),
            group(select),
            select.getHaving(),
            select.getWindowList(),
            null,
            null,
            null,
            null,
            SqlNodeList.EMPTY);
    select.setFrom(SqlStdOperatorTable.AS.createCall(POS, inner, new SqlIdentifier(TABLE, POS)));
    select.setSelectList(new SqlNodeList(items, select.getSelectList().getParserPosition()));
    select.setWhere(null);
    select.setGroupBy(null);
    select.setHaving(null);
  }

  /// The keys, with items in place of their numbers: the inner query has others.
  static @Nullable SqlNodeList group(SqlSelect select) {
    SqlNodeList group = select.getGroup();
    if (group == null) {
      return null;
    }
    SqlNodeList keys = new SqlNodeList(group.getParserPosition());
    for (SqlNode key : group) {
      SqlNode item = itemOf(key, select);
      keys.add(item == null ? key : TreeCopy.of(item));
    }
    return keys;
  }

  /// The expression that a key of GROUP BY means by its number or name; null when it is one itself.
  private static @Nullable SqlNode itemOf(SqlNode key, SqlSelect select) {
    SqlNodeList items = select.getSelectList();
    if (key instanceof SqlLiteral literal && literal.getTypeName().getFamily() != null) {
      int number = literal.getValue() instanceof java.math.BigDecimal n ? n.intValue() : 0;
      return number < 1 || number > items.size() ? null : expression(items.get(number - 1));
    }
    for (SqlNode item : items) {
      if (key instanceof SqlIdentifier name
          && name.isSimple()
          && item.getKind() == SqlKind.AS
          && ((SqlIdentifier) ((SqlCall) item).operand(1)).getSimple().equals(name.getSimple())) {
        return expression(item);
      }
    }
    return null;
  }

  private static SqlNode expression(SqlNode item) {
    return item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(0) : item;
  }

  private static boolean groupsBySet(SqlSelect select) {
    SqlNodeList group = select.getGroup();
    if (group == null) {
      return false;
    }
    for (SqlNode key : group) {
      SqlNode item = itemOf(key, select);
      if (SetCalls.areIn(item == null ? key : item)) {
        return true;
      }
    }
    return false;
  }

  private SqlNode item(SqlNode item) {
    if (item instanceof SqlIdentifier name) {
      return QueryTrees.named(column(name), name.names.getLast());
    }
    if (item.getKind() != SqlKind.AS) {
      return moved(item);
    }
    SqlCall as = (SqlCall) item;
    return SqlStdOperatorTable.AS.createCall(
        as.getParserPosition(), moved(as.operand(0)), as.operand(1));
  }

  private SqlNode moved(SqlNode node) {
    SqlNode result = node.accept(this);
    return result == null ? node : result;
  }

  private SqlNode column(SqlNode expression) {
    String name = "?below?" + below.size();
    below.add(QueryTrees.named(expression, name));
    return new SqlIdentifier(List.of(TABLE, name), expression.getParserPosition());
  }

  @Override
  public @Nullable SqlNode visit(SqlIdentifier id) {
    return column(id);
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    return SetCalls.areIn(call) ? super.visit(call) : column(call);
  }
}
