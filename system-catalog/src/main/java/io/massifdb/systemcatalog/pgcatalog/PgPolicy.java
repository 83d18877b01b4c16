package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.NodeTrees;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.List;

/// `pg_catalog.pg_policy`: the row-level security policies.
public final class PgPolicy extends CatalogTable {
  public static final long OID = 3256;

  public PgPolicy() {
    super("pg_policy", 0.1, SystemKey.oid("oid"), SystemKey.parent("polrelid"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TableDescriptor table : rows.wantedTables(database)) {
      for (Policy policy : table.properties().security().policies()) {
        RowSet.Row row =
            rows.add()
                .set("oid", policy.id())
                .set("polname", policy.name())
                .set("polrelid", table.id())
                .set("polcmd", String.valueOf(policy.command().letter()))
                .set("polpermissive", policy.permissive())
                .set("polroles", ArrayValue.of(SqlType.OID, List.copyOf(policy.roleIds())));
        for (Definition it : Definition.of(table, policy)) {
          row.set(
              it.kind() == Definition.Kind.POLICY_USING ? "polqual" : "polwithcheck",
              NodeTrees.of(it));
        }
      }
    }
  }
}
