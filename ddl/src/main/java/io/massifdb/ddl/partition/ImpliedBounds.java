package io.massifdb.ddl.partition;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.CanonicalText;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.planner.access.KeyFacts;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Proves from a partition's constraints that its rows lie within its bounds, which saves scanning
/// them. The proof treats the constraints as a query's conditions, and checks that they prune all
/// other partitions.
final class ImpliedBounds {
  private ImpliedBounds() {}

  /// Returns whether the constraints imply the bounds of all ancestors.
  ///
  /// @param context a context in which the table is already attached
  static boolean hold(long tableId, DdlContext context) {
    TableDescriptor table = context.catalog().table(tableId).orElseThrow();
    long child = tableId;
    for (TableDescriptor ancestor : PartitionTree.ancestors(context.catalog(), table)) {
      if (!holds(table, ancestor, child, context)) {
        return false;
      }
      child = ancestor.id();
    }
    return true;
  }

  /// Returns whether the constraints imply that the ancestor routes all rows of the table to
  /// `child`.
  static boolean holds(
      TableDescriptor table, TableDescriptor ancestor, long child, DdlContext context) {
    Partitioning partitioning = ancestor.partitioning();
    ColumnDescriptor key = ancestor.column(partitioning.keyColumnIds().getFirst());
    if (partitioning.strategy() == Partitioning.Strategy.HASH
        || partitioning.keyColumnIds().size() > 1
        || key.hidden()) {
      return false;
    }
    ColumnDescriptor column = table.column(key.name()).orElseThrow();
    Expression value = new Expression.Column(0, column.type());
    List<Expression> conditions = conditionsOn(column, table, context);
    // NULL passes a check constraint, but pruning assumes that a comparison excludes it.
    if (column.nullable()
        && !conditions.contains(new Expression.Not(new Expression.IsNull(value)))) {
      return false;
    }
    PartitionScheme scheme = withoutGaps(ancestor);
    return KeyFacts.of(conditions, List.of(value)).partitions(scheme, ImpliedBounds::known).stream()
        .allMatch(it -> scheme.partitions().get(it).tableId() == child);
  }

  /// Returns the validated checks that read only this column, bound with it as column 0.
  private static List<Expression> conditionsOn(
      ColumnDescriptor column, TableDescriptor table, DdlContext context) {
    List<Expression> conditions = new ArrayList<>();
    for (CheckConstraint check : table.checks()) {
      String sql = check.expressionSql();
      if (check.validated()
          && StoredText.ownColumns(sql).equals(List.of(column.id()))
          && !sql.contains(StoredText.OWN_ROW)) {
        String overValue = StoredText.replace(sql, it -> StoredText.isOwnColumn(it) ? "VALUE" : it);
        conditions.addAll(
            ExpressionTree.conjuncts(context.values().condition(overValue, column.type())));
      }
    }
    return conditions;
  }

  /// Adds a default partition if there is none, to stand for the keys that no partition covers.
  private static PartitionScheme withoutGaps(TableDescriptor table) {
    PartitionScheme scheme = PartitionScheme.of(table);
    Partitioning.Partition rest = new Partitioning.Partition(0, new PartitionBound.Default());
    return scheme.defaultPartition() != PartitionScheme.NONE
        ? scheme
        : PartitionScheme.of(
            table.withPartitioning(table.partitioning().withPartitions(scheme.with(rest))));
  }

  /// Returns the expression as a constant, unless it contains NULL. A comparison with NULL passes a
  /// check, and so proves nothing.
  private static Expression.@Nullable Constant known(Expression expression) {
    Object value =
        switch (expression) {
          case Expression.Constant constant -> constant.value();
          // A timestamp cast is not constant-folded, but its canonical text means the same in every
          // session.
          case Expression.Cast(Expression.Constant(String text, _), SqlType type, _)
              when (type.kind() == TypeKind.TIMESTAMPTZ || type.kind() == TypeKind.TIMESTAMP)
                  && text.equals(CanonicalText.of(text, type, EvaluationContext.NONE)) ->
              TextParser.parse(text, type, EvaluationContext.NONE);
          default -> null;
        };
    boolean hasNull =
        value == null
            || (value instanceof ArrayValue array
                && array.values().stream().anyMatch(Objects::isNull));
    return hasNull ? null : new Expression.Constant(value, expression.type());
  }
}
