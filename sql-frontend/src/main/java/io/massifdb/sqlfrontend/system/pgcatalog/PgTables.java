package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqlfrontend.system.CatalogTable;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.RelationView;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.SystemKey;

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
