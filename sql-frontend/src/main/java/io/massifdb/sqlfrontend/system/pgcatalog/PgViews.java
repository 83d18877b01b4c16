package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RelationView;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.function.ObjectDefinitions;

/// `pg_catalog.pg_views`: views with names and queries. The queries of system views are not SQL,
/// and are NULL.
public final class PgViews extends ListedTable {
  public PgViews() {
    super("pg_views");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (RelationView relation : database.tablesAndViews()) {
      if (relation.kind() != RelationView.Kind.VIEW) {
        continue;
      }
      TableDescriptor view = relation.table();
      rows.add()
          .set("schemaname", relation.schema())
          .set("viewname", relation.name())
          .set("viewowner", database.roleName(relation.owner()))
          .set("definition", view == null ? null : new ObjectDefinitions(database).view(view));
    }
  }
}
