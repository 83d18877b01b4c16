package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.FixedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_amop`: the operators of PostgreSQL's operator families that MassifDB has.
public final class PgAmop extends CatalogTable {
  public PgAmop() {
    super("pg_amop", 0);
  }

  @Override
  protected void fillBuiltIn(RowSet rows) {
    int operator = ordinal("amopopr");
    rows.addAll(
        new FixedTable(
                "pg_amop",
                row ->
                    row.get(operator) instanceof Long oid && FunctionCatalog.operator(oid) != null)
            .content());
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {}
}
