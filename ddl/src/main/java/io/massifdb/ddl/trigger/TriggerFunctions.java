package io.massifdb.ddl.trigger;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// Finds the function that CREATE TRIGGER names.
final class TriggerFunctions {
  private TriggerFunctions() {}

  static Trigger.Action action(SqlIdentifier name, List<String> arguments, DdlContext context) {
    if (name.isSimple() || name.names.getFirst().equals("pg_catalog")) {
      for (Trigger.BuiltIn function : Trigger.BuiltIn.values()) {
        if (function.sqlName().equals(DdlContext.last(name))) {
          return new Trigger.Action(0, function, arguments);
        }
      }
    }
    throw new SqlException(
        SqlState.UNDEFINED_FUNCTION,
        "function " + String.join(".", name.names) + "() does not exist");
  }
}
