package io.massifdb.sqlfrontend.validate;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/// Finds and replaces the names of columns in an expression that none of its own sub-queries
/// provides, before anything is validated. Sub-queries are changed in place.
class FreeNames extends SqlShuttle {
  private final FromColumns names;
  private final Function<SqlIdentifier, SqlNode> replacement;

  /// The sub-queries around the present place.
  private final Deque<SqlSelect> inner = new ArrayDeque<>();

  FreeNames(FromColumns names, Function<SqlIdentifier, SqlNode> replacement) {
    this.names = names;
    this.replacement = replacement;
  }

  static List<SqlIdentifier> of(SqlNode expression, FromColumns names) {
    List<SqlIdentifier> found = new ArrayList<>();
    expression.accept(
        new FreeNames(
            names,
            name -> {
              found.add(name);
              return name;
            }));
    return found;
  }

  final SqlNode in(SqlNode node) {
    return Objects.requireNonNull(node.accept(this));
  }

  final boolean isInSubQuery() {
    return !inner.isEmpty();
  }

  final boolean isBound(SqlIdentifier name) {
    return inner.stream().anyMatch(select -> names.mayHave(name, select.getFrom()));
  }

  @Override
  public final @Nullable SqlNode visit(SqlIdentifier name) {
    return (name.isStar() && name.names.size() == 1) || isBound(name)
        ? name
        : replacement.apply(name);
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    switch (call) {
      case SqlSelect select -> select(select, SqlNodeList.EMPTY);
      case SqlOrderBy order when order.query instanceof SqlSelect select ->
          select(select, order.orderList);
      case SqlOrderBy order -> {
        return new SqlOrderBy(
            order.getParserPosition(), in(order.query), order.orderList, order.offset, order.fetch);
      }
      case SqlWith with ->
          with.body = names.within(with, item -> item.query = in(item.query), () -> in(with.body));
      case SqlWindow window -> {
        window.setPartitionList((SqlNodeList) in(window.getPartitionList()));
        window.setOrderList((SqlNodeList) in(window.getOrderList()));
      }
      case SqlCall _ when hasName(call) -> call.setOperand(0, in(call.operand(0)));
      default -> {
        return call.getKind() == SqlKind.EXPLICIT_TABLE ? call : super.visit(call);
      }
    }
    return call;
  }

  /// Behind the first operand stands the name of something that is no column.
  private static boolean hasName(SqlCall call) {
    return call.isA(Set.of(SqlKind.AS, SqlKind.DOT, SqlKind.OVER))
        && call.operand(1) instanceof SqlIdentifier;
  }

  private void select(SqlSelect select, SqlNodeList order) {
    inner.push(select);
    if (select.getFrom() != null) {
      from(select.getFrom());
    }
    if (select.getWhere() != null) {
      select.setWhere(in(select.getWhere()));
    }
    if (select.getGroup() != null) {
      keys(select.getGroup(), select);
    }
    results(select, order);
    inner.pop();
  }

  /// What comes after grouping. A column keeps its name.
  final void results(SqlSelect select, SqlNodeList order) {
    keys(order, select);
    if (select.getQualify() instanceof SqlCall distinctOn) {
      List<SqlNode> keys = new ArrayList<>(distinctOn.getOperandList());
      keys(keys, select);
      select.setQualify(distinctOn.getOperator().createCall(distinctOn.getParserPosition(), keys));
    }
    select
        .getSelectList()
        .replaceAll(item -> {
          SqlNode changed = in(item);
          return item instanceof SqlIdentifier name && !changed.equals(item)
              ? QueryTrees.named(changed, name.names.getLast())
              : changed;
        });
    if (select.getHaving() != null) {
      select.setHaving(in(select.getHaving()));
    }

    select.getWindowList().forEach(this::in);
  }

  /// The name of a result is no column of FROM.
  private void keys(List<SqlNode> keys, SqlSelect select) {
    for (int i = 0; i < keys.size(); i++) {
      if (!(NumberedRows.bare(keys.get(i)) instanceof SqlIdentifier name
          && name.isSimple()
          && select.getSelectList().stream()
              .anyMatch(it -> name.getSimple().equals(EqualNames.name(it))))) {
        keys.set(i, in(keys.get(i)));
      }
    }
  }

  private void from(SqlNode item) {
    if (item instanceof SqlJoin join) {
      from(join.getLeft());
      from(join.getRight());
      if (join.getConditionType() == JoinConditionType.ON) {
        join.setOperand(
            QueryRewrites.JOIN_CONDITION, in(Objects.requireNonNull(join.getCondition())));
      }
    } else if (item instanceof SqlCall call && !(call.operand(0) instanceof SqlIdentifier)) {
      call.setOperand(0, in(call.operand(0)));
    }
  }
}
