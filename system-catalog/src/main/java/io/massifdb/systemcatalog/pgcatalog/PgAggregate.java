package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.routine.AggregateParts;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.routine.RoutineRows;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_aggregate`: the aggregates that users defined.
public final class PgAggregate extends ListedTable {
  public PgAggregate() {
    super("pg_aggregate");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (RoutineDescriptor routine : RoutineRows.all(database)) {
      AggregateParts parts = routine.body().aggregate();
      if (parts != null) {
        String initial = parts.initial();
        rows.add()
            .set("aggfnoid", routine.id())
            .set("aggkind", "n")
            .set("aggtransfn", oid(parts.transition()))
            .set("aggfinalfn", oid(parts.finish()))
            .set("aggcombinefn", oid(parts.combine()))
            .set("aggfinalextra", parts.finishExtra())
            .set("aggfinalmodify", "r")
            .set("aggmfinalmodify", "r")
            .set("aggtranstype", parts.state().catalogOid())
            .set("agginitval", initial == null ? null : database.shown(routine, initial));
      }
    }
  }

  private static long oid(AggregateParts.@Nullable Support function) {
    if (function == null || function.id() != 0) {
      return function == null ? 0 : function.id();
    }
    return FunctionCatalog.oid(function.name(), List.of());
  }
}
