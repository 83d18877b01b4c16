package io.massifdb.ddl.column;

import static io.massifdb.ddl.DdlContext.column;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Manages the hidden columns that stand for the expressions and predicates of indexes, and for
/// expressions in partition keys. Those of indexes are virtual. Before format 7 they were stored in
/// the rows, and they stay stored until DDL rebuilds an index on them.
public final class ExpressionColumns {
  /// Begins the name of a former hidden column, which must not count among the dropped ones.
  private static final String UNUSED = "........unused.";

  private ExpressionColumns() {}

  /// @param fresh whether the column is new and stored, so that existing rows must be backfilled
  public record Added(TableDescriptor table, ColumnDescriptor column, boolean fresh) {
    public SchemaChange fill(SchemaChange change) {
      return fresh
          ? change.with(new SchemaChange.NewDefault(table.id(), column.name(), ""))
          : change;
    }
  }

  public static Added addForIndex(TableDescriptor table, String sql, DdlContext context) {
    return add(table, sql, true, context);
  }

  public static Added addForPartitionKey(TableDescriptor table, String sql, DdlContext context) {
    return add(table, sql, false, context);
  }

  private static Added add(TableDescriptor table, String sql, boolean virtual, DdlContext context) {
    String stored =
        context.deparser().stored(new Definition(table, Definition.Kind.INDEXED, 0, sql));
    Predicate<ColumnDescriptor> same = it -> it.isExpression() && stored.equals(it.defaultSql());
    TableDescriptor present = virtual ? madeVirtual(table, same) : table;
    for (ColumnDescriptor column : present.columns()) {
      if (same.test(column) && (virtual || !column.isVirtual())) {
        return new Added(present, column, false);
      }
    }
    SqlType type = context.typeOf(sql, table);
    if (!virtual && type.user() instanceof RowType row && !row.isNamed()) {
      throw new SqlException(
              SqlState.INVALID_TABLE_DEFINITION,
              "a partition key cannot have the pseudo-type record")
          .withHint("List the fields as keys.");
    }
    ColumnDescriptor column = next(table, type.withoutTableNames(), virtual);
    GeneratedColumnRules.check(column.withDefault(sql), table.columns());
    return new Added(with(table, column.withDefault(stored)), column.withDefault(stored), !virtual);
  }

  private static ColumnDescriptor next(TableDescriptor table, SqlType type, boolean virtual) {
    int id = virtual ? table.nextVirtualColumnId() : table.nextColumnId();
    return ColumnDescriptor.of(id, "........expression." + id + "........", type, true)
        .withFilling(
            virtual ? ColumnDescriptor.Filling.VIRTUAL : ColumnDescriptor.Filling.GENERATED)
        .withHidden(true);
  }

  private static TableDescriptor with(TableDescriptor table, ColumnDescriptor added) {
    List<ColumnDescriptor> columns = new ArrayList<>(table.columns());
    columns.add(added);
    return table.withColumns(columns);
  }

  /// Replaces stored expressions of indexes by virtual ones. Rows and entries stay valid.
  public static TableDescriptor madeVirtual(
      TableDescriptor table, Predicate<ColumnDescriptor> which) {
    TableDescriptor result = table;
    for (ColumnDescriptor old : table.publicColumns()) {
      if (isOfIndex(old, table) && which.test(old)) {
        ColumnDescriptor virtual = next(result, old.type(), true).withDefault(old.defaultSql());
        result =
            with(result, virtual)
                .withIndexes(
                    Each.map(result.indexes(), it -> it.withColumnReplaced(old.id(), virtual.id())))
                .withColumn(old.id(), ExpressionColumns::dropped);
      }
    }
    return result;
  }

  private static boolean isOfIndex(ColumnDescriptor column, TableDescriptor table) {
    return column.isExpression() && !table.partitioning().keyColumnIds().contains(column.id());
  }

  /// A virtual column leaves no trace, since it has no place in the rows.
  public static TableDescriptor without(TableDescriptor table, ColumnDescriptor column) {
    return column.isVirtual()
        ? table.withColumns(Each.filter(table.columns(), it -> it.id() != column.id()))
        : table.withColumn(column.id(), ExpressionColumns::dropped);
  }

  /// Removes the expression columns that no index uses, since their evaluation could fail a write.
  public static TableDescriptor withoutUnused(TableDescriptor table) {
    TableDescriptor result = table;
    for (ColumnDescriptor column : table.columns()) {
      if (isOfIndex(column, table)
          && table.allIndexes().stream().noneMatch(index -> index.uses(column.id()))) {
        result = without(result, column);
      }
    }
    return result;
  }

  /// Rows store their columns by position, so a dropped column keeps its place under an internal
  /// name.
  public static ColumnDescriptor dropped(ColumnDescriptor column) {
    return column
        .withName((column.hidden() ? UNUSED : ColumnDescriptor.DROPPED) + column.id() + "........")
        .withNullable(true)
        .withDefault(null)
        .withFilling(column.isStored() ? ColumnDescriptor.Filling.DEFAULT : column.filling())
        .withOwnedSequence(0)
        .withHidden(true)
        .withState(SchemaState.DELETE_ONLY);
  }
}
