package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.List;

/// `pg_catalog.pg_policies`: the policies with names and texts.
public final class PgPolicies extends CatalogTable {
  public PgPolicies() {
    super("pg_policies", 0.1, SystemKey.parentName("tablename"), SystemKey.schema("schemaname"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TableDescriptor table : rows.wantedTables(database)) {
      for (Policy policy : table.properties().security().policies()) {
        List<String> roles =
            policy.roleIds().stream()
                .map(id -> database.catalog().role(id).map(RoleDescriptor::name).orElse("public"))
                .sorted()
                .toList();
        RowSet.Row row =
            rows.add()
                .set("schemaname", database.schemaName(table.schemaId()))
                .set("tablename", table.name())
                .set("policyname", policy.name())
                .set("permissive", policy.permissive() ? "PERMISSIVE" : "RESTRICTIVE")
                .set("roles", ArrayValue.of(SqlType.NAME, List.copyOf(roles)))
                .set("cmd", policy.command().name());
        for (Definition it : Definition.of(table, policy)) {
          row.setText(it.kind() == Definition.Kind.POLICY_USING ? "qual" : "with_check", it);
        }
      }
    }
  }
}
