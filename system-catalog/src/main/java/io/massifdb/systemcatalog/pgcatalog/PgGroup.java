package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;

/// `pg_catalog.pg_group`: the roles that cannot log in, with their members.
public final class PgGroup extends ListedTable {
  public PgGroup() {
    super("pg_group");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (RoleDescriptor role : database.catalog().allRoles()) {
      if (!role.login()) {
        List<Long> members =
            database.catalog().allRoles().stream()
                .filter(member -> member.isDirectMemberOf(role.id()))
                .map(RoleDescriptor::id)
                .toList();
        rows.add()
            .set("groname", role.name())
            .set("grosysid", role.id())
            .set("grolist", ArrayValue.of(SqlType.OID, members));
      }
    }
  }
}
