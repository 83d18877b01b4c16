package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.grant.DefaultPrivileges;
import io.massifdb.systemcatalog.database.AclItems;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;

/// `pg_catalog.pg_default_acl`: the effects of ALTER DEFAULT PRIVILEGES.
public final class PgDefaultAcl extends ListedTable {
  public PgDefaultAcl() {
    super("pg_default_acl");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (DefaultPrivileges defaults :
        database.descriptor().map(DatabaseDescriptor::defaultPrivileges).orElse(List.of())) {
      String owner =
          database.catalog().role(defaults.roleId()).map(RoleDescriptor::name).orElse("");
      rows.add()
          .set("oid", defaults.id())
          .set("defaclrole", defaults.roleId())
          .set("defaclnamespace", defaults.schemaId())
          .set("defaclobjtype", defaults.kind().letter())
          .set("defaclacl", AclItems.ofDefaults(defaults, Owner.named(owner), database));
    }
  }
}
