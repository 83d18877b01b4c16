package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.pgcatalog.PgConstraint;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `information_schema.key_column_usage`: the columns of keys and references, in the standard's
/// form.
public final class InformationKeyColumnUsage extends CatalogTable {
  public InformationKeyColumnUsage() {
    super(
        SystemSchemas.INFORMATION_SCHEMA,
        "key_column_usage",
        1.2,
        SystemKey.name("constraint_name"),
        SystemKey.parentName("table_name"),
        SystemKey.schema("table_schema"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (TableDescriptor table : rows.wantedTables(database)) {
      for (ConstraintView constraint : ConstraintView.standardOf(table, database.catalog())) {
        if (constraint instanceof ConstraintView.KeyConstraint
            || constraint instanceof ConstraintView.Reference) {
          add(rows, database, constraint);
        }
      }
    }
  }

  private static void add(RowSet rows, DatabaseView database, ConstraintView constraint) {
    TableDescriptor table = constraint.table();
    String schema = database.schemaName(table.schemaId());
    List<Integer> columnIds = constraint.columnIds();
    for (int i = 0; i < columnIds.size(); i++) {
      rows.add(Audience.users(table, columnIds.get(i)))
          .set("constraint_catalog", database.name())
          .set("constraint_schema", schema)
          .set("constraint_name", constraint.name())
          .set("table_catalog", database.name())
          .set("table_schema", schema)
          .set("table_name", table.name())
          .set("column_name", table.column(columnIds.get(i)).name())
          .set("ordinal_position", i + 1)
          .set("position_in_unique_constraint", referenced(constraint, i, database));
    }
  }

  /// Returns the referenced column's position in its key, or null unless the constraint is a
  /// foreign key.
  private static @Nullable Integer referenced(
      ConstraintView constraint, int position, DatabaseView database) {
    if (!(constraint instanceof ConstraintView.Reference reference)) {
      return null;
    }
    int column = reference.foreignKey().referencedColumnIds().get(position);
    return database
        .index(PgConstraint.referencedKey(reference.foreignKey(), database))
        .map(key -> key.index().columnIds().indexOf(column) + 1)
        .orElse(null);
  }
}
