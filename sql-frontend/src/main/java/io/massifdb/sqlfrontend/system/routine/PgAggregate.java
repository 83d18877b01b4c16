package io.massifdb.sqlfrontend.system.routine;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.routine.AggregateParts;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.FunctionCatalog;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;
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
            .set("agginitval", parts.initial());
      }
    }
  }

  private static long oid(AggregateParts.@Nullable Support function) {
    if (function == null || function.id() != 0) {
      return function == null ? 0 : function.id();
    }
    return FunctionCatalog.named(function.name()).stream()
        .mapToLong(FunctionCatalog.Entry::oid)
        .findFirst()
        .orElse(0);
  }
}
