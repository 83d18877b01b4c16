package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `information_schema.enabled_roles`: the current user and the roles whose rights it has; all
/// roles for a superuser.
public final class InformationEnabledRoles extends ListedTable {
  public InformationEnabledRoles() {
    super(SystemSchemas.INFORMATION_SCHEMA, "enabled_roles");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    RoleDescriptor user = database.catalog().role(database.context().currentUser()).orElse(null);
    for (RoleDescriptor role : database.catalog().allRoles()) {
      if (user != null
          && (user.superuser()
              || user.id() == role.id()
              || database.context().rights().has(role.id()))) {
        rows.add().set("role_name", role.name());
      }
    }
  }
}
