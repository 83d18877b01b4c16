package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqlfrontend.system.CatalogTable;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.RelationView;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.SystemKey;
import io.massifdb.sqlfrontend.system.function.ObjectDefinitions;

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
