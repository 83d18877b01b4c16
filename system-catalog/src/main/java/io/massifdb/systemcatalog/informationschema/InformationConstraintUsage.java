package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.ConstraintView.Check;
import io.massifdb.systemcatalog.database.ConstraintView.KeyConstraint;
import io.massifdb.systemcatalog.database.ConstraintView.Reference;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.List;

/// `information_schema.constraint_column_usage` and `constraint_table_usage`: the columns or the
/// table that a constraint is about. For a foreign key these are the referenced ones.
public final class InformationConstraintUsage extends CatalogTable {
  private final boolean byColumn;

  public InformationConstraintUsage(String name, boolean byColumn) {
    super(
        SystemSchemas.INFORMATION_SCHEMA,
        name,
        byColumn ? 1.5 : 1.2,
        SystemKey.name("constraint_name"),
        SystemKey.schema("constraint_schema"));
    this.byColumn = byColumn;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (TableDescriptor table : rows.wantedTables(database)) {
      for (ConstraintView constraint : ConstraintView.standardOf(table, database.catalog())) {
        switch (constraint) {
          case Reference reference ->
              database
                  .table(reference.foreignKey().referencedTableId())
                  .ifPresent(target ->
                      add(
                          rows,
                          database,
                          constraint,
                          target,
                          reference.foreignKey().referencedColumnIds()));
          case Check _, ConstraintView.NotNull _ when !byColumn -> {}
          case KeyConstraint _, Check _, ConstraintView.NotNull _ ->
              add(rows, database, constraint, table, constraint.columnIds());
        }
      }
    }
  }

  private void add(
      RowSet rows,
      DatabaseView database,
      ConstraintView constraint,
      TableDescriptor target,
      List<Integer> columnIds) {
    for (int i = 0; i < (byColumn ? columnIds.size() : 1); i++) {
      RowSet.Row row =
          rows.add(Audience.owners(target))
              .set("table_catalog", database.name())
              .set("table_schema", database.schemaName(target.schemaId()))
              .set("table_name", target.name())
              .set("constraint_catalog", database.name())
              .set("constraint_schema", database.schemaName(constraint.table().schemaId()))
              .set("constraint_name", constraint.name());
      if (byColumn) {
        row.set("column_name", target.column(columnIds.get(i)).name());
      }
    }
  }
}
