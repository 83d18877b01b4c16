package io.massifdb.ddl.grant;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.BuiltInGrants;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.DefaultPrivileges;
import io.massifdb.catalog.grant.DefaultPrivileges.Kind;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.calcite.sql.SqlIdentifier;

/// Implements ALTER DEFAULT PRIVILEGES, and applies the default privileges to new objects.
public final class DefaultGrants {
  private DefaultGrants() {}

  public static SchemaChange alter(Ddl.GrantByDefault statement, DdlContext context) {
    String objects = statement.grant().objectKind().toUpperCase(Locale.ROOT);
    Kind kind = Kind.valueOf(objects.replace(' ', '_'));
    if ((kind == Kind.SCHEMA || kind == Kind.LARGE_OBJECT) && !statement.schemas().isEmpty()) {
      throw new SqlException(
          SqlState.INVALID_GRANT_OPERATION,
          "cannot use IN SCHEMA clause when using GRANT/REVOKE ON " + objects + "S");
    }
    if (statement.grant().privileges().stream().anyMatch(it -> !it.columns().isEmpty())) {
      throw new SqlException(
          SqlState.INVALID_GRANT_OPERATION, "default privileges cannot be set for columns");
    }
    List<String> owners = new ArrayList<>();
    for (SqlIdentifier role : statement.roles()) {
      owners.add(context.roleName(role));
    }
    if (owners.isEmpty()) {
      owners.add(context.role(context.user()).name());
    }
    DatabaseDescriptor database = context.database();
    List<DefaultPrivileges> all = database.defaultPrivileges();
    for (String owner : owners) {
      if (statement.schemas().isEmpty()) {
        all = changed(all, owner, 0, kind, statement.grant(), context);
      }
      for (SqlIdentifier schema : statement.schemas()) {
        long id = context.schemaNamed(last(schema)).id();
        all = changed(all, owner, id, kind, statement.grant(), context);
      }
    }
    return SchemaChange.of(context.catalog().with(database.withDefaultPrivileges(all)));
  }

  private static List<DefaultPrivileges> changed(
      List<DefaultPrivileges> all,
      String owner,
      long schemaId,
      Kind kind,
      Ddl.Grant grant,
      DdlContext context) {
    long roleId = context.role(owner).id();
    List<DefaultPrivileges> result = new ArrayList<>(all);
    DefaultPrivileges before =
        all.stream()
            .filter(it -> it.roleId() == roleId && it.schemaId() == schemaId && it.kind() == kind)
            .findFirst()
            .orElseGet(() ->
                new DefaultPrivileges(
                    context.newId().getAsLong(),
                    roleId,
                    schemaId,
                    kind,
                    DefaultPrivileges.initial(kind, schemaId)));
    result.remove(before);
    List<Privilege> privileges =
        new ArrayList<>(
            Grants.changed(
                grant, kind.names(), owner, schemaId == 0, before.privileges(), context));
    privileges.sort(Comparator.comparingLong(Privilege::roleId));
    DefaultPrivileges after = before.withPrivileges(privileges);
    if (!after.isInitial()) {
      result.add(after);
    }
    return result;
  }

  /// Grants the default privileges on the objects that a DDL statement has created.
  public static CatalogSnapshot applied(DdlContext context, CatalogSnapshot after) {
    CatalogSnapshot before = context.catalog();
    long databaseId = context.databaseId();
    DatabaseDescriptor database = after.database(databaseId).orElse(null);
    if (database == null || database.defaultPrivileges().isEmpty()) {
      return after;
    }
    CatalogSnapshot result = after;
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.before() != null
          || !(change.after() instanceof Relation relation)
          || relation.databaseId() != databaseId) {
        continue;
      }
      Optional<RoleDescriptor> owner = relation.owner().role(after);
      if (owner.isPresent() && relation instanceof TableDescriptor table) {
        List<Privilege> granted = granted(database, owner.get(), table.schemaId(), Kind.TABLE);
        if (!granted.isEmpty()) {
          result = result.with(table.withProperties(table.properties().withPrivileges(granted)));
        }
      }
      if (owner.isPresent() && relation instanceof RoutineDescriptor routine) {
        List<Privilege> granted = granted(database, owner.get(), routine.schemaId(), Kind.FUNCTION);
        result = result.with(routine.withPrivileges(granted));
      }
      if (owner.isPresent() && relation instanceof TypeDescriptor type) {
        result =
            result.with(
                type.withPrivileges(granted(database, owner.get(), type.schemaId(), Kind.TYPE)));
      }
      if (owner.isPresent() && relation instanceof SequenceDescriptor sequence) {
        result =
            result.with(
                sequence.withPrivileges(
                    granted(database, owner.get(), sequence.schemaId(), Kind.SEQUENCE)));
      }
    }
    return withSchemas(before, result, database);
  }

  private static CatalogSnapshot withSchemas(
      CatalogSnapshot before, CatalogSnapshot after, DatabaseDescriptor database) {
    CatalogSnapshot result = after;
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.before() != null
          || !(change.after() instanceof SchemaDescriptor schema)
          || schema.databaseId() != database.id()) {
        continue;
      }
      Optional<RoleDescriptor> owner = schema.owner().role(after);
      if (!CatalogNames.isTemporary(schema.name()) && owner.isPresent()) {
        result = result.with(schema.withPrivileges(granted(database, owner.get(), 0, Kind.SCHEMA)));
      }
    }
    return result;
  }

  /// The privileges with which a role's new large objects begin.
  public static List<Privilege> ofLargeObjects(
      String owner, long databaseId, CatalogSnapshot catalog) {
    return catalog
        .role(owner)
        .flatMap(
            role -> catalog.database(databaseId).map(it -> granted(it, role, 0, Kind.LARGE_OBJECT)))
        .orElse(List.of());
  }

  /// Combines the database-wide defaults with those of the schema. The owner needs no grant.
  private static List<Privilege> granted(
      DatabaseDescriptor database, RoleDescriptor owner, long schemaId, Kind kind) {
    boolean replaced =
        database.defaultPrivileges().stream()
            .anyMatch(it -> it.roleId() == owner.id() && it.schemaId() == 0 && it.kind() == kind);
    List<Privilege> granted = replaced ? List.of() : kind.usual();
    for (long place : schemaId == 0 ? new long[] {0} : new long[] {0, schemaId}) {
      for (DefaultPrivileges defaults : database.defaultPrivileges()) {
        boolean meant =
            defaults.roleId() == owner.id()
                && defaults.schemaId() == place
                && defaults.kind() == kind;
        for (Privilege privilege : meant ? defaults.privileges() : List.<Privilege>of()) {
          if (privilege.roleId() != owner.id()) {
            granted = Privilege.with(granted, privilege);
          } else if (place != 0) {
            granted =
                Privilege.without(granted, Privilege.revokedFromOwner(privilege.name()), false);
          }
        }
      }
    }
    return granted;
  }

  /// Gives the functions and types of a new extension the default privileges of the superuser who
  /// creates it. For any other role, PostgreSQL runs the extension's script as the first superuser.
  public static InstalledExtension applied(InstalledExtension extension, DdlContext context) {
    BuiltInGrants grants = extension.grants();
    List<Privilege> onFunctions = ofCreator(extension, Kind.FUNCTION, context);
    for (Function function : extension.functions()) {
      grants = grants.with(function, onFunctions);
    }
    for (SqlType type : extension.types()) {
      grants = grants.with(type, ofCreator(extension, Kind.TYPE, context));
    }
    return extension.withGrants(grants);
  }

  private static List<Privilege> ofCreator(
      InstalledExtension extension, Kind kind, DdlContext context) {
    long creator =
        context.rights().isUnrestricted() ? context.userId() : RoleDescriptor.BOOTSTRAP_ID;
    return context
        .catalog()
        .role(creator)
        .map(it -> granted(context.database(), it, extension.schemaId(), kind))
        .orElse(kind.usual());
  }

  /// Removes the default privileges of a dropped schema.
  public static CatalogSnapshot withoutSchema(CatalogSnapshot catalog, SchemaDescriptor schema) {
    DatabaseDescriptor database = catalog.database(schema.databaseId()).orElse(null);
    if (database == null
        || database.defaultPrivileges().stream().noneMatch(it -> it.schemaId() == schema.id())) {
      return catalog;
    }
    return catalog.with(
        database.withDefaultPrivileges(
            database.defaultPrivileges().stream()
                .filter(it -> it.schemaId() != schema.id())
                .toList()));
  }

  /// Removes the default privileges that the role grants or receives.
  public static DatabaseDescriptor withoutRole(DatabaseDescriptor database, RoleDescriptor role) {
    if (!mentions(database, role)) {
      return database;
    }
    List<DefaultPrivileges> rest = new ArrayList<>();
    for (DefaultPrivileges defaults : database.defaultPrivileges()) {
      DefaultPrivileges left =
          defaults.withPrivileges(
              defaults.privileges().stream().filter(it -> it.roleId() != role.id()).toList());
      if (defaults.roleId() != role.id() && !left.isInitial()) {
        rest.add(left);
      }
    }
    return database.withDefaultPrivileges(rest);
  }

  public static boolean mentions(DatabaseDescriptor database, RoleDescriptor role) {
    return database.defaultPrivileges().stream()
        .anyMatch(defaults ->
            defaults.roleId() == role.id()
                || defaults.privileges().stream().anyMatch(it -> it.roleId() == role.id()));
  }
}
