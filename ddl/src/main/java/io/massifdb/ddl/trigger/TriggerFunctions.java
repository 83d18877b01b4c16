package io.massifdb.ddl.trigger;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.calcite.sql.SqlIdentifier;

/// Finds the function that CREATE TRIGGER or CREATE EVENT TRIGGER names.
final class TriggerFunctions {
  private TriggerFunctions() {}

  static Trigger.Action action(SqlIdentifier name, List<String> arguments, DdlContext context) {
    context.order().requireUsage(name.names, context.rights());
    RoutineDescriptor function = withoutInputs(name, context).orElse(null);
    for (Trigger.BuiltIn builtIn : Trigger.BuiltIn.values()) {
      if (means(name, builtIn, context)
          && (function == null
              || !context.order().hides(function.schemaId(), builtIn.extension()))) {
        FunctionLibrary.functions(builtIn.sqlName()).forEach(context.rights()::requireToCall);
        return new Trigger.Action(0, builtIn, arguments);
      }
    }
    return new Trigger.Action(returning(TypeKind.TRIGGER, name, context).id(), null, arguments);
  }

  /// Returns the function, which must have this result and which the user must be allowed to call.
  static RoutineDescriptor returning(TypeKind result, SqlIdentifier name, DdlContext context) {
    String written = String.join(".", name.names);
    RoutineDescriptor function =
        withoutInputs(name, context)
            .orElseThrow(() ->
                new SqlException(
                    SqlState.UNDEFINED_FUNCTION, "function " + written + "() does not exist"));
    if (!context.rights().may("execute", function)) {
      throw Rights.denied("function", function.name());
    }
    if (function.result().kind() != result) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION,
          "function " + written + " must return type " + result.name().toLowerCase(Locale.ROOT));
    }
    return function;
  }

  private static Optional<RoutineDescriptor> withoutInputs(SqlIdentifier name, DdlContext context) {
    return CatalogRoutines.visible(
            name.names, context.catalog(), context.databaseId(), context.searchPath())
        .stream()
        .filter(it -> it.inputs().isEmpty())
        .findFirst();
  }

  private static boolean means(SqlIdentifier name, Trigger.BuiltIn function, DdlContext context) {
    if (!function.sqlName().equals(DdlContext.last(name))) {
      return false;
    }
    String schema = name.isSimple() ? null : DdlContext.last(name.skipLast(1));
    Extension owner = function.extension();
    return owner == null
        ? schema == null || schema.equals("pg_catalog")
        : new CatalogExtensions(context.catalog(), context.databaseId()).provides(owner, schema);
  }
}
