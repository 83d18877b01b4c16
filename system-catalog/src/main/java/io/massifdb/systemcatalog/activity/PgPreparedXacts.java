package io.massifdb.systemcatalog.activity;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_prepared_xacts`: the prepared transactions of the cluster. Every role sees all of
/// them, as in PostgreSQL.
public final class PgPreparedXacts extends ListedTable {
  public PgPreparedXacts() {
    super("pg_prepared_xacts");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    CatalogSnapshot catalog = database.catalog();
    for (Activity.PreparedStatus each : database.state().activity().prepared()) {
      rows.add()
          .set("transaction", each.xid())
          .set("gid", each.gid())
          .set("prepared", each.preparedMicros())
          .set(
              "owner",
              each.ownerId() == 0
                  ? each.ownerName()
                  : catalog.role(each.ownerId()).map(RoleDescriptor::name).orElse(null))
          .set(
              "database",
              catalog.database(each.databaseId()).map(DatabaseDescriptor::name).orElse(null));
    }
  }
}
