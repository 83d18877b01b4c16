package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.systemcatalog.database.AclItems;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SystemState;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;

/// `pg_catalog.pg_largeobject_metadata`: the large objects of the database, from which pg_dump
/// knows them.
public final class PgLargeobjectMetadata extends ListedTable {
  public PgLargeobjectMetadata() {
    super("pg_largeobject_metadata");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (SystemState.LargeObject object : database.state().largeObjects()) {
      Owner owner = Owner.named(object.owner());
      rows.add()
          .set("oid", object.oid())
          .set("lomowner", database.roleOid(owner))
          .set("lomacl", AclItems.of("L", owner, object.privileges(), List.of(), database));
    }
  }
}
