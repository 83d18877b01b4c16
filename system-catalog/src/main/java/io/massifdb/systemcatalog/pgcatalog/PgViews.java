package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.definition.ObjectDefinitions;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

/// `pg_catalog.pg_views`: views with names and queries. The queries of system views are not SQL,
/// and are NULL.
public final class PgViews extends CatalogTable {
  public PgViews() {
    super("pg_views", 0.1, SystemKey.name("viewname"), SystemKey.schema("schemaname"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (RelationView relation : rows.wantedTablesAndViews(database)) {
      if (relation.kind() != RelationView.Kind.VIEW) {
        continue;
      }
      TableDescriptor view = relation.table();
      rows.add()
          .set("schemaname", relation.schema())
          .set("viewname", relation.name())
          .set("viewowner", database.roleName(relation.owner()))
          .setOnRead(
              "definition",
              session -> view == null ? null : new ObjectDefinitions(session).view(view));
    }
  }
}
