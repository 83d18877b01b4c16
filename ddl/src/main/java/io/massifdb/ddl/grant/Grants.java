package io.massifdb.ddl.grant;

import static io.massifdb.ddl.DdlContext.last;
import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.descriptor.LanguagePrivileges;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.DefaultPrivileges;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.grant.GrantAuthority.Permit;
import io.massifdb.ddl.grant.GrantAuthority.Target;
import io.massifdb.ddl.grant.GrantAuthority.Wanted;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.GrantedPrivilege;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Implements GRANT and REVOKE on objects. A grant by the owner or a superuser counts as made by
/// the current owner, even after the owner changes. [UnenforcedGrants] handles the objects that
/// have no privileges.
public final class Grants {
  private static final List<String> OF_TABLES = DefaultPrivileges.Kind.TABLE.names();
  private static final List<String> OF_COLUMNS =
      List.of("insert", "select", "update", "references");
  private static final List<String> OF_SEQUENCES = List.of("select", "update", "usage");
  private static final List<String> OF_SCHEMAS = List.of("usage", "create");
  private static final List<String> OF_DATABASES = List.of("create", "temporary", "connect");
  private static final Set<String> ALL =
      Stream.of(
              OF_TABLES, OF_SCHEMAS, OF_DATABASES, List.of("temp", "execute", "all", "set", "rule"))
          .flatMap(List::stream)
          .collect(Collectors.toUnmodifiableSet());

  private final Ddl.Grant statement;
  private final DdlContext context;
  private final GrantAuthority authority;

  private Grants(Ddl.Grant statement, DdlContext context, GrantAuthority authority) {
    this.statement = statement;
    this.context = context;
    this.authority = authority;
  }

  public static SchemaChange grant(
      Ddl.Grant statement, DdlContext context, GrantAuthority authority) {
    return new Grants(statement, context, authority).run();
  }

  /// Applies the statement to a list of default privileges, acting as their owner.
  ///
  /// @param known the privileges that exist for this kind of object
  /// @param everywhere false for the defaults of one schema, which only add to the owner's
  ///   privileges
  static List<Privilege> changed(
      Ddl.Grant statement,
      List<String> known,
      String owner,
      boolean everywhere,
      List<Privilege> held,
      DdlContext context) {
    Grants grants = new Grants(statement, context, (_, wanted) -> Permit.ofOwner(wanted));
    grants.requireRecognized();
    return grants
        .held(
            new Held(
                statement.objectKind(),
                owner,
                Owner.named(owner),
                everywhere ? Owner.named(owner) : Owner.NOBODY,
                held,
                List.of()),
            grants.wanted(known, null))
        .privileges();
  }

  /// @param routine null for a built-in function of that name
  public static SchemaChange onRoutine(
      Ddl.Grant statement,
      SqlIdentifier name,
      @Nullable RoutineDescriptor routine,
      DdlContext context,
      GrantAuthority authority) {
    Grants grants = new Grants(statement, context, authority);
    grants.requireRecognized();
    return routine == null
        ? UnenforcedGrants.apply(statement, name, context)
        : grants.routine(routine, context.catalog());
  }

  /// Applies the statement to a function of an installed extension.
  public static SchemaChange onFunction(
      Ddl.Grant statement, Function function, DdlContext context, GrantAuthority authority) {
    Grants grants = new Grants(statement, context, authority);
    grants.requireRecognized();
    return grants.function(function, context.catalog());
  }

  private SchemaChange run() {
    requireRecognized();
    SchemaChange change = SchemaChange.of(context.catalog());
    for (SqlIdentifier name : statement.objects()) {
      change = change.then(object(name, change.catalog()));
    }
    return change;
  }

  private void requireRecognized() {
    SqlIdentifier grantor = statement.grantor();
    if (grantor != null && context.role(context.roleName(grantor)).id() != context.rights().id()) {
      throw new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "grantor must be current user");
    }
    for (GrantedPrivilege privilege : statement.privileges()) {
      if (!ALL.contains(privilege.name())) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR, "unrecognized privilege type \"" + privilege.name() + "\"");
      }
    }
  }

  private SchemaChange object(SqlIdentifier name, CatalogSnapshot catalog) {
    return switch (statement.objectKind()) {
      case "table" -> {
        DdlContext present = context.with(catalog);
        if (present.findRelation(name).isEmpty() && present.isSystemRelation(name)) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "changing the privileges on a system relation is not supported");
        }
        yield relation(present.existing(name), catalog);
      }
      case "sequence" -> {
        Relation found = context.with(catalog).existing(name);
        if (!(found instanceof SequenceDescriptor sequence)) {
          throw new SqlException(
              SqlState.WRONG_OBJECT_TYPE, "\"" + last(name) + "\" is not a sequence");
        }
        yield sequence(sequence, catalog);
      }
      case "schema" -> schema(context.with(catalog).schemaNamed(last(name)), catalog);
      case "database" ->
          database(
              catalog
                  .database(last(name))
                  .orElseThrow(() ->
                      new SqlException(
                          SqlState.INVALID_CATALOG_NAME,
                          "database \"" + last(name) + "\" does not exist")),
              catalog);
      case "all functions", "all procedures", "all routines" -> routines(name, catalog);
      case "all tables", "all sequences" -> everything(name, catalog);
      case "type", "domain" -> type(name, context.with(catalog));
      case "language" -> language(name, context.with(catalog));
      default -> UnenforcedGrants.apply(statement, name, context.with(catalog));
    };
  }

  private SchemaChange type(SqlIdentifier name, DdlContext now) {
    TypeDescriptor type = now.findType(name).orElse(null);
    if (type == null) {
      return UnenforcedGrants.apply(statement, name, now);
    }
    if (statement.objectKind().equals("domain") && !type.isDomain()) {
      throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "\"" + type.name() + "\" is not a domain");
    }
    if (type.type().user() instanceof RangeDefinition half && half.isMultirange()) {
      throw new SqlException(
              SqlState.INVALID_GRANT_OPERATION, "cannot set privileges of multirange types")
          .withHint("Set the privileges of the range type instead.");
    }
    Held held =
        held(
            new Held("type", type.name(), type.owner(), type.privileges()),
            wanted(List.of("usage")));
    return held.change(now.catalog().with(type.withPrivileges(held.privileges())));
  }

  private SchemaChange language(SqlIdentifier name, DdlContext now) {
    String language = last(name);
    if (!RoutineBody.LANGUAGES.contains(language)) {
      return UnenforcedGrants.apply(statement, name, now);
    }
    DatabaseDescriptor database = now.database();
    Held held =
        held(
            new Held(
                "language",
                language,
                LanguagePrivileges.owner(),
                database.languages().of(language)),
            wanted(List.of("usage")));
    return held.change(
        now.catalog()
            .with(database.withLanguages(database.languages().with(language, held.privileges()))));
  }

  private SchemaChange everything(SqlIdentifier schemaName, CatalogSnapshot catalog) {
    SchemaDescriptor schema = context.with(catalog).schemaNamed(last(schemaName));
    boolean sequences = statement.objectKind().equals("all sequences");
    SchemaChange change = SchemaChange.of(catalog);
    for (Relation relation : catalog.relationsIn(schema.id())) {
      boolean wanted =
          sequences ? relation instanceof SequenceDescriptor : relation instanceof TableDescriptor;
      if (wanted) {
        change = change.then(relation(relation, change.catalog()));
      }
    }
    return change;
  }

  private SchemaChange routines(SqlIdentifier schemaName, CatalogSnapshot catalog) {
    SchemaChange change = UnenforcedGrants.apply(statement, schemaName, context.with(catalog));
    long schemaId =
        catalog.schema(context.databaseId(), last(schemaName)).map(SchemaDescriptor::id).orElse(0L);
    for (RoutineDescriptor routine : catalog.routinesIn(schemaId)) {
      boolean procedure = routine.kind() == RoutineDescriptor.Kind.PROCEDURE;
      if (!routine.isOperator()
          && !statement.objectKind().equals(procedure ? "all functions" : "all procedures")) {
        change = change.then(routine(routine, change.catalog()));
      }
    }
    for (InstalledExtension extension : context.database().installations().extensions()) {
      if (schemaId != 0
          && extension.schemaId() == schemaId
          && !statement.objectKind().equals("all procedures")) {
        for (Function function : extension.functions()) {
          change = change.then(function(function, change.catalog()));
        }
      }
    }
    return change;
  }

  private SchemaChange function(Function function, CatalogSnapshot catalog) {
    DatabaseDescriptor database = context.with(catalog).database();
    InstalledExtension old =
        requireNonNull(database.installations().find(requireNonNull(Extension.of(function))));
    Held held =
        held(
            new Held(
                "function",
                function.name(),
                InstalledExtension.FUNCTION_OWNER,
                old.privileges(function)),
            wanted(List.of("execute")));
    InstalledExtension changed = old.withPrivileges(function, held.privileges());
    return held.change(
        changed.equals(old)
            ? catalog
            : catalog.with(database.withInstallations(database.installations().with(changed))));
  }

  private SchemaChange routine(RoutineDescriptor routine, CatalogSnapshot catalog) {
    Held held =
        held(
            new Held(routine.kindName(), routine.name(), routine.owner(), routine.privileges()),
            wanted(List.of("execute")));
    return held.change(catalog.with(routine.withPrivileges(held.privileges())));
  }

  private SchemaChange relation(Relation relation, CatalogSnapshot catalog) {
    return relation instanceof SequenceDescriptor sequence
        ? sequence(sequence, catalog)
        : table((TableDescriptor) relation, catalog);
  }

  private SchemaChange table(TableDescriptor table, CatalogSnapshot catalog) {
    Held held =
        held(
            new Held(
                table.kindName(), table.name(), table.owner(), table.properties().privileges()),
            wanted(OF_TABLES, table));
    return held.change(
        catalog.with(
            table
                .withProperties(table.properties().withPrivileges(held.privileges()))
                .withVersion(table.version() + 1)));
  }

  private SchemaChange sequence(SequenceDescriptor sequence, CatalogSnapshot catalog) {
    Held held =
        held(
            new Held("sequence", sequence.name(), sequence.owner(), sequence.privileges()),
            wanted(OF_SEQUENCES));
    return held.change(catalog.with(sequence.withPrivileges(held.privileges())));
  }

  private SchemaChange schema(SchemaDescriptor schema, CatalogSnapshot catalog) {
    Held held =
        held(
            new Held(
                "schema",
                schema.name(),
                context.rights().owner(schema),
                schema.owner(),
                schema.privileges(),
                List.of()),
            wanted(OF_SCHEMAS));
    return held.change(catalog.with(schema.withPrivileges(held.privileges())));
  }

  private SchemaChange database(DatabaseDescriptor database, CatalogSnapshot catalog) {
    Held held =
        held(
            new Held("database", database.name(), database.owner(), database.privileges()),
            wanted(OF_DATABASES));
    return held.change(catalog.with(database.withPrivileges(held.privileges())));
  }

  /// An object's privileges, before or after the statement.
  ///
  /// @param owner the role that may grant them
  /// @param holder the role that has them without a grant; it differs from the owner for
  ///   `pg_database_owner`
  private record Held(
      String kind,
      String name,
      Owner owner,
      Owner holder,
      List<Privilege> privileges,
      List<SchemaChange.Notice> notices) {
    Held(String kind, String name, Owner owner, List<Privilege> privileges) {
      this(kind, name, owner, owner, privileges, List.of());
    }

    Held with(List<Privilege> changed, List<SchemaChange.Notice> said) {
      return new Held(kind, name, owner, holder, changed, said);
    }

    SchemaChange change(CatalogSnapshot catalog) {
      return new SchemaChange(catalog, List.copyOf(notices));
    }
  }

  private Set<Wanted> wanted(List<String> known) {
    return wanted(known, null);
  }

  private Set<Wanted> wanted(List<String> known, @Nullable TableDescriptor table) {
    Set<Wanted> wanted = new LinkedHashSet<>();
    for (GrantedPrivilege privilege : statement.privileges()) {
      String name = privilege.name().equals("temp") ? "temporary" : privilege.name();
      if (table == null && !privilege.columns().isEmpty()) {
        throw new SqlException(
            SqlState.INVALID_GRANT_OPERATION, "column privileges are only valid for relations");
      }
      if (privilege.columns().isEmpty()) {
        if (name.equals("all")) {
          known.forEach(each -> wanted.add(new Wanted(each, 0)));
        } else {
          requireKnown(name, known, statement.objectKind());
          wanted.add(new Wanted(name, 0));
        }
      }
      for (SqlIdentifier column : privilege.columns()) {
        int id = DdlContext.column(java.util.Objects.requireNonNull(table), column).id();
        if (name.equals("all")) {
          OF_COLUMNS.forEach(each -> wanted.add(new Wanted(each, id)));
        } else {
          requireKnown(name, OF_COLUMNS, "column");
          wanted.add(new Wanted(name, id));
        }
      }
    }
    return wanted;
  }

  private static void requireKnown(String name, List<String> known, String kind) {
    if (!known.contains(name)) {
      throw new SqlException(
          SqlState.INVALID_GRANT_OPERATION,
          "invalid privilege type "
              + name.toUpperCase(java.util.Locale.ROOT)
              + " for "
              + (kind.equals("table") ? "relation" : kind));
    }
  }

  private Held held(Held before, Set<Wanted> wanted) {
    Permit permit =
        authority.permit(
            new Target(before.kind(), before.name(), before.owner(), before.privileges()), wanted);
    List<Wanted> allowed = permit.privileges();
    List<SchemaChange.Notice> notices = new ArrayList<>();
    if (allowed.size() < wanted.size()) {
      notices.add(
          new SchemaChange.Notice(
              statement.revoke() ? "01006" : "01007",
              (allowed.isEmpty() ? "no privileges " : "not all privileges ")
                  + (statement.revoke() ? "could be revoked" : "were granted")
                  + " for \""
                  + before.name()
                  + "\""));
    }
    GrantChains chains = new GrantChains(context.rights(), before.owner());
    List<Privilege> privileges = before.privileges();
    for (SqlIdentifier grantee : statement.grantees()) {
      long roleId = grantee(grantee);
      if (statement.withOption() && roleId == Privilege.PUBLIC && !statement.revoke()) {
        throw new SqlException(
            SqlState.INVALID_GRANT_OPERATION, "grant options can only be granted to roles");
      }
      boolean ofOwner =
          !statement.optionOnly()
              && permit.grantorId() == Privilege.PUBLIC
              && before
                  .holder()
                  .role(context.catalog())
                  .filter(it -> it.id() == roleId)
                  .isPresent();
      for (Wanted each : allowed) {
        if (ofOwner && each.columnId() == 0) {
          Privilege lack = Privilege.revokedFromOwner(each.name());
          privileges =
              statement.revoke()
                  ? Privilege.with(privileges, lack)
                  : Privilege.without(privileges, lack, false);
          // Ownership covers the privilege. An option is kept only so that a dump shows it.
          if (!statement.revoke() && !statement.withOption()) {
            continue;
          }
        }
        Privilege privilege =
            new Privilege(
                roleId, each.name(), each.columnId(), statement.withOption(), permit.grantorId());
        if (statement.revoke()) {
          privileges = revoked(privileges, privilege, chains);
        } else {
          chains.requireNoCircle(privileges, privilege);
          privileges = Privilege.with(privileges, privilege);
        }
      }
    }
    return before.with(privileges, notices);
  }

  private long grantee(SqlIdentifier name) {
    return last(name).equals("public")
        ? Privilege.PUBLIC
        : context.role(context.roleName(name)).id();
  }

  /// Revoking a privilege on a table also revokes it on the table's columns.
  private List<Privilege> revoked(List<Privilege> held, Privilege removed, GrantChains chains) {
    // Earlier releases named the member as the grantor where its group held the option.
    long member = removed.grantorId() == Privilege.PUBLIC ? Privilege.PUBLIC : chains.rights().id();
    List<Privilege> rest = held;
    for (Privilege each : held) {
      if (each.roleId() == removed.roleId()
          && each.name().equals(removed.name())
          && (each.grantorId() == removed.grantorId() || each.grantorId() == member)
          && (removed.columnId() == 0 || each.columnId() == removed.columnId())) {
        rest = Privilege.without(rest, each, statement.optionOnly());
      }
    }
    List<Privilege> result = chains.withoutAbandoned(held, rest);
    if (result.size() < rest.size() && !statement.cascade()) {
      throw new SqlException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "dependent privileges exist",
          null,
          "Use CASCADE to revoke them too.");
    }
    return result;
  }
}
