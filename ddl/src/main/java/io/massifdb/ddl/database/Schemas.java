package io.massifdb.ddl.database;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.RoleKeyword;
import org.apache.calcite.sql.SqlIdentifier;

/// CREATE SCHEMA and ALTER SCHEMA.

public final class Schemas {
  private Schemas() {}

  public static SchemaChange create(Ddl.CreateSchema statement, DdlContext context) {
    String owner = owner(statement, context);
    String name = name(statement, context);
    context.requireOnDatabase("create");
    context.requireMember(owner);
    requireUnreserved(name);
    if (SystemSchemas.isSystem(name)
        || context.catalog().schema(context.databaseId(), name).isPresent()) {
      String text = "schema \"" + name + "\" already exists";
      if (statement.ifNotExists() || isDumpOfInternalSchema(statement, name)) {
        return SchemaChange.nothing(context.catalog(), "42P06", text + ", skipping");
      }
      throw new SqlException(SqlState.DUPLICATE_SCHEMA, text);
    }
    return SchemaChange.of(
        context
            .catalog()
            .with(
                new SchemaDescriptor(
                    context.newId().getAsLong(),
                    context.databaseId(),
                    name,
                    Owner.named(owner),
                    1)));
  }

  /// Rails takes `massif_internal` for a user's schema and writes it into `schema.rb`, which has to
  /// load again. A statement that asks for an owner or for objects would not get them, so it fails.
  private static boolean isDumpOfInternalSchema(Ddl.CreateSchema statement, String name) {
    return name.equals(SystemSchemas.MASSIF_INTERNAL)
        && statement.owner() == null
        && statement.elements().isEmpty();
  }

  /// A schema without a name of its own gets that of its owner.
  public static String name(Ddl.CreateSchema statement, DdlContext context) {
    SqlIdentifier given = statement.name();
    return given == null ? owner(statement, context) : last(given);
  }

  private static String owner(Ddl.CreateSchema statement, DdlContext context) {
    SqlIdentifier role = statement.owner();
    // A trusted user may name itself although it has no role.
    return switch (role) {
      case null -> context.user();
      case RoleKeyword _ -> context.roleName(role);
      default -> last(role);
    };
  }

  public static SchemaChange alter(SqlIdentifier name, AlterAction action, DdlContext context) {
    SchemaDescriptor schema = context.schemaNamed(last(name));
    context.requireOwner(schema);
    SchemaDescriptor changed =
        switch (action) {
          case AlterAction.RenameTo(var newName) -> {
            requireUnreserved(last(newName));
            if (SystemSchemas.isSystem(last(newName))
                || context.catalog().schema(context.databaseId(), last(newName)).isPresent()) {
              throw new SqlException(
                  SqlState.DUPLICATE_SCHEMA, "schema \"" + last(newName) + "\" already exists");
            }
            yield schema.withName(last(newName));
          }
          case AlterAction.SetOwner(var owner) ->
              schema.withOwner(context.newOwner(owner, schema.owner()));
          default -> throw DdlContext.unsupported(action);
        };
    return SchemaChange.of(context.catalog().with(changed));
  }

  /// A schema named pg_temp_N would pass for a session's temporary schema.
  private static void requireUnreserved(String name) {
    if (name.startsWith("pg_")) {
      throw new SqlException(
          SqlState.RESERVED_NAME,
          "unacceptable schema name \"" + name + "\"",
          "The prefix \"pg_\" is reserved for system schemas.",
          null);
    }
  }
}
