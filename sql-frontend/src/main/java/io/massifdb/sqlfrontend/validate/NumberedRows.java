package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.TreeCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// A query that numbers its rows in their order and keeps those that a condition on the number
/// chooses:
///
/// ```
/// SELECT d.* FROM (SELECT items, o AS h0, row_number() OVER (PARTITION BY k ORDER BY o) AS h
///                  FROM ...) d
/// WHERE condition(h) ORDER BY h0
/// ```
///
/// The columns h are hidden ones, so that the star leaves them out.
///
/// @param partition rows are numbered for each value of these
/// @param numbering `row_number` or `rank`
/// @param condition over the number
record NumberedRows(
    List<SqlNode> partition, SqlOperator numbering, UnaryOperator<SqlNode> condition) {
  private static final String TABLE = "?numbered?";
  private static final String BELOW = "?unnumbered?";
  private static final String NUMBER = QueryValidator.HIDDEN + "number";
  private static final SqlParserPos POS = SqlParserPos.ZERO;

  /// @param order the ORDER BY around the query, null if there is none
  /// @param fetch how many of the chosen rows are wanted, null for all
  SqlNode rewrite(SqlSelect query, @Nullable SqlOrderBy order, @Nullable SqlNode fetch) {
    SqlNodeList keys = new SqlNodeList(order == null ? List.of() : order.orderList, POS);
    keys.addAll(partition);
    boolean late =
        Stream.of(query.getSelectList(), keys)
            .anyMatch(
                part -> SetCalls.areIn(part) || JoinConditions.has(part, Set.of(SqlKind.OVER)));
    return late ? above(query, order, fetch) : numbered(query, order, fetch);
  }

  /// Windows and sets come before the numbers: the query gets its keys as hidden results, and a
  /// query over it is numbered.
  private SqlNode above(SqlSelect query, @Nullable SqlOrderBy order, @Nullable SqlNode fetch) {
    List<SqlNode> originals = List.copyOf(query.getSelectList());
    SqlNodeList items = new SqlNodeList(originals, POS);
    UnaryOperator<SqlNode> column =
        key -> {
          String name = QueryValidator.HIDDEN + "key" + items.size();
          items.add(QueryTrees.named(TreeCopy.of(resolve(bare(key), originals)), name));
          return wrapped(key, new SqlIdentifier(List.of(BELOW, name), POS));
        };
    List<SqlNode> keys = partition.stream().map(column).toList();
    List<SqlNode> sorting =
        order == null ? List.of() : order.orderList.stream().map(column).toList();
    query.setSelectList(items);
    query.setQualify(null);
    SqlSelect over =
        QueryTrees.select(List.of(SqlIdentifier.star(POS)), QueryTrees.named(query, BELOW), null);
    SqlOrderBy sorted =
        order == null
            ? null
            : new SqlOrderBy(
                order.getParserPosition(), over, new SqlNodeList(sorting, POS), order.offset, null);
    return new NumberedRows(keys, numbering, condition).numbered(over, sorted, fetch);
  }

  private SqlNode numbered(SqlSelect query, @Nullable SqlOrderBy order, @Nullable SqlNode fetch) {
    List<SqlNode> items = new ArrayList<>(query.getSelectList().getList());
    List<SqlNode> originals = List.copyOf(items);
    List<SqlNode> sorting = new ArrayList<>();
    List<SqlNode> outer = new ArrayList<>();
    if (order != null) {
      for (SqlNode each : order.orderList) {
        String name = QueryValidator.HIDDEN + outer.size();
        SqlNode key = resolve(bare(each), originals);
        items.add(QueryTrees.named(TreeCopy.of(key), name));
        sorting.add(wrapped(each, TreeCopy.of(key)));
        outer.add(wrapped(each, new SqlIdentifier(List.of(TABLE, name), POS)));
      }
    }
    List<SqlNode> keys = new ArrayList<>();
    for (SqlNode key : partition) {
      keys.add(TreeCopy.of(resolve(key, originals)));
    }
    items.add(QueryTrees.named(number(keys, sorting), NUMBER));
    SqlSelect inner =
        new SqlSelect(
            query.getParserPosition(),
            null,
            new SqlNodeList(items, POS),
            query.getFrom(),
            query.getWhere(),
            query.getGroup(),
            query.getHaving(),
            query.getWindowList(),
            null,
            null,
            null,
            null,
            SqlNodeList.EMPTY);
    SqlNode chosen = condition.apply(new SqlIdentifier(List.of(TABLE, NUMBER), POS));
    SqlNode from = SqlStdOperatorTable.AS.createCall(POS, inner, new SqlIdentifier(TABLE, POS));
    SqlNode star = SqlIdentifier.star(List.of(TABLE, ""), POS, List.of(POS, POS));
    SqlSelect select = QueryTrees.select(List.of(star), from, chosen);
    return order == null
        ? select
        : new SqlOrderBy(
            order.getParserPosition(), select, new SqlNodeList(outer, POS), order.offset, fetch);
  }

  private SqlNode number(List<SqlNode> keys, List<SqlNode> sorting) {
    SqlNode window =
        SqlWindow.create(
            null,
            null,
            new SqlNodeList(keys, POS),
            new SqlNodeList(sorting, POS),
            SqlLiteral.createBoolean(false, POS),
            null,
            null,
            null,
            SqlWindow.createExcludeNoOthers(POS),
            POS);
    return SqlStdOperatorTable.OVER.createCall(POS, numbering.createCall(POS), window);
  }

  private static boolean isDirection(SqlNode node) {
    return switch (node.getKind()) {
      case DESCENDING, NULLS_FIRST, NULLS_LAST -> true;
      default -> false;
    };
  }

  static SqlNode bare(SqlNode order) {
    return isDirection(order) ? bare(((SqlCall) order).operand(0)) : order;
  }

  /// The key with the directions of another.
  private static SqlNode wrapped(SqlNode order, SqlNode key) {
    return isDirection(order)
        ? ((SqlCall) order)
            .getOperator()
            .createCall(POS, wrapped(((SqlCall) order).operand(0), key))
        : key;
  }

  /// A number or the name of a column of the result stands for that column's expression.
  static SqlNode resolve(SqlNode key, List<SqlNode> items) {
    if (key instanceof SqlNumericLiteral number && number.isInteger()) {
      int place = number.intValue(true);
      if (items.stream().anyMatch(it -> it instanceof SqlIdentifier name && name.isStar())) {
        throw Errors.at(
            new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED, "* with an order by number is not supported here"),
            key);
      }
      return place >= 1 && place <= items.size() ? expression(items.get(place - 1)) : key;
    }
    if (key instanceof SqlIdentifier name && name.isSimple()) {
      for (SqlNode item : items) {
        boolean named =
            item.getKind() == SqlKind.AS
                && ((SqlIdentifier) ((SqlCall) item).operand(1))
                    .getSimple()
                    .equals(name.getSimple());
        if (named) {
          return expression(item);
        }
      }
    }
    return key;
  }

  private static SqlNode expression(SqlNode item) {
    return item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(0) : item;
  }
}
