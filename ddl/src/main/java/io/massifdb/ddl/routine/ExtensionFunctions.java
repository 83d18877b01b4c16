package io.massifdb.ddl.routine;

import static io.massifdb.ddl.DdlContext.last;
import static java.util.Objects.requireNonNullElse;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.grant.GrantAuthority;
import io.massifdb.ddl.grant.Grants;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.ExtensionOperators;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies GRANT and REVOKE to a named function of an installed extension.
final class ExtensionFunctions {
  private ExtensionFunctions() {}

  /// Returns null if the name is that of no extension's function.
  static @Nullable SchemaChange grant(
      Ddl.Grant statement, RoutineChange.Name name, GrantAuthority authority, DdlContext context) {
    List<String> parts = name.name().names;
    String schema = parts.size() > 1 ? parts.get(parts.size() - 2) : null;
    String simple = last(name.name());
    CatalogExtensions extensions = new CatalogExtensions(context.catalog(), context.databaseId());
    Function function = resolve(name, context);
    Extension owner = function == null ? null : Extension.of(function);
    if (function != null
        && owner != null
        && extensions.schema(owner) != null
        && extensions.provides(owner, schema)) {
      return Grants.onFunctions(statement, List.of(function), context, authority);
    }
    boolean isCore =
        function != null && (schema == null || SystemSchemas.isSystem(schema)) && owner == null;
    for (InstalledExtension each : extensions.installations().extensions()) {
      if (!isCore
          && extensions.provides(each.extension(), schema)
          && ExtensionCatalog.hasInPostgres(each.extension(), simple)) {
        if (function == null
            && Each.any(each.functions(), it -> it.name().equals(simple))
            && types(name, context) != null) {
          throw Signatures.missing(name, context);
        }
        // A dump names them all after GRANT ON ALL FUNCTIONS. No call can reach this one here.
        return SchemaChange.nothing(
            context.catalog(),
            "00000",
            "extension \"%s\" has no such function %s here, skipping"
                .formatted(each.extension().sqlName(), simple));
      }
    }
    return null;
  }

  /// Returns the function of the library that a call with the signature's types would run.
  private static @Nullable Function resolve(RoutineChange.Name name, DdlContext context) {
    String simple = last(name.name());
    List<Function> standIns =
        Each.filter(ExtensionOperators.standIns(), it -> it.name().equals(simple));
    if (name.parameters() == null) {
      List<Function> all =
          Stream.concat(FunctionLibrary.functions(simple).stream(), standIns.stream()).toList();
      if (all.size() > 1 && Each.all(all, it -> Extension.of(it) != null)) {
        throw new SqlException(
            SqlState.AMBIGUOUS_FUNCTION, "function name \"" + simple + "\" is not unique");
      }
      return all.isEmpty() ? null : all.getFirst();
    }
    List<SqlType> types = types(name, context);
    for (Function standIn : standIns) {
      if (standIn.arguments().equals(types)) {
        return standIn;
      }
    }
    ResolvedFunction resolved = types == null ? null : FunctionLibrary.resolve(simple, types);
    return resolved == null ? null : resolved.function();
  }

  /// Returns null if the signature has a type that only PostgreSQL has.
  static @Nullable List<SqlType> types(RoutineChange.Name name, DdlContext context) {
    try {
      return Signatures.inputTypes(requireNonNullElse(name.parameters(), List.of()), context);
    } catch (SqlException e) {
      if (e.state().equals(SqlState.UNDEFINED_OBJECT)
          || e.state().equals(SqlState.FEATURE_NOT_SUPPORTED)) {
        return null;
      }
      throw e;
    }
  }
}
