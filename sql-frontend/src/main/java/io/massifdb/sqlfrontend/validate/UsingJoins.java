package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.SqlType;
import io.massifdb.sqlfrontend.parser.TreeCopy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/// JOIN … USING and NATURAL JOIN as joins with ON. Calcite knows the columns that they merge in a
/// select list only: elsewhere their names are ambiguous to it.
///
/// A merged column is that of the left side, of the right one for RIGHT, and the first of both that
/// is not NULL for FULL. `*` shows merged columns first.
final class UsingJoins extends SqlBasicVisitor<@Nullable Void> {
  /// A column as `*` shows it.
  private record Shown(String name, @Nullable SqlType type, SqlNode value, boolean merged) {}

  /// A part of FROM.
  private record Part(SqlNode tree, List<Shown> columns) {}

  private final FromColumns names;

  private UsingJoins(ValidationContext context) {
    this.names = new FromColumns(context);
  }

  static void rewrite(SqlNode query, ValidationContext context) {
    if (SqlUtil.containsCall(query, call -> call instanceof SqlJoin join && merges(join))) {
      query.accept(new UsingJoins(context));
    }
  }

  private static boolean merges(SqlJoin join) {
    return join.isNatural() || join.getConditionType() == JoinConditionType.USING;
  }

  /// From the inside to the outside, so that the columns of sub-queries are known.
  @Override
  public @Nullable Void visit(SqlCall call) {
    if (call instanceof SqlWith with) {
      for (SqlNode node : with.withList) {
        SqlWithItem item = (SqlWithItem) node;
        if (item.recursive.booleanValue()) {
          names.add(item);
        }
        item.query.accept(this);
        names.add(item);
      }
      return with.body.accept(this);
    }
    if (call instanceof SqlOrderBy order && order.query instanceof SqlSelect select) {
      order.orderList.accept(this);
      super.visit(select);
      rewrite(select, order.orderList);
      return null;
    }
    super.visit(call);
    if (call instanceof SqlSelect select) {
      rewrite(select, SqlNodeList.EMPTY);
    } else if (call.getKind() == SqlKind.AS && call.operand(0) instanceof SqlJoin join) {
      SqlSelect all =
          QueryTrees.select(List.of(SqlIdentifier.star(join.getParserPosition())), join, null);
      call.setOperand(0, all);
      rewrite(all, SqlNodeList.EMPTY);
    }
    return null;
  }

  private void rewrite(SqlSelect select, SqlNodeList order) {
    SqlNode from = select.getFrom();
    if (from == null || !mergesAny(from)) {
      return;
    }
    Part whole = part(from);
    if (whole == null) {
      return;
    }
    select.setFrom(whole.tree());
    Replacement replacement = new Replacement(merged(whole.columns()));
    sort(select, order, replacement);
    select.setSelectList(items(select.getSelectList(), whole.columns(), replacement));
    select.setWhere(replacement.in(select.getWhere()));
    select.setHaving(replacement.in(select.getHaving()));
    if (select.getGroup() != null) {
      select.setGroupBy((SqlNodeList) replacement.in(select.getGroup()));
    }
    replacement.in(select.getWindowList());
  }

  private static boolean mergesAny(SqlNode from) {
    return from instanceof SqlJoin join
        && (merges(join) || mergesAny(join.getLeft()) || mergesAny(join.getRight()));
  }

  // ---- FROM

  private @Nullable Part part(SqlNode from) {
    if (from instanceof SqlJoin join) {
      Part left = part(join.getLeft());
      Part right = part(join.getRight());
      return left == null || right == null ? null : joined(join, left, right);
    }
    String alias = FromColumns.alias(from);
    if (from.getKind() == SqlKind.AS) {
      EqualNames.distinguish(((SqlCall) from).operand(0));
    }
    List<FromColumns.Column> columns = alias == null ? null : names.of(from);
    if (alias == null || columns == null) {
      return null;
    }
    List<Shown> shown = new ArrayList<>();
    for (FromColumns.Column column : columns) {
      SqlNode value = new SqlIdentifier(List.of(alias, column.name()), from.getParserPosition());
      shown.add(new Shown(column.name(), column.type(), value, false));
    }
    return new Part(from, shown);
  }

  private Part joined(SqlJoin join, Part left, Part right) {
    SqlParserPos pos = join.getParserPosition();
    List<Shown> rest = new ArrayList<>(left.columns());
    List<Shown> rightRest = new ArrayList<>(right.columns());
    List<Shown> merged = new ArrayList<>();
    SqlNode condition = join.getCondition();
    if (merges(join)) {
      condition = null;
      for (String name : common(join, left, right)) {
        Shown first = column(name, left, "left", pos);
        Shown second = column(name, right, "right", pos);
        rest.remove(first);
        rightRest.remove(second);
        merged.add(merged(join.getJoinType(), first, second, pos));
        SqlNode equal =
            SqlStdOperatorTable.EQUALS.createCall(
                pos, TreeCopy.of(first.value()), TreeCopy.of(second.value()));
        condition =
            condition == null ? equal : SqlStdOperatorTable.AND.createCall(pos, condition, equal);
      }
      condition = condition == null ? SqlLiteral.createBoolean(true, pos) : condition;
    } else if (condition != null) {
      List<Shown> all = new ArrayList<>(rest);
      all.addAll(rightRest);
      condition = new Replacement(merged(all)).in(condition);
    }
    merged.addAll(rest);
    merged.addAll(rightRest);
    JoinConditionType type = merges(join) ? JoinConditionType.ON : join.getConditionType();
    SqlNode tree =
        new SqlJoin(
            pos,
            left.tree(),
            SqlLiteral.createBoolean(false, pos),
            join.getJoinType().symbol(pos),
            right.tree(),
            type.symbol(pos),
            condition);
    return new Part(tree, merged);
  }

  private static List<String> common(SqlJoin join, Part left, Part right) {
    if (join.getConditionType() == JoinConditionType.USING) {
      return ((SqlNodeList) Objects.requireNonNull(join.getCondition()))
          .stream().map(name -> ((SqlIdentifier) name).getSimple()).toList();
    }
    return left.columns().stream()
        .map(Shown::name)
        .filter(name -> right.columns().stream().anyMatch(it -> it.name().equals(name)))
        .distinct()
        .toList();
  }

  private static Shown column(String name, Part side, String which, SqlParserPos pos) {
    List<Shown> found = side.columns().stream().filter(it -> it.name().equals(name)).toList();
    if (found.size() == 1) {
      return found.getFirst();
    }
    throw new SqlException(
            found.isEmpty() ? SqlState.UNDEFINED_COLUMN : SqlState.AMBIGUOUS_COLUMN,
            found.isEmpty()
                ? "column \""
                    + name
                    + "\" specified in USING clause does not exist in "
                    + which
                    + " table"
                : "common column name \""
                    + name
                    + "\" appears more than once in "
                    + which
                    + " table")
        .withPosition(pos.getColumnNum());
  }

  /// The type is the common one of both, which COALESCE has.
  private static Shown merged(JoinType type, Shown left, Shown right, SqlParserPos pos) {
    Shown kept = type == JoinType.RIGHT ? right : left;
    Shown other = type == JoinType.RIGHT ? left : right;
    boolean same = kept.type() != null && kept.type().equals(other.type());
    SqlNode value =
        same && type != JoinType.FULL
            ? kept.value()
            : SqlStdOperatorTable.COALESCE.createCall(
                pos, TreeCopy.of(kept.value()), TreeCopy.of(other.value()));
    return new Shown(kept.name(), same ? kept.type() : null, value, true);
  }

  // ---- names

  /// What the names of merged columns stand for, as long as no other column has them.
  private static Map<String, SqlNode> merged(List<Shown> columns) {
    Map<String, SqlNode> merged = new LinkedHashMap<>();
    for (Shown column : columns) {
      long count = columns.stream().filter(it -> it.name().equals(column.name())).count();
      if (column.merged() && count == 1) {
        merged.put(column.name(), column.value());
      }
    }
    return merged;
  }

  private static SqlNodeList items(SqlNodeList list, List<Shown> all, Replacement replacement) {
    List<SqlNode> items = new ArrayList<>();
    for (SqlNode item : list) {
      if (item instanceof SqlIdentifier name && name.isStar() && name.names.size() == 1) {
        for (Shown column : all) {
          SqlNode value = TreeCopy.of(column.value()).clone(name.getParserPosition());
          items.add(
              value instanceof SqlIdentifier ? value : QueryTrees.named(value, column.name()));
        }
      } else if (item instanceof SqlIdentifier name && !name.isStar()) {
        SqlNode value = replacement.in(name);
        items.add(
            value instanceof SqlIdentifier
                ? value
                : QueryTrees.named(Objects.requireNonNull(value), name.getSimple()));
      } else {
        items.add(Objects.requireNonNull(replacement.in(item)));
      }
    }
    return new SqlNodeList(items, list.getParserPosition());
  }

  /// The name alone is that of a column of the result, if there is one.
  private static void sort(SqlSelect select, SqlNodeList order, Replacement replacement) {
    boolean all =
        select.getSelectList().stream()
            .anyMatch(it -> it instanceof SqlIdentifier id && id.isStar());
    for (int i = 0; i < order.size(); i++) {
      SqlNode key = order.get(i);
      boolean result =
          key instanceof SqlIdentifier name && name.isSimple() && (all || isResult(select, name));
      if (!result) {
        order.set(i, replacement.in(key));
      }
    }
  }

  private static boolean isResult(SqlSelect select, SqlIdentifier name) {
    return select.getSelectList().stream()
        .anyMatch(item -> {
          SqlNode shown = item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(1) : item;
          return shown instanceof SqlIdentifier id && id.names.getLast().equals(name.getSimple());
        });
  }

  /// Puts columns of tables in the place of merged ones, outside of sub-queries that have such a
  /// column of their own.
  private final class Replacement extends SqlShuttle {
    private final Map<String, SqlNode> values;

    Replacement(Map<String, SqlNode> values) {
      this.values = values;
    }

    @Nullable SqlNode in(@Nullable SqlNode node) {
      return node == null || values.isEmpty() ? node : node.accept(this);
    }

    @Override
    public @Nullable SqlNode visit(SqlIdentifier name) {
      SqlNode value = name.isSimple() ? values.get(name.getSimple()) : null;
      return value == null ? name : TreeCopy.of(value);
    }

    @Override
    public @Nullable SqlNode visit(SqlCall call) {
      if (call.getKind() == SqlKind.AS) {
        // Behind the operand stand names: of the relation or column, and of its columns.
        List<@Nullable SqlNode> operands = new ArrayList<>(call.getOperandList());
        operands.set(0, in(call.operand(0)));
        return call.getOperator().createCall(call.getParserPosition(), operands);
      }
      return call instanceof SqlSelect select ? inside(select) : super.visit(call);
    }

    /// A sub-query that has no such column itself reads the outer one.
    private @Nullable SqlNode inside(SqlSelect select) {
      Map<String, SqlNode> outer = new LinkedHashMap<>(values);
      if (select.getFrom() != null) {
        List<FromColumns.Column> own = names.ofAll(select.getFrom());
        if (own == null) {
          return select;
        }
        own.forEach(column -> outer.remove(column.name()));
      }
      return outer.isEmpty() ? select : new Replacement(outer).whole(select);
    }

    private @Nullable SqlNode whole(SqlSelect select) {
      return super.visit(select);
    }
  }
}
