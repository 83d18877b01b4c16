package io.massifdb.ddl.database;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.DatabaseLimits;
import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.role.LoginOptions;
import io.massifdb.ddl.role.Roles;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.BuiltinLocale;
import io.massifdb.expression.collation.DatabaseLocale;
import io.massifdb.expression.ignored.PostgresSetting;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE and ALTER DATABASE, and the settings with which the sessions of databases and roles
/// begin.
public final class Databases {
  private static final Set<String> DATABASE_OPTIONS =
      Set.of(
          "owner",
          "template",
          "encoding",
          "strategy",
          "locale",
          "lc_collate",
          "lc_ctype",
          "icu_locale",
          "icu_rules",
          "builtin_locale",
          "locale_provider",
          "collation_version",
          "tablespace",
          "allow_connections",
          "connection",
          "is_template",
          "oid");

  private Databases() {}

  public static SchemaChange create(Ddl.CreateDatabase statement, DdlContext context) {
    return create(statement, DatabaseLocale.CODE_POINTS, context);
  }

  /// @param inherited the locale of the template
  public static SchemaChange create(
      Ddl.CreateDatabase statement, DatabaseLocale inherited, DdlContext context) {
    String name = last(statement.name());
    if (context.catalog().database(name).isPresent()) {
      throw new SqlException(
          SqlState.DUPLICATE_DATABASE, "database \"" + name + "\" already exists");
    }
    String owner = databaseOwner(statement.options(), context);
    checkLocale(statement.options());
    DatabaseLimits limits = LoginOptions.limits(statement.options(), DatabaseLimits.NONE);
    DatabaseLocale locale = DatabaseLocale.of(statement.options(), inherited);
    long id = context.newId().getAsLong();
    return SchemaChange.of(
        context
            .catalog()
            .with(
                new DatabaseDescriptor(id, name, Owner.named(owner), 0)
                    .withLimits(limits)
                    .withLocale(locale))
            .with(
                new SchemaDescriptor(
                    context.newId().getAsLong(),
                    id,
                    "public",
                    Owner.named(RoleDescriptor.DATABASE_OWNER),
                    Privilege.OF_PUBLIC_SCHEMA,
                    1)));
  }

  private static void checkLocale(Map<String, String> options) {
    if (options.containsKey("icu_rules")) {
      throw new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "ICU_RULES is not supported");
    }
    String locale = options.get("builtin_locale");
    if (locale != null && !locale.equals("default")) {
      var _ = BuiltinLocale.require(locale);
    }
  }

  /// Returns the role that OWNER names. The other options are only checked for their names here.
  private static String databaseOwner(Map<String, String> options, DdlContext context) {
    for (String option : options.keySet()) {
      if (!DATABASE_OPTIONS.contains(option)) {
        throw new SqlException(SqlState.SYNTAX_ERROR, "option \"" + option + "\" not recognized");
      }
    }
    String named = options.getOrDefault("owner", "default");
    String owner = named.equals("default") ? context.user() : named;
    context.requireMember(owner);
    return owner;
  }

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
        Owner newOwner = context.newOwner(owner, database.owner());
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
      default -> throw DdlContext.unsupported(action);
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

  /// Implements ALTER DATABASE … SET and ALTER ROLE … SET.
  ///
  /// @param name the parameter, or null for all
  /// @param value null to reset it
  public static SchemaChange set(
      Ddl.AlterSettings statement,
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

  /// RESET ALL keeps the settings that the user may not change.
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

  /// Removes a database and the settings that roles have for it.
  public static CatalogSnapshot without(DatabaseDescriptor database, CatalogSnapshot catalog) {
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
