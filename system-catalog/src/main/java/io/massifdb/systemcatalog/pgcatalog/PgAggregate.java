package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.BuiltInGrants;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.routine.AggregateParts;
import io.massifdb.expression.call.Function;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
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
    // pg_dump asks for the parts of an extension's aggregate before it writes its privileges.
    Installations installed = ExtensionCatalog.names(database).installations();
    if (installed.hasChangedPrivileges()) {
      for (FunctionCatalog.Entry entry :
          FunctionCatalog.of(database.postgresVersion()).functions()) {
        Function function = entry.function();
        if (function != null
            && function.kind() == Function.Kind.AGGREGATE
            && !installed.privileges(function).equals(BuiltInGrants.initial(function))) {
          add(rows, entry.oid()).set("aggtranstype", entry.result());
        }
      }
    }
    for (RoutineDescriptor routine : RoutineRows.all(database)) {
      AggregateParts parts = routine.body().aggregate();
      if (parts != null) {
        String initial = parts.initial();
        add(rows, routine.id())
            .set("aggtransfn", oid(parts.transition()))
            .set("aggfinalfn", oid(parts.finish()))
            .set("aggcombinefn", oid(parts.combine()))
            .set("aggfinalextra", parts.finishExtra())
            .set("aggtranstype", parts.state().catalogOid())
            .set("agginitval", initial == null ? null : database.shown(routine, initial));
      }
    }
  }

  private static RowSet.Row add(RowSet rows, long oid) {
    return rows.add()
        .set("aggfnoid", oid)
        .set("aggkind", "n")
        .set("aggfinalmodify", "r")
        .set("aggmfinalmodify", "r");
  }

  private static long oid(AggregateParts.@Nullable Support function) {
    if (function == null || function.id() != 0) {
      return function == null ? 0 : function.id();
    }
    return FunctionCatalog.oid(function.name(), List.of());
  }
}
