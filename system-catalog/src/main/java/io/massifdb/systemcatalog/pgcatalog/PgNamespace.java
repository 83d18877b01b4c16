package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.database.AclItems;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.ObjectLookup;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_namespace`: the schemas of the current database.
public final class PgNamespace extends CatalogTable {
  static final long OID = 2615;

  public PgNamespace() {
    super(
        "pg_namespace",
        0.01,
        SystemKey.oid("oid"),
        SystemKey.of("nspname", ObjectLookup.SCHEMA_NAME));
  }

  private static @Nullable ArrayValue acl(DatabaseView.SchemaView schema, DatabaseView database) {
    return database
        .catalog()
        .schema(schema.oid())
        .map(found -> AclItems.of("n", found.owner(), found.privileges(), List.of(), database))
        .orElse(null);
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (DatabaseView.SchemaView schema : rows.wantedSchemas(database)) {
      rows.add()
          .set("oid", schema.oid())
          .set("nspname", schema.name())
          .set("nspowner", database.roleOid(schema.owner()))
          .set("nspacl", acl(schema, database));
    }
  }
}
