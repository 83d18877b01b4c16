package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.systemcatalog.database.AclItems;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_database`: the databases of the cluster.
public final class PgDatabase extends ListedTable {
  private static final long UTF8 = 6;
  public static final long DEFAULT_TABLESPACE = 1663;

  public PgDatabase() {
    super("pg_database");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (DatabaseDescriptor found : database.catalog().databases()) {
      rows.add()
          .set("oid", found.id())
          .set("datname", found.name())
          .set("datdba", database.roleOid(found.owner()))
          .set("encoding", UTF8)
          .set("datlocprovider", "c")
          .set("datistemplate", found.limits().template())
          .set("datallowconn", found.limits().allowConnections())
          .set("datconnlimit", found.limits().connections())
          .set("dattablespace", DEFAULT_TABLESPACE)
          .set("datcollate", "C")
          .set("datctype", "C.UTF-8")
          .set(
              "datacl",
              AclItems.of(
                  "d", found.owner(), found.privileges(), Privilege.OF_DATABASES, database));
    }
  }
}
