package io.massifdb.systemcatalog.function;

import static io.massifdb.systemcatalog.function.CatalogFunctionImplementations.oid;
import static io.massifdb.systemcatalog.function.CatalogFunctionImplementations.text;

import com.google.common.collect.Maps;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.BuiltInGrants;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.LanguagePrivileges;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.SystemRelationViews;
import io.massifdb.systemcatalog.state.SystemState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `has_table_privilege` and related functions. Every role may read system tables, and none may
/// change them.
final class PrivilegeFunctions {
  private static final Set<String> PRIVILEGES =
      Set.of(
          "SELECT",
          "INSERT",
          "UPDATE",
          "DELETE",
          "TRUNCATE",
          "REFERENCES",
          "TRIGGER",
          "MAINTAIN",
          "USAGE",
          "CREATE",
          "CONNECT",
          "TEMPORARY",
          "TEMP",
          "EXECUTE",
          "MEMBER",
          "RULE",
          "SET",
          "ALTER SYSTEM");

  /// A kind of object on which no privileges are stored.
  ///
  /// @param catalog empty for settings, of which any name counts
  /// @param isGranted whether GRANT decides, as for languages; else only superusers have the
  ///   privileges
  private record Fixed(
      String noun, String catalog, String nameColumn, Set<String> privileges, boolean isGranted) {}

  private static final Map<String, Fixed> FIXED =
      Map.of(
          "has_language_privilege",
          new Fixed("language", "pg_language", "lanname", Set.of("usage"), true),
          "has_tablespace_privilege",
          new Fixed("tablespace", "pg_tablespace", "spcname", Set.of("create"), false),
          "has_server_privilege",
          new Fixed("server", "pg_foreign_server", "srvname", Set.of("usage"), false),
          "has_foreign_data_wrapper_privilege",
          new Fixed(
              "foreign-data wrapper", "pg_foreign_data_wrapper", "fdwname", Set.of("usage"), false),
          "has_parameter_privilege",
          new Fixed("parameter", "", "", Set.of("set", "alter system"), false));

  private final DatabaseView database;
  private final RegisteredNames names;
  private final CatalogRows rows;

  /// By oid; null until the statement asks about one.
  private @Nullable Map<Long, SystemState.LargeObject> largeObjects;

  PrivilegeFunctions(DatabaseView database, RegisteredNames names, CatalogRows rows) {
    this.rows = rows;
    this.database = database;
    this.names = names;
  }

  /// One privilege of a comma-separated list.
  private record RequestedPrivilege(String name, boolean option) {}

  /// The arguments are: optionally a role, the object by oid or name, (a column,) the privilege.
  @Nullable Boolean call(String function, List<@Nullable Object> arguments) {
    List<RequestedPrivilege> asked = asked(function, text(arguments, arguments.size() - 1));
    int objectParts = function.equals("has_column_privilege") ? 2 : 1;
    boolean named = arguments.size() == objectParts + 2;
    Rights rights = named ? rightsOf(arguments.getFirst()) : database.context().rights();
    int object = named ? 1 : 0;
    if (function.equals("pg_has_role")) {
      return asked.stream().anyMatch(each -> hasRole(rights, arguments.get(object), each));
    }
    if (function.equals("has_largeobject_privilege")) {
      return mayOnLargeObject(rights, oid(arguments, object), asked);
    }
    Fixed fixed = FIXED.get(function);
    if (fixed != null) {
      return mayOnFixed(fixed, rights, arguments.get(object), asked);
    }
    Long oid =
        arguments.get(object) instanceof String name
            ? existing(function, name)
            : (Long) oid(arguments, object);
    if (!exists(function, oid)) {
      return null;
    }
    if (function.equals("has_column_privilege")) {
      return mayOnColumn(rights, oid, arguments.get(object + 1), asked);
    }
    return asked.stream().anyMatch(each -> may(function, rights, oid, each));
  }

  private static void requireAmong(Set<String> known, List<RequestedPrivilege> asked) {
    for (RequestedPrivilege each : asked) {
      if (!known.contains(each.name())) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE,
            "unrecognized privilege type: \"" + each.name() + "\"");
      }
    }
  }

  private @Nullable Boolean mayOnLargeObject(
      Rights rights, long oid, List<RequestedPrivilege> asked) {
    requireAmong(Set.of("select", "update"), asked);
    if (largeObjects == null) {
      largeObjects =
          Maps.uniqueIndex(database.state().largeObjects(), SystemState.LargeObject::oid);
    }
    SystemState.LargeObject object = largeObjects.get(oid);
    if (object == null) {
      return null;
    }
    Owner owner = Owner.named(object.owner());
    return Each.any(
        asked,
        it ->
            it.option()
                ? rights.mayGrant(it.name(), 0, owner, object.privileges())
                : rights.may(it.name(), owner, object.privileges()));
  }

  private @Nullable Boolean mayOnFixed(
      Fixed kind, Rights rights, @Nullable Object nameOrOid, List<RequestedPrivilege> asked) {
    requireAmong(kind.privileges(), asked);
    if (nameOrOid instanceof Long oid && rows.row(kind.catalog(), oid) == null) {
      return null;
    }
    if (nameOrOid instanceof String name
        && !kind.catalog().isEmpty()
        && rows.all(kind.catalog()).stream()
            .noneMatch(it -> it.text(kind.nameColumn()).equals(name))) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, kind.noun() + " \"" + name + "\" does not exist");
    }
    if (rights.isUnrestricted() || !kind.isGranted()) {
      return rights.isUnrestricted();
    }
    String language =
        nameOrOid instanceof Long oid
            ? Objects.requireNonNull(rows.row(kind.catalog(), oid)).text(kind.nameColumn())
            : String.valueOf(nameOrOid);
    List<Privilege> held =
        currentCatalog().database(database.id()).orElseThrow().languages().of(language);
    return asked.stream().anyMatch(each -> may(rights, each, LanguagePrivileges.owner(), held));
  }

  private Rights rightsOf(@Nullable Object nameOrOid) {
    // An oid that is no role's has what PUBLIC has.
    String name =
        nameOrOid instanceof Long oid
            ? currentCatalog().role(oid).map(RoleDescriptor::name).orElse("public")
            : String.valueOf(nameOrOid);
    if (name.equals("public")) {
      return database.context().rights().ofRole(name);
    }
    return database.context().rights().ofRole(role(name).name());
  }

  /// Policies and views call these functions, so even a historical read uses the current catalog.
  private CatalogSnapshot currentCatalog() {
    return database.context().rights().catalog();
  }

  private static List<RequestedPrivilege> asked(String function, String list) {
    List<RequestedPrivilege> all = new ArrayList<>();
    for (String part : list.split(",", -1)) {
      String name = part.strip().toUpperCase(Locale.ROOT);
      boolean option = name.endsWith(" WITH GRANT OPTION") || name.endsWith(" WITH ADMIN OPTION");
      String plain = option ? name.substring(0, name.indexOf(" WITH ")) : name;
      if (!PRIVILEGES.contains(plain)
          || (plain.equals("MAINTAIN") && !function.equals("has_table_privilege"))) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE,
            "unrecognized privilege type: \"" + part.strip() + "\"");
      }
      String lower = plain.equals("TEMP") ? "temporary" : plain.toLowerCase(Locale.ROOT);
      all.add(new RequestedPrivilege(lower, option));
    }
    return all;
  }

  private RoleDescriptor role(String name) {
    return currentCatalog()
        .role(name)
        .orElseThrow(() ->
            new SqlException(SqlState.UNDEFINED_OBJECT, "role \"" + name + "\" does not exist"));
  }

  private boolean hasRole(Rights rights, @Nullable Object nameOrOid, RequestedPrivilege asked) {
    Optional<RoleDescriptor> wanted;
    if (nameOrOid instanceof String name) {
      // Some of PostgreSQL's predefined roles are missing; a superuser has their rights anyway.
      if (name.startsWith("pg_") && currentCatalog().role(name).isEmpty()) {
        return rights.isUnrestricted();
      }
      wanted = Optional.of(role(name));
    } else {
      wanted = currentCatalog().role(nameOrOid instanceof Long oid ? oid : 0);
    }
    if (wanted.isEmpty()) {
      return rights.isUnrestricted();
    }
    if (asked.option()) {
      return rights.administers(wanted.get());
    }
    return switch (asked.name()) {
      case "usage" -> rights.has(wanted.get().id());
      case "set" -> rights.mayBecome(wanted.get());
      default -> rights.isMember(wanted.get());
    };
  }

  private boolean may(String function, Rights rights, long oid, RequestedPrivilege asked) {
    return switch (function) {
      case "has_table_privilege", "has_sequence_privilege", "has_any_column_privilege" ->
          mayOnRelation(function.equals("has_any_column_privilege"), rights, oid, asked);
      case "has_schema_privilege" ->
          database
              .catalog()
              .schema(oid)
              .map(rights::governing)
              .map(it ->
                  asked.option()
                      ? may(rights, asked, rights.owner(it), it.privileges())
                      : rights.may(asked.name(), it))
              .orElse(asked.name().equals("usage") || rights.isUnrestricted());
      case "has_database_privilege" ->
          currentCatalog()
              .database(oid)
              .map(it -> may(rights, asked, it.owner(), it.privileges()))
              .orElse(false);
      case "has_function_privilege" ->
          database
              .catalog()
              .routine(oid)
              .map(rights::governing)
              .map(it -> may(rights, asked, it.owner(), it.privileges()))
              .orElseGet(() -> may(rights, asked, BuiltInGrants.OWNER, ofBuiltInFunction(oid)));
      case "has_type_privilege" ->
          database
              .type(oid)
              .map(it -> may(rights, asked, it.owner(), it.privileges()))
              .orElseGet(() -> may(rights, asked, BuiltInGrants.OWNER, ofBuiltInType(oid)));
      default -> !asked.option() || rights.isUnrestricted();
    };
  }

  private List<Privilege> ofBuiltInType(long oid) {
    SqlType type = TypeCatalog.holderOfPrivileges(oid);
    return type == null ? Privilege.USAGE_FOR_ALL : installations().privileges(type);
  }

  private List<Privilege> ofBuiltInFunction(long oid) {
    FunctionCatalog.Entry entry = FunctionCatalog.function(oid);
    Function function = entry == null ? null : entry.function();
    return function == null ? RoutineDescriptor.OF_EVERYBODY : installations().privileges(function);
  }

  private Installations installations() {
    return new CatalogExtensions(currentCatalog(), database.id()).installations();
  }

  private static boolean may(
      Rights rights, RequestedPrivilege asked, Owner owner, List<Privilege> held) {
    return asked.option()
        ? rights.mayGrant(asked.name(), 0, owner, held)
        : rights.may(asked.name(), owner, held);
  }

  private boolean mayOnRelation(
      boolean anyColumn, Rights rights, long oid, RequestedPrivilege asked) {
    return switch (database.catalog().relation(oid).map(rights::governing).orElse(null)) {
      case TableDescriptor table ->
          asked.option()
              ? may(rights, asked, table.owner(), table.properties().privileges())
              : anyColumn
                  ? rights.mayOnAnyColumn(asked.name(), table)
                  : rights.may(asked.name(), table);
      case SequenceDescriptor sequence ->
          asked.option()
              ? may(rights, asked, sequence.owner(), sequence.privileges())
              : rights.may(asked.name(), sequence);
      case null, default -> asked.name().equals("select") || rights.isUnrestricted();
    };
  }

  private @Nullable Boolean mayOnColumn(
      Rights rights, long oid, @Nullable Object nameOrNumber, List<RequestedPrivilege> asked) {
    TableDescriptor table = database.catalog().table(oid).orElse(null);
    if (table == null) {
      return asked.stream()
          .anyMatch(each -> each.name().equals("select") || rights.isUnrestricted());
    }
    Optional<ColumnDescriptor> column =
        nameOrNumber instanceof Long number
            ? table.visibleColumns().stream()
                .filter(it -> table.columnNumber(it.id()) == number)
                .findFirst()
            : table.column(String.valueOf(nameOrNumber));
    if (column.isEmpty()) {
      if (nameOrNumber instanceof String name) {
        throw new SqlException(
            SqlState.UNDEFINED_COLUMN,
            "column \"" + name + "\" of relation \"" + table.name() + "\" does not exist");
      }
      return null;
    }
    int id = column.get().id();
    return asked.stream()
        .anyMatch(each ->
            each.option()
                ? rights.mayGrant(each.name(), id, table.owner(), table.properties().privileges())
                : rights.mayOnColumn(each.name(), table, id));
  }

  /// Returns the oid of the named object, or throws if there is none.
  private long existing(String function, String name) {
    return switch (function) {
      case "has_table_privilege",
          "has_any_column_privilege",
          "has_column_privilege",
          "has_sequence_privilege" ->
          names.existingRelation(name);
      case "has_schema_privilege" -> {
        // The argument is the name itself, not an identifier.
        Long oid = names.lookUp(TypeKind.REGNAMESPACE, Quoting.identifier(name));
        if (oid == null) {
          throw new SqlException(
              SqlState.INVALID_SCHEMA_NAME, "schema \"" + name + "\" does not exist");
        }
        yield oid;
      }
      case "has_database_privilege" ->
          database
              .catalog()
              .database(name)
              .orElseThrow(() ->
                  new SqlException(
                      SqlState.INVALID_CATALOG_NAME, "database \"" + name + "\" does not exist"))
              .id();
      case "has_function_privilege" -> {
        Long oid = names.lookUp(TypeKind.REGPROCEDURE, name);
        // Monitoring tools ask about administrative functions of PostgreSQL that are missing here.
        if (oid == null && !name.startsWith("pg_")) {
          throw new SqlException(
              SqlState.UNDEFINED_FUNCTION, "function \"" + name + "\" does not exist");
        }
        yield Objects.requireNonNullElse(oid, 0L);
      }
      case "has_type_privilege" ->
          Optional.ofNullable(names.lookUp(TypeKind.REGTYPE, name))
              .orElseThrow(() ->
                  new SqlException(
                      SqlState.UNDEFINED_OBJECT, "type \"" + name + "\" does not exist"));
      default -> 0;
    };
  }

  private boolean exists(String function, long oid) {
    return switch (function) {
      case "has_table_privilege",
          "has_any_column_privilege",
          "has_column_privilege",
          "has_sequence_privilege" ->
          database.relation(oid).isPresent();
      case "has_schema_privilege" -> database.schema(oid).isPresent();
      case "has_database_privilege" -> database.catalog().database(oid).isPresent();
      case "has_function_privilege" ->
          oid == 0
              || FunctionCatalog.function(oid) != null
              || database.catalog().routine(oid).isPresent();
      case "has_type_privilege" ->
          TypeCatalog.byOid(oid) != null
              || SystemRelationViews.rowType(oid) != null
              || database.type(oid).isPresent();
      default -> true;
    };
  }
}
