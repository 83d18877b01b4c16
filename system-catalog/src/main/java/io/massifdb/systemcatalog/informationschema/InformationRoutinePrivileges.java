package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.routine.RoutineRows;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `information_schema.routine_privileges` and `role_routine_grants`.
public final class InformationRoutinePrivileges extends ListedTable {
  /// Whether others' grants to everybody are left out.
  private final boolean rolesOnly;

  public InformationRoutinePrivileges(String name, boolean rolesOnly) {
    super(SystemSchemas.INFORMATION_SCHEMA, name);
    this.rolesOnly = rolesOnly;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (RoutineDescriptor routine : RoutineRows.all(database)) {
      if (Privilege.ownerHas("execute", routine.privileges())) {
        add(
            rows,
            database,
            routine,
            database.roleName(routine.owner()),
            database.roleName(routine.owner()),
            true);
      }
      for (Privilege privilege : Privilege.grants(routine.privileges())) {
        add(
            rows,
            database,
            routine,
            InformationTablePrivileges.name(
                privilege.grantorId(), database.roleName(routine.owner()), database),
            InformationTablePrivileges.name(privilege.roleId(), "PUBLIC", database),
            privilege.grantable());
      }
    }
  }

  private void add(
      RowSet rows,
      DatabaseView database,
      RoutineDescriptor routine,
      String grantor,
      String grantee,
      boolean grantable) {
    boolean shown =
        (rolesOnly && grantee.equals("PUBLIC"))
            ? database.context().rights().owns(Owner.named(grantor))
            : InformationTablePrivileges.concerns(grantor, grantee, database);
    if (shown) {
      InformationRoutines.specific(rows, routine, database)
          .set("grantor", grantor)
          .set("grantee", grantee)
          .set("routine_catalog", database.name())
          .set("routine_schema", database.schemaName(routine.schemaId()))
          .set("routine_name", routine.name())
          .set("privilege_type", "EXECUTE")
          .set("is_grantable", grantable ? "YES" : "NO");
    }
  }
}
