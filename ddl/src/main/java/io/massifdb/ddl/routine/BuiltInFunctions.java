package io.massifdb.ddl.routine;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.grant.GrantAuthority;
import io.massifdb.ddl.grant.Grants;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.builtin.GrantableFunctions;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Applies GRANT and REVOKE to a named function that is no user's.
final class BuiltInFunctions {
  private BuiltInFunctions() {}

  static SchemaChange grant(
      Ddl.Grant statement, RoutineChange.Name name, GrantAuthority authority, DdlContext context) {
    String simple = last(name.name());
    // Dumps name these with any schema, and with the signature of their version of PostgreSQL.
    if (ExtensionCatalog.hasInPostgres(Extension.PG_STAT_STATEMENTS, simple)) {
      return GrantableFunctions.isOfView(simple)
          ? Grants.onOpenFunction(statement, simple, context, authority)
          : Grants.onFunctions(statement, FunctionLibrary.functions(simple), context, authority);
    }
    SchemaChange ofExtension = ExtensionFunctions.grant(statement, name, authority, context);
    if (ofExtension != null) {
      return ofExtension;
    }
    if (Extension.alwaysKnownFunctions().contains(simple)) {
      return Grants.onOpenFunction(statement, simple, context, authority);
    }
    FunctionCatalog.Entry entry = find(name, context);
    if (entry == null || GrantableFunctions.isMissing(entry)) {
      return Grants.onMissingFunction(statement, simple, context, authority);
    }
    List<Function> functions = GrantableFunctions.of(entry);
    return functions.isEmpty()
        ? Grants.onOpenFunction(statement, simple, context, authority)
        : Grants.onFunctions(statement, functions, context, authority);
  }

  /// Returns null if the signature has a type that only PostgreSQL has.
  private static FunctionCatalog.@Nullable Entry find(RoutineChange.Name name, DdlContext context) {
    List<String> parts = name.name().names;
    List<FunctionCatalog.Entry> named =
        name.word() != RoutineChange.Word.PROCEDURE
                && (parts.size() == 1 || SystemSchemas.isSystem(parts.get(parts.size() - 2)))
            ? GrantableFunctions.named(parts.getLast())
            : List.of();
    if (named.isEmpty()) {
      throw Signatures.missing(name, context);
    }
    if (name.parameters() == null) {
      if (Each.any(named, it -> it.oid() != named.getFirst().oid())) {
        throw new SqlException(
            SqlState.AMBIGUOUS_FUNCTION, "function name \"" + parts.getLast() + "\" is not unique");
      }
      return named.getFirst();
    }
    List<SqlType> types = ExtensionFunctions.types(name, context);
    if (types == null) {
      // A misspelt type must not pass for one of PostgreSQL's.
      if (!Each.any(named, BuiltInFunctions::hasOmittedType)) {
        throw Signatures.missing(name, context);
      }
      return null;
    }
    List<Long> oids = Each.map(types, it -> (long) it.catalogOid());
    return named.stream()
        .filter(it -> it.arguments().equals(oids))
        .findFirst()
        .orElseThrow(() -> Signatures.missing(name, context));
  }

  private static boolean hasOmittedType(FunctionCatalog.Entry entry) {
    return Each.any(entry.arguments(), it -> SqlType.fromOid(it.intValue(), -1) == null);
  }
}
