package io.massifdb.systemcatalog.activity;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SystemState;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;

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
          .set("parameter_types", oids(prepared.types()))
          .set("result_types", prepared.results() == null ? null : oids(prepared.results()))
          .set("from_sql", prepared.fromSql());
    }
  }

  private static ArrayValue oids(List<SqlType> types) {
    return ArrayValue.of(
        SqlType.REGTYPE, types.stream().map(type -> (long) type.catalogOid()).toList());
  }
}
