package io.massifdb.ddl.grant;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.SqlIdentifier;

/// Handles GRANT and REVOKE on objects that every role may use: built-in functions and types, the
/// row types of tables, tablespaces, and the languages in which no routine can be written. Revoking
/// such a function or type from PUBLIC is refused, because it would stay usable. Everything else
/// gives a warning, so that dumps can be restored.
final class UnenforcedGrants {
  private UnenforcedGrants() {}

  static SchemaChange apply(Ddl.Grant statement, SqlIdentifier name, DdlContext context) {
    statement.grantees().stream().filter(it -> !isPublic(it)).forEach(context::roleName);
    String kind = statement.objectKind();
    return switch (kind) {
      case "function" -> function(statement, name, context);
      case "all functions", "all procedures", "all routines" -> {
        requirePrivilege(statement, "execute", "function");
        if (SystemSchemas.isSystem(last(name))) {
          yield builtInFunctions(statement, context);
        }
        // The caller handles the routines of users and extensions.
        var _ = context.schemaNamed(last(name));
        yield SchemaChange.of(context.catalog());
      }
      case "type", "domain" -> {
        requirePrivilege(statement, "usage", kind);
        if (context.findType(name).isEmpty()
            && context.findRelation(name).isEmpty()
            && TypeCatalog.byName(last(name)) == null) {
          throw new SqlException(
              SqlState.UNDEFINED_OBJECT,
              "type \"" + String.join(".", name.names) + "\" does not exist");
        }
        if (revokesFromAll(statement)) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "revoking USAGE on a built-in type or on the row type of a table is not supported");
        }
        yield warning("such types", context);
      }
      case "language" -> {
        requirePrivilege(statement, "usage", kind);
        if (!List.of("c", "internal").contains(last(name))) {
          throw missing(kind, name);
        }
        yield warning("languages", context);
      }
      case "tablespace" -> {
        requirePrivilege(statement, "create", kind);
        if (!List.of("pg_default", "pg_global").contains(last(name))) {
          throw missing(kind, name);
        }
        yield warning("tablespaces", context);
      }
      default ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "privileges on " + kind + " are not supported");
    };
  }

  private static SqlException missing(String kind, SqlIdentifier name) {
    return new SqlException(
        SqlState.UNDEFINED_OBJECT, kind + " \"" + last(name) + "\" does not exist");
  }

  private static SchemaChange function(
      Ddl.Grant statement, SqlIdentifier name, DdlContext context) {
    requirePrivilege(statement, "execute", "function");
    if (!FunctionCatalog.namedInAnyVersion(last(name)).isEmpty()) {
      return builtInFunctions(statement, context);
    }
    throw new SqlException(
        SqlState.UNDEFINED_FUNCTION,
        "function " + String.join(".", name.names) + " does not exist");
  }

  private static SchemaChange builtInFunctions(Ddl.Grant statement, DdlContext context) {
    if (revokesFromAll(statement)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "revoking EXECUTE on a built-in function is not supported",
          "Every role may call every built-in function.",
          null);
    }
    return warning("functions", context);
  }

  static SchemaChange warning(String objects, DdlContext context) {
    return SchemaChange.nothing(
        context.catalog(),
        "01000",
        "privileges on " + objects + " have no effect: every role may use them");
  }

  private static boolean revokesFromAll(Ddl.Grant statement) {
    return statement.revoke()
        && !statement.optionOnly()
        && statement.grantees().stream().anyMatch(UnenforcedGrants::isPublic);
  }

  private static boolean isPublic(SqlIdentifier grantee) {
    return last(grantee).equals("public");
  }

  private static void requirePrivilege(Ddl.Grant statement, String valid, String kind) {
    for (Ddl.GrantedPrivilege privilege : statement.privileges()) {
      if (!privilege.name().equals("all") && !privilege.name().equals(valid)) {
        throw new SqlException(
            SqlState.INVALID_GRANT_OPERATION,
            "invalid privilege type " + privilege.name().toUpperCase(Locale.ROOT) + " for " + kind);
      }
    }
  }
}
