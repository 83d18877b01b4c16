package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.routine.RoutineTexts;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `information_schema.parameters`: of the routines that [InformationRoutines] lists.
public final class InformationParameters extends ListedTable {
  public InformationParameters() {
    super(SystemSchemas.INFORMATION_SCHEMA, "parameters");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Rights rights = database.context().rights();
    for (RoutineDescriptor routine : InformationRoutines.shown(database)) {
      for (int i = 0; i < routine.parameters().size(); i++) {
        RoutineParameter parameter = routine.parameters().get(i);
        RowSet.Row row =
            StandardView.specific(rows.add(), routine, database)
                .set("ordinal_position", i + 1)
                .set(
                    "parameter_mode",
                    (parameter.mode().isInput() ? "IN" : "")
                        + (parameter.mode().isOutput() ? "OUT" : ""))
                .set("is_result", "NO")
                .set("as_locator", "NO")
                .set("parameter_name", parameter.name().isEmpty() ? null : parameter.name())
                .set("dtd_identifier", Integer.toString(i + 1))
                .set(
                    "parameter_default",
                    rights.owns(routine.owner())
                        ? RoutineTexts.defaultOf(routine, i, database)
                        : null);
        DescribedType type = new DescribedType(parameter.type(), database);
        type.setName(row, "udt").set("data_type", type.dataType());
      }
    }
  }
}
