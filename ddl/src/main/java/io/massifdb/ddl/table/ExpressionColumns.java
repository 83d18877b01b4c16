package io.massifdb.ddl.table;

import io.massifdb.catalog.dependency.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import java.util.ArrayList;
import java.util.List;

/**
 * Hidden generated columns: the value of an expression that an index has as its key, and the truth
 * of a partial index's predicate. Kept in the row, so that whoever changes the row knows the index
 * entry of what was there before.
 */
public final class ExpressionColumns {
  private ExpressionColumns() {}

  /** {@code fresh}: not there before, so that rows must get their value. */
  public record Added(TableDescriptor table, ColumnDescriptor column, boolean fresh) {
    public SchemaChange fill(SchemaChange change) {
      return fresh
          ? change.with(new SchemaChange.NewDefault(table.id(), column.name(), ""))
          : change;
    }
  }

  public static Added add(TableDescriptor table, String sql, DdlContext context) {
    String stored =
        context.deparser().stored(new Definition(table, Definition.Kind.INDEXED, 0, sql));
    for (ColumnDescriptor column : table.columns()) {
      if (column.hidden() && column.isGenerated() && stored.equals(column.defaultSql())) {
        return new Added(table, column, false);
      }
    }
    int id = table.nextColumnId();
    ColumnDescriptor column =
        ColumnDescriptor.of(
                id,
                "........expression." + id + "........",
                context.values().type(sql, table).withoutTableNames(),
                true)
            .withDefault(sql)
            .withFilling(ColumnDescriptor.Filling.GENERATED)
            .withHidden(true);
    List<ColumnDescriptor> columns = new ArrayList<>(table.columns());
    GeneratedColumnRules.check(column, columns);
    columns.add(column.withDefault(stored));
    return new Added(table.withColumns(columns), columns.getLast(), true);
  }

  /** An expression that no index needs any more must not fail a write. */
  public static TableDescriptor withoutUnused(TableDescriptor table) {
    TableDescriptor result = table;
    for (ColumnDescriptor column : table.columns()) {
      if (column.hidden()
          && column.isGenerated()
          && !table.partitioning().keyColumnIds().contains(column.id())
          && table.allIndexes().stream().noneMatch(index -> index.uses(column.id()))) {
        result = result.withColumn(column.id(), ColumnChanges::dropped);
      }
    }
    return result;
  }
}
