package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.NodeTrees;
import io.massifdb.systemcatalog.database.SyntheticOids;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

/// `pg_catalog.pg_rewrite`: the rule that makes a view of a relation, one for each view.
public final class PgRewrite extends CatalogTable {
  static final long OID = 2618;

  public PgRewrite() {
    super("pg_rewrite", 0.1, SystemKey.oid("oid"), SystemKey.parent("ev_class"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (TableDescriptor view : rows.wantedTables(database)) {
      if (view.viewSql() != null) {
        rows.add()
            .set("oid", SyntheticOids.of(view.id(), 0))
            .set("rulename", "_RETURN")
            .set("ev_class", view.id())
            .set("ev_type", "1")
            .set("ev_enabled", "O")
            .set("is_instead", true)
            .set("ev_qual", "<>")
            .setOnRead("ev_action", session -> NodeTrees.action(view, session));
      }
    }
  }
}
