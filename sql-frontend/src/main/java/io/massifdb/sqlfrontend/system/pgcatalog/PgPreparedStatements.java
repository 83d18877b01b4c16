package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.SystemState;

/// `pg_catalog.pg_prepared_statements`: the named statements of the session. Their plans are not
/// counted.
public final class PgPreparedStatements extends ListedTable {
  public PgPreparedStatements() {
    super("pg_prepared_statements");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (SystemState.Prepared prepared : database.state().preparedStatements()) {
      rows.add()
          .set("name", prepared.name())
          .set("statement", prepared.sql())
          .set("prepare_time", prepared.preparedMicros())
          .set(
              "parameter_types",
              ArrayValue.of(
                  SqlType.REGTYPE,
                  prepared.types().stream().map(type -> (long) type.catalogOid()).toList()))
          .set("from_sql", prepared.fromSql());
    }
  }
}
