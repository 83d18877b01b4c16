package io.massifdb.ddl;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.DatabaseLimits;
import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.ddl.role.LoginOptions;
import io.massifdb.ddl.role.Owners;
import io.massifdb.ddl.role.Roles;
import io.massifdb.ddl.table.TableAlterations;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.PostgresSetting;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.AlterAction;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/** ALTER DATABASE, and the settings with which the sessions of databases and roles begin. */
public final class Databases {
  private Databases() {}

  public static SchemaChange alter(SqlIdentifier name, AlterAction action, DdlContext context) {
    DatabaseDescriptor database = owned(name, context);
    return switch (action) {
      case AlterAction.RenameTo(var newName) -> {
        if (context.catalog().database(last(newName)).isPresent()) {
          throw new SqlException(
              SqlState.DUPLICATE_DATABASE, "database \"" + last(newName) + "\" already exists");
        }
        if (database.id() == context.databaseId()) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "current database cannot be renamed");
        }
        yield SchemaChange.of(context.catalog().with(database.withName(last(newName))));
      }
      case AlterAction.SetOwner(var owner) -> {
        Owner newOwner = Owners.newOwner(owner, context);
        yield SchemaChange.of(context.catalog().with(database.withOwner(newOwner)));
      }
      case AlterAction.SetLimits(var options) -> {
        DatabaseLimits limits = LoginOptions.limits(options, database.limits());
        if (!limits.allowConnections() && database.id() == context.databaseId()) {
          throw new SqlException(
              SqlState.INVALID_PARAMETER_VALUE, "cannot disallow connections for current database");
        }
        yield SchemaChange.of(context.catalog().with(database.withLimits(limits)));
      }
      default -> throw TableAlterations.unsupported(action);
    };
  }

  private static DatabaseDescriptor owned(SqlIdentifier name, DdlContext context) {
    DatabaseDescriptor database = existing(name, context);
    context.requireOwner("database", database.name(), database.owner());
    return database;
  }

  private static DatabaseDescriptor existing(SqlIdentifier name, DdlContext context) {
    return context
        .catalog()
        .database(last(name))
        .orElseThrow(() ->
            new SqlException(
                SqlState.INVALID_CATALOG_NAME, "database \"" + last(name) + "\" does not exist"));
  }

  /**
   * ALTER DATABASE … SET and ALTER ROLE … SET.
   *
   * @param name of the parameter; null for all
   * @param value null takes it away
   */
  static SchemaChange set(
      Statement.AlterSettings statement,
      @Nullable String name,
      @Nullable String value,
      DdlContext context) {
    SqlIdentifier role = statement.role();
    CatalogSnapshot catalog = context.catalog();
    return SchemaChange.of(
        role == null
            ? catalog.with(
                set(
                    owned(Objects.requireNonNull(statement.database()), context),
                    name,
                    value,
                    context))
            : catalog.with(set(role, statement.database(), name, value, context)));
  }

  private static DatabaseDescriptor set(
      DatabaseDescriptor database,
      @Nullable String name,
      @Nullable String value,
      DdlContext context) {
    return database.withSettings(changed(database.settings(), database.id(), name, value, context));
  }

  private static RoleDescriptor set(
      SqlIdentifier roleName,
      @Nullable SqlIdentifier database,
      @Nullable String name,
      @Nullable String value,
      DdlContext context) {
    RoleDescriptor role = context.role(context.roleName(roleName));
    Roles.requireUnreserved(role);
    long databaseId = database == null ? 0 : existing(database, context).id();
    return role.withSettings(changed(role.settings(), databaseId, name, value, context));
  }

  /** RESET ALL leaves what its user may not set. */
  private static List<DefaultSetting> changed(
      List<DefaultSetting> settings,
      long databaseId,
      @Nullable String name,
      @Nullable String value,
      DdlContext context) {
    if (name != null || context.rights().isUnrestricted()) {
      return DefaultSetting.with(settings, databaseId, name, value);
    }
    return settings.stream()
        .filter(it -> it.databaseId() != databaseId || PostgresSetting.needsSuperuser(it.name()))
        .toList();
  }

  /** Without a database, and without what roles begin with there. */
  static CatalogSnapshot without(DatabaseDescriptor database, CatalogSnapshot catalog) {
    CatalogSnapshot result = catalog.withoutDatabase(database.id());
    for (RoleDescriptor role : catalog.roles()) {
      if (role.settings().stream().anyMatch(it -> it.databaseId() == database.id())) {
        result =
            result.with(
                role.withSettings(DefaultSetting.with(role.settings(), database.id(), null, null)));
      }
    }
    return result;
  }
}
