package io.massifdb.sqlfrontend.system;

/// `pg_stat_user_tables` and `pg_stat_all_tables`: MassifDB counts no accesses by table, so the
/// counters are NULL.
final class PgStatTables extends ListedTable {
  private final boolean userOnly;

  PgStatTables(String name, boolean userOnly) {
    super(name);
    this.userOnly = userOnly;
  }

  @Override
  void fill(RowSet rows, DatabaseView database) {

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
