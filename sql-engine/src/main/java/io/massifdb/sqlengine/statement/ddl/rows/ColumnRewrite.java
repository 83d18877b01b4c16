package io.massifdb.sqlengine.statement.ddl.rows;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.sqlengine.execution.InternalExecutor;
import io.massifdb.sqlengine.state.authorization.RunAs;
import java.util.ArrayList;
import java.util.List;

/// Computes new columns from those that they replace, in one pass. It plans under a catalog that
/// shows the old columns under their names and the new ones beside them.
record ColumnRewrite(InternalExecutor statements, CatalogSnapshot catalog) {
  /// @param values the new values, all of one table
  void fill(RunAs role, List<SchemaChange.NewValue> values) {
    if (values.isEmpty()) {
      return;
    }
    TableDescriptor both =
        catalog
            .table(values.getFirst().tableId())
            .orElseThrow()
            .withoutVirtualColumns()
            .withChecks(List.of())
            .withTriggers(TableTriggers.NONE)
            .withForeignKeys(List.of());
    for (ColumnDescriptor column : both.columns()) {
      // A column that the same statement adds has no values yet.
      if (!both.primary().columnIds().contains(column.id())) {
        both = both.withColumn(column.id(), it -> it.withNullable(true));
      }
      // Index expressions refer to the new columns, so those that read one are computed afterward.
      both = both.withColumn(column.id(), RowRewrite::keepingValues);
    }
    List<String> assignments = new ArrayList<>();
    for (SchemaChange.NewValue value : values) {
      String name = "?new?" + value.columnId();
      both =
          both.withColumn(
                  value.columnId(),
                  column ->
                      column
                          .withName(name)
                          .withNullable(true)
                          .withFilling(ColumnDescriptor.Filling.DEFAULT))
              .withColumn(value.old().id(), _ -> RowRewrite.keepingValues(value.old()));
      assignments.add(Names.quoted(name) + " = (" + value.value() + ")");
    }
    var _ =
        statements.define(
            role,
            "UPDATE " + Names.ownRows(both, catalog) + " SET " + String.join(", ", assignments),
            catalog.with(both.withoutUnvalidatedNotNulls()));
  }
}
