package io.massifdb.planner.index;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Cast;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.SessionReads;
import io.massifdb.planner.rex.TableDefinitions;
import io.massifdb.sqlfrontend.bind.Binder;
import io.massifdb.systemcatalog.dependency.IndexZoneRules;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Matches conditions to expression indexes. Each indexed expression has a hidden column; a
/// condition that contains the expression can read that column instead, and so use the index.
public final class IndexExpressions {
  private IndexExpressions() {}

  public static boolean isNeeded(TableDescriptor table, List<Expression> conditions) {
    return conditions.isEmpty()
        ? Each.any(
            table.publicIndexes(),
            index -> HashSharding.isSharded(table, index) || index.method() != null)
        : Each.any(table.columns(), ColumnDescriptor::isExpression);
  }

  /// Returns the expressions over the table row, by the ordinal of their column. Only public
  /// indexes count, because the columns of others may not be backfilled yet.
  public static Map<Integer, Expression> of(TableDescriptor table, TableDefinitions definitions) {
    List<ColumnDescriptor> columns =
        Each.filter(
            table.columns(),
            column ->
                column.isExpression()
                    && Each.any(table.publicIndexes(), index -> uses(index, column.id())));
    if (columns.isEmpty()) {
      return Map.of();
    }
    TableLayout layout = definitions.layout(table);
    List<Integer> ordinals = Each.map(table.publicColumns(), column -> layout.ordinal(column.id()));
    Binder binder = definitions.binder(table.databaseId());
    Map<Integer, Expression> expressions = new LinkedHashMap<>();
    for (ColumnDescriptor column : columns) {
      Expression value =
          definitions.translate(binder.generatedValue(table, column), ordinals::get).getFirst();
      // The entries of such an index hold what the time zone of each writer made of the value.
      if (!SessionReads.ofConstantsOrParts(value)
          && !hasOtherZoneRules(table, column, definitions)) {
        expressions.put(layout.ordinal(column.id()), bare(value));
      }
    }
    return Collections.unmodifiableMap(expressions);
  }

  private static boolean hasOtherZoneRules(
      TableDescriptor table, ColumnDescriptor column, TableDefinitions definitions) {
    return Each.any(
        table.publicIndexes(),
        it -> uses(it, column.id()) && IndexZoneRules.differ(table, it, definitions.catalog()));
  }

  /// Whether a row is sure to give the same value again, provided that no routine was inlined. What
  /// a range can compute depends on neither session nor catalog, except that the labels of an enum
  /// can be renamed.
  public static boolean isRepeatable(Expression value) {
    return ExpressionTree.isPushable(value)
        && !ExpressionTree.any(value, IndexExpressions::mayChange);
  }

  private static boolean mayChange(Expression node) {
    return (node instanceof Expression.Call call
            && (call.function().isStable() || call.function().isGatewayOnly()))
        || (node.type().kind() != TypeKind.BOOLEAN
            && Each.any(node.children(), it -> it.type().kind() == TypeKind.ENUM));
  }

  private static boolean uses(IndexDescriptor index, int columnId) {
    return index.columnIds().contains(columnId) || index.conditionColumnId() == columnId;
  }

  /// Strips the implicit cast to the column's type, which the expression already has.
  private static Expression bare(Expression value) {
    return value instanceof Cast(Expression operand, var type, boolean explicit)
            && !explicit
            && operand.type().sameKind(type)
        ? operand
        : value;
  }

  /// Replaces expressions that are index keys by their columns. An expression that is only a
  /// partial index's predicate is kept, since other indexes may use its parts.
  public static Expression replace(
      Expression condition, TableLayout layout, Map<Integer, Expression> expressions) {
    if (expressions.isEmpty()) {
      return condition;
    }
    return ExpressionTree.transform(
        condition,
        part -> {
          for (Map.Entry<Integer, Expression> known : expressions.entrySet()) {
            if (!isKey(layout, known.getKey())) {
              continue;
            }
            TableColumn column = layout.columns().get(known.getKey());
            if (part.equals(known.getValue())
                && !(part instanceof Column)
                && ExpressionTree.hasColumns(part)) {
              return new Column(known.getKey(), column.type());
            }
          }
          return part;
        });
  }

  /// Undoes [#replace] for the columns that a read of this index cannot deliver.
  public static Expression restore(Expression value, TableRead read, IndexLayout index) {
    if (read.generated().isEmpty()) {
      return value;
    }
    return ExpressionTree.transform(
        value,
        part ->
            part instanceof Column column && !delivers(read.table(), index, column.index())
                ? read.generated().getOrDefault(column.index(), part)
                : part);
  }

  /// Where rows store an expression, those outside the predicates of its indexes lack the value.
  private static boolean delivers(TableLayout layout, IndexLayout index, int ordinal) {
    return covers(layout, index, ordinal)
        && (!index.primary()
            || Each.any(layout.secondaries(), it -> it.condition() < 0 && it.hasKeyFrom(ordinal)));
  }

  private static boolean isKey(TableLayout layout, int ordinal) {
    return Each.any(
        layout.secondaries(), index -> index.state().isPublic() && index.hasKeyFrom(ordinal));
  }

  public static boolean covers(TableLayout table, IndexLayout index, int ordinal) {
    return index.covers(table.columns().get(ordinal).id());
  }

  public static boolean covers(TableLayout table, IndexLayout index, Expression conjunct) {
    return !ExpressionTree.any(
        conjunct,
        node -> node instanceof Expression.Column column && !covers(table, index, column.index()));
  }
}
