package io.massifdb.sqlfrontend.validate;

import com.google.common.collect.ImmutableSet;
import io.massifdb.sqlfrontend.parser.ColumnNames;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelFieldCollation.Direction;
import org.apache.calcite.rel.RelFieldCollation.NullDirection;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// One SELECT of [DirectBinder], from WHERE to LIMIT.
final class DirectSelect {
  private final DirectBinder binder;
  private final SqlSelect select;
  private final NamedRows from;
  private final DirectExpressions ofRows;
  private final DirectGroups groups;
  private final DirectExpressions ofGroups;

  /// The columns of the result, then what is computed for ORDER BY alone.
  private final List<RexNode> values = new ArrayList<>();

  private final List<NamedRows.Name> names = new ArrayList<>();
  private final List<NamedRows.Name> origins = new ArrayList<>();

  DirectSelect(DirectBinder binder, SqlSelect select, NamedRows from) {
    NotPlain.unless(
        select.getWindowList().isEmpty()
            && !select.hasOrderBy()
            && select.getFetch() == null
            && select.getOffset() == null);
    this.binder = binder;
    this.select = select;
    this.from = from;
    this.ofRows =
        new DirectExpressions(binder, from.names(), from.node().getRowType().getFieldList());
    this.groups = new DirectGroups(binder, ofRows, select.getGroup());
    this.ofGroups = ofRows.above(groups);
  }

  NamedRows rows(@Nullable SqlOrderBy order, boolean top) {
    select.getSelectList().forEach(item -> add(item, top));
    List<RelFieldCollation> keys = order == null ? List.of() : sortKeys(order.orderList);
    List<String> columns = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      columns.add(i < names.size() ? names.get(i).column() : "key" + i);
    }
    RelNode node = binder.project(source(), values, columns);
    if (select.isDistinct()) {
      node =
          LogicalAggregate.create(
              node, List.of(), ImmutableBitSet.range(values.size()), null, List.of());
    }
    if (order != null) {
      node =
          LogicalSort.create(node, RelCollations.of(keys), count(order.offset), count(order.fetch));
    }
    if (values.size() > names.size()) {
      List<RexNode> all =
          List.copyOf(binder.cluster().getRexBuilder().identityProjects(node.getRowType()));
      node = binder.project(node, all.subList(0, names.size()), columns.subList(0, names.size()));
    }
    return new NamedRows(node, names, origins);
  }

  /// The rows or groups that the values are computed of.
  private RelNode source() {
    SqlNode where = select.getWhere();
    RelNode rows = where == null ? from.node() : filtered(from.node(), ofRows.where(where));
    SqlNode having = select.getHaving();
    if (having == null) {
      return groups.exist() ? groups.of(rows) : rows;
    }
    RexNode condition = ofGroups.condition(having);
    NotPlain.unless(groups.exist());
    return filtered(groups.of(rows), condition);
  }

  private RelNode filtered(RelNode input, RexNode condition) {
    return new LogicalFilter(
        binder.cluster(), binder.traits(), input, condition, ImmutableSet.of());
  }

  private void add(SqlNode item, boolean top) {
    if (item instanceof SqlIdentifier star && star.isStar()) {
      addAll(star);
      return;
    }
    SqlNode value = SqlUtil.stripAs(item);
    String alias = SqlValidatorUtil.alias(item);
    NotPlain.unless(
        (top || !CallTyping.isUntyped(value)) && !ColumnNames.PLACEHOLDER.equals(alias));
    values.add(ofGroups.value(value));
    names.add(
        new NamedRows.Name(
            "", alias == null ? "column" + values.size() : ColumnNames.shown(alias), null));
    origins.add(
        value instanceof SqlIdentifier column
            ? from.names().get(NamedRows.find(from.names(), column))
            : names.getLast());
  }

  private void addAll(SqlIdentifier star) {
    int before = values.size();
    for (int i = 0; i < from.names().size(); i++) {
      NamedRows.Name name = from.names().get(i);
      if (name.answers(star)) {
        values.add(ofGroups.column(i, star));
        names.add(name);
        origins.add(name);
      }
    }
    NotPlain.unless(values.size() > before);
  }

  private List<RelFieldCollation> sortKeys(SqlNodeList items) {
    Map<Integer, RelFieldCollation> keys = new LinkedHashMap<>();
    for (SqlNode item : items) {
      boolean nulls = item.getKind() == SqlKind.NULLS_FIRST || item.getKind() == SqlKind.NULLS_LAST;
      SqlNode directed = nulls ? ((SqlCall) item).operand(0) : item;
      boolean descending = directed.getKind() == SqlKind.DESCENDING;
      boolean nullsFirst = nulls ? item.getKind() == SqlKind.NULLS_FIRST : descending;
      int place = place(descending ? ((SqlCall) directed).operand(0) : directed);
      keys.putIfAbsent(
          place,
          new RelFieldCollation(
              place,
              descending ? Direction.DESCENDING : Direction.ASCENDING,
              nullsFirst ? NullDirection.FIRST : NullDirection.LAST));
    }
    return List.copyOf(keys.values());
  }

  /// A number or a bare name means a column of the result, all else is computed of FROM.
  private int place(SqlNode key) {
    if (key instanceof SqlLiteral literal) {
      long ordinal = natural(literal);
      NotPlain.unless(ordinal >= 1 && ordinal <= names.size());
      return (int) ordinal - 1;
    }
    int named =
        key instanceof SqlIdentifier name && name.isSimple() ? NamedRows.find(names, name) : -1;
    int place = named >= 0 ? named : DirectGroups.place(values, ofGroups.value(key));
    NotPlain.unless(place < names.size() || !select.isDistinct());
    return place;
  }

  private @Nullable RexNode count(@Nullable SqlNode count) {
    if (count == null) {
      return null;
    }
    NotPlain.unless(
        count instanceof SqlDynamicParam
            || (count instanceof SqlLiteral literal && natural(literal) >= 0));
    return ofRows.value(count);
  }

  /// Negative for what is no natural number.
  private static long natural(SqlLiteral literal) {
    return literal.getValue() instanceof BigDecimal number && number.scale() == 0
        ? number.longValue()
        : -1;
  }
}
