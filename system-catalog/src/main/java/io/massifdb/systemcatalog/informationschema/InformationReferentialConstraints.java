package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.TableIndex;
import io.massifdb.systemcatalog.definition.ObjectDefinitions;
import io.massifdb.systemcatalog.pgcatalog.PgConstraint;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

/// `information_schema.referential_constraints`: foreign keys, in the standard's form.
public final class InformationReferentialConstraints extends CatalogTable {
  public InformationReferentialConstraints() {
    super(
        SystemSchemas.INFORMATION_SCHEMA,
        "referential_constraints",
        0.5,
        SystemKey.name("constraint_name"),
        SystemKey.schema("constraint_schema"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (TableDescriptor table : rows.wantedTables(database)) {
      for (ConstraintView constraint : ConstraintView.withInherited(table, database.catalog())) {
        if (!(constraint instanceof ConstraintView.Reference reference)) {
          continue;
        }
        ForeignKey key = reference.foreignKey();
        TableIndex target =
            database
                .index(PgConstraint.referencedKey(key, database))
                .filter(TableIndex::isConstraint)
                .orElse(null);
        rows.add(Audience.writers(table))
            .set("constraint_catalog", database.name())
            .set("constraint_schema", database.schemaName(table.schemaId()))
            .set("constraint_name", key.name())
            .set("unique_constraint_catalog", target == null ? null : database.name())
            .set(
                "unique_constraint_schema",
                target == null ? null : database.schemaName(target.table().schemaId()))
            .set("unique_constraint_name", target == null ? null : target.index().name())
            .set("match_option", key.matchFull() ? "FULL" : "NONE")
            .set("update_rule", ObjectDefinitions.actionText(key.onUpdate()))
            .set("delete_rule", ObjectDefinitions.actionText(key.onDelete()));
      }
    }
  }
}
