package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collation.DatabaseLocale;
import io.massifdb.systemcatalog.database.AclItems;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.dependency.RecordedVersions;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_database`: the databases of the cluster.
public final class PgDatabase extends ListedTable {
  private static final long UTF8 = 6;
  public static final long DEFAULT_TABLESPACE = 1663;

  public PgDatabase() {
    super("pg_database");
  }

  /// `pg_database_collation_actual_version`: null if the database uses no collation of ICU's.
  public static @Nullable String actualCollationVersion(long oid, DatabaseView database) {
    if (database.catalog().database(oid).isEmpty()) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "database with OID " + oid + " does not exist");
    }
    return RecordedVersions.of(database.catalog(), oid).byName().isEmpty()
        ? null
        : Collation.actualVersion();
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (DatabaseDescriptor found : database.catalog().databases()) {
      DatabaseLocale locale = found.locale();
      String provider = locale.icu() ? "i" : locale.equals(DatabaseLocale.UNICODE_FAST) ? "b" : "c";
      rows.add()
          .set("oid", found.id())
          .set("datname", found.name())
          .set("datdba", database.roleOid(found.owner()))
          .set("encoding", UTF8)
          .set("datlocprovider", provider)
          .set("daticulocale", locale.icu() ? locale.name() : null)
          .set("datlocale", provider.equals("c") ? null : locale.name())
          .set("datistemplate", found.limits().template())
          .set("datallowconn", found.limits().allowConnections())
          .set("datconnlimit", found.limits().connections())
          .set("dattablespace", DEFAULT_TABLESPACE)
          .set("datcollate", locale.lcCollate())
          .set("datctype", locale.lcCtype())
          .set(
              "datcollversion",
              rows.isWanted("datcollversion")
                  ? RecordedVersions.of(database.catalog(), found.id()).ofDatabase()
                  : null)
          .set(
              "datacl",
              AclItems.of(
                  "d", found.owner(), found.privileges(), Privilege.OF_DATABASES, database));
    }
  }
}
