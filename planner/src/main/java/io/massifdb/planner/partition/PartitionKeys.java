package io.massifdb.planner.partition;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.StampColumn;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.partition.SpanningTable;
import io.massifdb.expression.ShownValues;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Routing;
import io.massifdb.planner.rex.TableDefinitions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Partition keys as expressions over the row of a table higher up.
public final class PartitionKeys {
  private PartitionKeys() {}

  /// @param columns returns the expression of a visible column, by name
  public static List<Expression> of(
      TableDescriptor table, Function<String, Expression> columns, TableDefinitions definitions) {
    return Each.map(
        table.partitioning().keyColumnIds(),
        id -> value(table, table.column(id), columns, definitions));
  }

  /// Returns the value of a visible column, or the expression of a hidden generated one.
  public static Expression value(
      TableDescriptor table,
      ColumnDescriptor column,
      Function<String, Expression> columns,
      TableDefinitions definitions) {
    if (!column.hidden()) {
      return columns.apply(column.name());
    }
    Expression own =
        definitions
            .translate(
                definitions.binder(table.databaseId()).generatedValue(table, column),
                place -> place)
            .getFirst();
    Expression bare =
        own instanceof Expression.Cast cast
                && !cast.explicit()
                && cast.operand().type().sameKind(cast.type())
            ? cast.operand()
            : own;
    return ExpressionTree.transform(
        bare,
        node ->
            node instanceof Expression.Column read
                ? columns.apply(table.publicColumns().get(read.index()).name())
                : node);
  }

  /// @param leaves gets the leaves, in the order of their numbers
  public static Routing routing(
      TableDescriptor table,
      Function<String, Expression> columns,
      List<TableDescriptor> leaves,
      TableDefinitions definitions) {
    if (!table.isPartitioned()) {
      leaves.add(table);
      return new Routing.Target(leaves.size() - 1);
    }
    TableLayout layout = definitions.layout(table);
    return new Routing.Level(
        table.id(),
        layout.schemaName(),
        table.name(),
        PartitionScheme.of(table),
        of(table, columns, definitions),
        Each.map(
            table.partitioning().keyColumnIds(),
            id -> layout.columns().get(layout.ordinal(id)).name()),
        new ShownValues(table.id(), table.partitioning().keyColumnIds(), null),
        Each.map(
            PartitionTree.children(definitions.catalog(), table),
            child -> routing(child, columns, leaves, definitions)));
  }

  /// Returns a lookup by name of the columns of a row with these descriptors.
  public static Function<String, Expression> columnsOf(List<ColumnDescriptor> row) {
    Map<String, Expression> byName = new HashMap<>();
    for (int i = 0; i < row.size(); i++) {
      byName.put(row.get(i).name(), new Expression.Column(i, row.get(i).type()));
    }
    return name -> requireNonNull(byName.get(name), name);
  }

  /// Returns the value that a leaf stores in one of its columns. The writer computes index
  /// expressions itself.
  ///
  /// @param columns the columns of `above`, by name
  public static Expression stored(
      TableDescriptor above,
      TableDescriptor leaf,
      ColumnDescriptor column,
      Function<String, Expression> columns) {
    if (leaf.hasImplicitKey() && leaf.primary().columnIds().contains(column.id())) {
      return columns.apply(Partitioning.ROW_ID);
    }
    return column.state().isWritten()
            && !column.hidden()
            && (column.isStored() || above.isPartitioned())
        ? columns.apply(nameAbove(above, column))
        : new Expression.Constant(null, column.type());
  }

  /// Returns the value of a partitioned table's column for a row of a leaf.
  ///
  /// @param columns the leaf's columns, by name
  public static Expression shown(
      ColumnDescriptor column, TableDescriptor leaf, Function<String, Expression> columns) {
    if ((!column.hidden() && column.state().isPublic()) || column.name().equals(StampColumn.NAME)) {
      return columns.apply(column.name());
    }
    if (column.name().equals(Partitioning.TABLE_OID)) {
      return new Expression.Constant(leaf.id(), column.type());
    }
    if (column.name().equals(Partitioning.ROW_ID) && leaf.hasImplicitKey()) {
      return columns.apply(leaf.column(leaf.primary().columnIds().getFirst()).name());
    }
    return SpanningTable.columnBelow(column, leaf)
        .map(it -> columns.apply(it.name()))
        .orElseGet(
            () -> new Expression.Constant(column.nullable() ? null : (Object) 0L, column.type()));
  }

  /// The column of a partitioned table that shows a column of a leaf's storage key.
  public static String nameAbove(TableDescriptor table, ColumnDescriptor key) {
    return key.hidden() ? Partitioning.ROW_ID : SpanningTable.nameAbove(table, key);
  }
}
