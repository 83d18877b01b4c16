package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.parser.ColumnNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/// A query within another may have several columns of one name, as long as nobody names them: `*`
/// and `ORDER BY 2` still mean them. Calcite finds columns by name alone, so each gets a mark that
/// no user sees.
final class EqualNames {
  private static final Pattern MISSING =
      Pattern.compile("column (?:\"|.*\\.)([^.\"]*)\"? does not exist");

  private EqualNames() {}

  /// Lets the ORDER BY of a query find its columns.
  static void sorted(SqlOrderBy order) {
    SqlNode query = order.query;
    if (query instanceof SqlSelect select) {
      sortByFirst(select, order.orderList);
    } else if (query.isA(SqlKind.SET_QUERY)) {
      distinguish(query);
    }
  }

  /// Marks the columns of a query in FROM, in WITH, or below the ORDER BY of a set operation.
  static void distinguish(SqlNode query) {
    switch (query) {
      case SqlOrderBy order -> distinguish(order.query);
      case SqlWith with -> distinguish(with.body);
      case SqlSelect select -> mark(select.getSelectList());
      case SqlCall call when call.isA(SqlKind.SET_QUERY) || call.getKind() == SqlKind.LATERAL ->
          distinguish(call.operand(0));
      default -> {}
    }
  }

  /// `SELECT a, a FROM t ORDER BY a`: a name of several columns means the first of them when they
  /// are the same; otherwise it is ambiguous.
  private static void sortByFirst(SqlSelect select, SqlNodeList order) {
    for (int i = 0; i < order.size(); i++) {
      order.set(i, first(select.getSelectList(), order.get(i)));
    }
  }

  private static SqlNode first(SqlNodeList items, SqlNode sorted) {
    boolean modifier =
        switch (sorted.getKind()) {
          case DESCENDING, NULLS_FIRST, NULLS_LAST -> true;
          default -> false;
        };
    if (modifier) {
      SqlCall call = (SqlCall) sorted;
      return call.getOperator().createCall(call.getParserPosition(), first(items, call.operand(0)));
    }
    if (!(sorted instanceof SqlIdentifier column) || !column.isSimple()) {
      return sorted;
    }
    List<Integer> places = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      if (column.getSimple().equals(name(items.get(i)))) {
        places.add(i);
      }
    }
    boolean same =
        places.size() > 1
            && places.stream()
                .allMatch(place ->
                    value(items.get(place))
                        .equalsDeep(value(items.get(places.getFirst())), Litmus.IGNORE));
    return same
        ? SqlLiteral.createExactNumeric(
            String.valueOf(places.getFirst() + 1), sorted.getParserPosition())
        : sorted;
  }

  /// The same error, or that a column is ambiguous where it was not found for its mark.
  static SqlException explained(SqlException error, SqlNode tree) {
    Matcher matcher = MISSING.matcher(error.message());
    if (!error.state().equals(SqlState.UNDEFINED_COLUMN) || !matcher.matches()) {
      return error;
    }
    String name = matcher.group(1);
    String marked = ColumnNames.marked(name, 1);
    boolean[] found = new boolean[1];
    tree.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlIdentifier id) {
            found[0] |= id.isSimple() && id.getSimple().equals(marked);
            return null;
          }
        });
    return found[0]
        ? new SqlException(
                SqlState.AMBIGUOUS_COLUMN, "column reference \"" + name + "\" is ambiguous")
            .withPosition(error.position())
        : error;
  }

  private static void mark(SqlNodeList items) {
    Map<String, Integer> counts = new HashMap<>();
    for (SqlNode item : items) {
      String name = name(item);
      if (name != null) {
        counts.merge(name, 1, Integer::sum);
      }
    }
    Map<String, Integer> seen = new HashMap<>();
    for (int i = 0; i < items.size(); i++) {
      SqlNode item = items.get(i);
      String name = name(item);
      if (name != null && counts.getOrDefault(name, 0) > 1) {
        String marked = ColumnNames.marked(name, seen.merge(name, 1, Integer::sum));
        items.set(i, renamed(item, marked));
      }
    }
  }

  private static SqlNode renamed(SqlNode item, String name) {
    return SqlStdOperatorTable.AS.createCall(
        item.getParserPosition(), value(item), new SqlIdentifier(name, item.getParserPosition()));
  }

  private static SqlNode value(SqlNode item) {
    return item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(0) : item;
  }

  static @Nullable String name(SqlNode item) {
    if (item.getKind() == SqlKind.AS) {
      return ColumnNames.shown(((SqlIdentifier) ((SqlCall) item).operand(1)).getSimple());
    }
    return item instanceof SqlIdentifier column && !column.isStar() ? column.names.getLast() : null;
  }
}
