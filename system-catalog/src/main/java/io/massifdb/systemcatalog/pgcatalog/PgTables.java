package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

/// `pg_catalog.pg_tables`: tables with names.
public final class PgTables extends CatalogTable {
  public PgTables() {
    super("pg_tables", 0.5, SystemKey.name("tablename"), SystemKey.schema("schemaname"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (RelationView relation : rows.wantedTablesAndViews(database)) {
      if (relation.kind() != RelationView.Kind.TABLE) {
        continue;
      }
      TableDescriptor table = relation.table();
      rows.add()
          .set("schemaname", relation.schema())
          .set("tablename", relation.name())
          .set("tableowner", database.roleName(relation.owner()))
          .set("hasindexes", table != null && !DatabaseView.indexes(table).isEmpty())
          .set("hasrules", false)
          .set("hastriggers", table != null && PgClass.hasTriggers(table, database))
          .set(
              "rowsecurity",
              table != null && table.properties().security().has(RowSecurity.Option.ENABLED));
    }
  }
}
