package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.routine.RoutineRows;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;
import java.util.Locale;

/// `information_schema.routines`: the user-defined routines that the role owns or may call.
public final class InformationRoutines extends ListedTable {
  public InformationRoutines() {
    super(SystemSchemas.INFORMATION_SCHEMA, "routines");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Rights rights = database.context().rights();
    for (RoutineDescriptor routine : shown(database)) {
      RoutineBody body = routine.body();
      RoutineOptions options = routine.options();
      RowSet.Row row =
          StandardView.specific(rows.add(), routine, database)
              .set("routine_catalog", database.name())
              .set("routine_schema", database.schemaName(routine.schemaId()))
              .set("routine_name", routine.name())
              .set("routine_type", body.aggregate() == null ? routine.kind().name() : null)
              .set("routine_body", body.language().equals(RoutineBody.SQL) ? "SQL" : "EXTERNAL")
              .set(
                  "routine_definition",
                  !rights.owns(routine.owner())
                      ? null
                      : body.isStandard() ? "" : database.shown(routine, body.source()))
              .set("external_language", body.language().toUpperCase(Locale.ROOT))
              .set("parameter_style", "GENERAL")
              .set(
                  "is_deterministic",
                  options.volatility() == RoutineOptions.Volatility.IMMUTABLE ? "YES" : "NO")
              .set("sql_data_access", "MODIFIES")
              .set("schema_level_routine", "YES")
              .set("max_dynamic_result_sets", 0)
              .set("security_type", options.securityDefiner() ? "DEFINER" : "INVOKER")
              .set("as_locator", "NO")
              .set("is_udt_dependent", "NO");
      if (routine.kind() != RoutineDescriptor.Kind.PROCEDURE) {
        DescribedType result = new DescribedType(routine.result(), database);
        result.setName(row, "type_udt").set("data_type", result.dataType());
        row.set("dtd_identifier", "0").set("is_null_call", options.strict() ? "YES" : "NO");
      }
    }
  }

  static List<RoutineDescriptor> shown(DatabaseView database) {
    return Each.filter(RoutineRows.all(database), it -> Audience.usersOfRoutine(it).test(database));
  }
}
