package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.TreeCopy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// JOIN … USING and NATURAL JOIN as joins with ON. Calcite knows the columns that they merge in a
/// select list only: elsewhere their names are ambiguous to it.
///
/// A merged column is that of the left side, of the right one for RIGHT, and the first of both that
/// is not NULL for FULL. `*` shows merged columns first.
final class UsingJoins extends SelectRewrite {
  /// A column as `*` shows it.
  private record Shown(String name, @Nullable SqlType type, SqlNode value, boolean merged) {}

  /// A part of FROM.
  private record Part(SqlNode tree, List<Shown> columns) {}

  private UsingJoins(ValidationContext context) {
    super(new FromColumns(context, true));
  }

  static void rewrite(SqlNode query, ValidationContext context) {
    if (SqlUtil.containsCall(query, call -> call instanceof SqlJoin join && merges(join))) {
      query.accept(new UsingJoins(context));
    }
  }

  private static boolean merges(SqlJoin join) {
    return join.isNatural() || join.getConditionType() == JoinConditionType.USING;
  }

  @Override
  void rewrite(SqlSelect select, SqlNodeList order) {
    SqlNode from = select.getFrom();
    if (from == null || !mergesAny(from)) {
      return;
    }
    Part whole = part(from);
    if (whole == null) {
      return;
    }
    select.setFrom(whole.tree());
    select.setSelectList(items(select.getSelectList(), whole.columns()));
    FreeNames replacement = replacement(whole.columns());
    replacement.results(select, order);
    if (select.getWhere() != null) {
      select.setWhere(replacement.in(select.getWhere()));
    }
    if (select.getGroup() != null) {
      select.setGroupBy((SqlNodeList) replacement.in(select.getGroup()));
    }
  }

  static boolean mergesAny(SqlNode from) {
    return from instanceof SqlJoin join
        && (merges(join) || mergesAny(join.getLeft()) || mergesAny(join.getRight()));
  }

  // ---- FROM

  private @Nullable Part part(SqlNode from) {
    if (from instanceof SqlJoin join) {
      Part left = part(join.getLeft());
      if (left != null && SqlUtil.stripAs(join.getRight()).getKind() == SqlKind.LATERAL) {
        replacement(left.columns()).in(join.getRight());
      }
      Part right = part(join.getRight());
      return left == null || right == null ? null : joined(join, left, right);
    }
    String alias = FromColumns.alias(from);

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
      condition = replacement(all).in(condition);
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

  /// Of the names of merged columns by what they stand for, as long as no other column has them.
  private FreeNames replacement(List<Shown> columns) {
    Map<String, SqlNode> merged = new LinkedHashMap<>();
    for (Shown column : columns) {
      long count = columns.stream().filter(it -> it.name().equals(column.name())).count();
      if (column.merged() && count == 1) {
        merged.put(column.name(), column.value());
      }
    }
    return new FreeNames(
        names,
        name -> {
          SqlNode value = name.isSimple() ? merged.get(name.getSimple()) : null;
          return value == null ? name : TreeCopy.of(value);
        });
  }

  private static SqlNodeList items(SqlNodeList list, List<Shown> all) {
    List<SqlNode> items = new ArrayList<>();
    for (SqlNode item : list) {
      if (item instanceof SqlIdentifier name && name.isStar() && name.names.size() == 1) {
        for (Shown column : all) {
          SqlNode value = TreeCopy.of(column.value()).clone(name.getParserPosition());
          items.add(
              value instanceof SqlIdentifier ? value : QueryTrees.named(value, column.name()));
        }
      } else {
        items.add(item);
      }
    }
    return new SqlNodeList(items, list.getParserPosition());
  }
}
