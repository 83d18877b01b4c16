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

/// `information_schema.constraint_column_usage`: what a constraint is about; for a reference that
/// is the referenced table.
public final class InformationConstraintColumnUsage extends CatalogTable {
  public InformationConstraintColumnUsage() {
    super(
        SystemSchemas.INFORMATION_SCHEMA,
        "constraint_column_usage",
        1.5,
        SystemKey.name("constraint_name"),
        SystemKey.schema("constraint_schema"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (TableDescriptor table : rows.wantedTables(database)) {
      for (ConstraintView constraint : ConstraintView.standardOf(table)) {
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
          case KeyConstraint _, Check _ ->
              add(rows, database, constraint, table, constraint.columnIds());
        }
      }
    }
  }

  private static void add(
      RowSet rows,
      DatabaseView database,
      ConstraintView constraint,
      TableDescriptor target,
      List<Integer> columnIds) {
    for (int id : columnIds) {
      rows.add()
          .set("table_catalog", database.name())
          .set("table_schema", database.schemaName(target.schemaId()))
          .set("table_name", target.name())
          .set("column_name", target.column(id).name())
          .set("constraint_catalog", database.name())
          .set("constraint_schema", database.schemaName(constraint.table().schemaId()))
          .set("constraint_name", constraint.name());
    }
  }
}
