package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RelationView;
import io.massifdb.sqlfrontend.system.RowSet;

/// `pg_stat_user_tables` and `pg_stat_all_tables`: MassifDB counts no accesses by table, so the
/// counters are NULL.
public final class PgStatTables extends ListedTable {
  private final boolean userOnly;

  public PgStatTables(String name, boolean userOnly) {
    super(name);
    this.userOnly = userOnly;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (RelationView relation : database.tablesAndViews()) {
      if (relation.kind() != RelationView.Kind.TABLE || (userOnly && relation.isSystem())) {
        continue;
      }
      long estimate = database.state().estimatedRows(relation.oid());
      rows.add()
          .set("relid", relation.oid())
          .set("schemaname", relation.schema())
          .set("relname", relation.name())
          .set("n_live_tup", estimate < 0 ? null : (Object) estimate);
    }
  }
}
