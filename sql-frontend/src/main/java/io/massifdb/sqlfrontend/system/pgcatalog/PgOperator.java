package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.FunctionCatalog;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.extension.ExtensionCatalog;

/// `pg_catalog.pg_operator`: the operators of the function library.
public final class PgOperator extends ListedTable {
  public PgOperator() {
    super("pg_operator");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    ExtensionCatalog extensions = new ExtensionCatalog(database);
    for (FunctionCatalog.OperatorEntry entry : FunctionCatalog.operators()) {
      long schema = extensions.namespace(ExtensionCatalog.owner(entry));
      if (schema == 0) {
        continue;
      }
      rows.add()
          .set("oid", entry.oid())
          .set("oprname", entry.name())
          .set("oprnamespace", schema)
          .set("oprowner", DatabaseView.BOOTSTRAP_ROLE)
          .set("oprkind", entry.left() == 0 ? "l" : "b")
          .set("oprcanmerge", entry.canMerge())
          .set("oprcanhash", entry.canHash())
          .set("oprleft", entry.left())
          .set("oprright", entry.right())
          .set("oprresult", entry.result())
          .set("oprcom", entry.commutator())
          .set("oprnegate", entry.negator())
          .set("oprcode", entry.function());
    }
  }
}
