package io.massifdb.ddl.grant;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.BuiltInGrants;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Installations;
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
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.GrantedPrivilege;
import io.massifdb.systemcatalog.SystemTables;
import io.massifdb.systemcatalog.builtin.GrantableFunctions;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Implements GRANT and REVOKE on objects. A grant by the owner or a superuser counts as made by
/// the current owner, even after the owner changes. [FixedPrivileges] describes the objects that
/// store no privileges.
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
    return recognizing(statement, context, authority).run();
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
    Grants grants = recognizing(statement, context, (_, wanted) -> Permit.ofOwner(wanted));
    return grants
        .held(
            new Held(
                statement.objectKind(),
                owner,
                Owner.named(owner),
                everywhere ? Owner.named(owner) : Owner.NOBODY,
                held,
                List.of()),
            grants.wanted(known))
        .privileges();
  }

  public static SchemaChange onRoutine(
      Ddl.Grant statement,
      RoutineDescriptor routine,
      DdlContext context,
      GrantAuthority authority) {
    return recognizing(statement, context, authority).routine(routine, context.catalog());
  }

  /// The privileges of a large object after a statement, and the statement's warnings.
  public record OfLargeObject(List<Privilege> privileges, List<SchemaChange.Notice> notices) {}

  public static OfLargeObject onLargeObject(
      Ddl.Grant statement,
      long oid,
      Owner owner,
      List<Privilege> present,
      DdlContext context,
      GrantAuthority authority) {
    Grants grants = recognizing(statement, context, authority);
    Held held =
        grants.held(
            new Held("large object", Long.toString(oid), owner, present),
            grants.wanted(DefaultPrivileges.Kind.LARGE_OBJECT.names()));
    return new OfLargeObject(held.privileges(), held.notices());
  }

  /// Applies the statement to functions of the library.
  public static SchemaChange onFunctions(
      Ddl.Grant statement, List<Function> functions, DdlContext context, GrantAuthority authority) {
    return recognizing(statement, context, authority).functions(functions, context.catalog());
  }

  /// Applies the statement to a built-in function whose use no privilege can prevent.
  public static SchemaChange onOpenFunction(
      Ddl.Grant statement, String name, DdlContext context, GrantAuthority authority) {
    return recognizing(statement, context, authority)
        .fixed(FixedPrivileges.ofFunction(name), context.catalog());
  }

  /// Checks a statement about a function that only PostgreSQL has, as dumps contain them.
  public static SchemaChange onMissingFunction(
      Ddl.Grant statement, String name, DdlContext context, GrantAuthority authority) {
    return recognizing(statement, context, authority)
        .fixed(FixedPrivileges.ofMissingFunction(name), context.catalog())
        .with(
            new SchemaChange.Notice(
                "00000", "function " + name + " does not exist here, skipping"));
  }

  private static Grants recognizing(
      Ddl.Grant statement, DdlContext context, GrantAuthority authority) {
    Grants grants = new Grants(statement, context, authority);
    grants.requireRecognized();
    return grants;
  }

  private SchemaChange run() {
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
        SystemRelation system =
            present.findRelation(name).isEmpty() ? present.systemRelation(name) : null;
        yield system != null
            ? fixed(FixedPrivileges.of(system), catalog)
            : relation(present.existing(name), catalog);
      }
      case "sequence" -> {
        Relation found = context.with(catalog).existing(name);
        if (!(found instanceof SequenceDescriptor sequence)) {
          throw new SqlException(
              SqlState.WRONG_OBJECT_TYPE, "\"" + last(name) + "\" is not a sequence");
        }
        yield sequence(sequence, catalog);
      }
      case "schema" ->
          SystemSchemas.isSystem(last(name))
              ? fixed(FixedPrivileges.ofSystemSchema(last(name)), catalog)
              : schema(context.with(catalog).schemaNamed(last(name)), catalog);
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
      // Large objects lie outside the catalog, so the session applies onLargeObject to each.
      case "large object" -> SchemaChange.of(catalog);
      case "tablespace" -> {
        if (!List.of("pg_default", "pg_global").contains(last(name))) {
          throw missing("tablespace", name);
        }
        yield fixed(FixedPrivileges.ofTablespace(last(name)), catalog);
      }
      default ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "privileges on " + statement.objectKind() + " are not supported");
    };
  }

  private static SqlException missing(String kind, SqlIdentifier name) {
    return new SqlException(
        SqlState.UNDEFINED_OBJECT,
        kind + " \"" + String.join(".", name.names) + "\" does not exist");
  }

  private SchemaChange type(SqlIdentifier name, DdlContext now) {
    TypeDescriptor type = now.findType(name).orElse(null);
    if (type == null) {
      return typeWithoutDescriptor(name, now);
    }
    requireDomainIfSaid(type.name(), type.isDomain());
    if (type.type().user() instanceof RangeDefinition half && half.isMultirange()) {
      throw withoutPrivileges("multirange", "range");
    }
    Held held =
        held(
            new Held("type", type.name(), type.owner(), type.privileges()),
            wanted(List.of("usage")));
    return held.change(now.catalog().with(type.withPrivileges(held.privileges())));
  }

  private SchemaChange typeWithoutDescriptor(SqlIdentifier name, DdlContext now) {
    Relation table = now.findRelation(name).orElse(null);
    TypeCatalog.PgType listed = TypeCatalog.byName(last(name));
    if (table == null && listed == null) {
      throw missing("type", name);
    }
    requireDomainIfSaid(last(name), false);
    SqlType type =
        table != null || listed == null ? null : TypeCatalog.holderOfPrivileges(listed.oid());
    if (type == null || listed == null) {
      Owner owner = table == null ? BuiltInGrants.OWNER : table.owner();
      return fixed(FixedPrivileges.ofType(last(name), owner), now.catalog());
    }
    if (type.oid() != listed.oid()) {
      throw listed.isArray()
          ? withoutPrivileges("array", "element")
          : withoutPrivileges("multirange", "range");
    }
    Installations installed = now.database().installations();
    Extension owner = Extension.of(type);
    if (owner != null && installed.find(owner) == null) {
      return fixed(FixedPrivileges.ofType(last(name), BuiltInGrants.OWNER), now.catalog());
    }
    Held held =
        held(
            new Held("type", listed.name(), BuiltInGrants.OWNER, installed.privileges(type)),
            wanted(List.of("usage")));
    return held.change(with(installed.withPrivileges(type, held.privileges()), now.catalog()));
  }

  private void requireDomainIfSaid(String name, boolean isDomain) {
    if (statement.objectKind().equals("domain") && !isDomain) {
      throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "\"" + name + "\" is not a domain");
    }
  }

  private static SqlException withoutPrivileges(String kind, String holder) {
    return new SqlException(
            SqlState.INVALID_GRANT_OPERATION, "cannot set privileges of " + kind + " types")
        .withHint("Set the privileges of the " + holder + " type instead.");
  }

  private SchemaChange language(SqlIdentifier name, DdlContext now) {
    String language = last(name);
    if (!RoutineBody.LANGUAGES.contains(language)) {
      throw List.of("c", "internal").contains(language)
          ? new SqlException(
              SqlState.WRONG_OBJECT_TYPE, "language \"" + language + "\" is not trusted")
          : missing("language", name);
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
    boolean sequences = statement.objectKind().equals("all sequences");
    SchemaChange change = SchemaChange.of(catalog);
    if (SystemSchemas.isSystem(last(schemaName))) {
      for (SystemTable table : SystemTables.standard().all()) {
        if (!sequences && table.relation().schema().equals(last(schemaName))) {
          change = change.then(fixed(FixedPrivileges.of(table.relation()), catalog));
        }
      }
      return change;
    }
    SchemaDescriptor schema = context.with(catalog).schemaNamed(last(schemaName));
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
    // The statement must be valid even if the schema has no routine.
    var _ = wanted(List.of("execute"));
    statement.grantees().forEach(this::grantee);
    boolean withFunctions = !statement.objectKind().equals("all procedures");
    if (SystemSchemas.isSystem(last(schemaName))) {
      return withFunctions ? systemFunctions(last(schemaName), catalog) : SchemaChange.of(catalog);
    }
    long schemaId = context.with(catalog).schemaNamed(last(schemaName)).id();
    SchemaChange change = SchemaChange.of(catalog);
    for (RoutineDescriptor routine : catalog.routinesIn(schemaId)) {
      boolean procedure = routine.kind() == RoutineDescriptor.Kind.PROCEDURE;
      if (!routine.isOperator()
          && !statement.objectKind().equals(procedure ? "all functions" : "all procedures")) {
        change = change.then(routine(routine, change.catalog()));
      }
    }
    return withFunctions ? change.then(ofExtensions(schemaId, change.catalog())) : change;
  }

  private SchemaChange systemFunctions(String schema, CatalogSnapshot catalog) {
    SchemaChange change = fixed(FixedPrivileges.ofFunction(schema + ".*"), catalog);
    if (schema.equals(SystemSchemas.PG_CATALOG)) {
      change = change.then(functions(GrantableFunctions.all(), change.catalog()));
      change = change.then(ofExtensions(0, change.catalog()));
    }
    return change;
  }

  /// @param schemaId 0 for `pg_catalog`
  private SchemaChange ofExtensions(long schemaId, CatalogSnapshot catalog) {
    return functions(
        context.database().installations().extensions().stream()
            .filter(it -> it.schemaId() == schemaId)
            .flatMap(it -> it.functions().stream())
            .toList(),
        catalog);
  }

  private SchemaChange functions(List<Function> functions, CatalogSnapshot catalog) {
    Installations installed = context.with(catalog).database().installations();
    // The overloads that stand for one function of PostgreSQL give one warning.
    Set<SchemaChange.Notice> notices = new LinkedHashSet<>();
    for (Function function : functions) {
      Held held =
          held(
              new Held(
                  "function", function.name(), BuiltInGrants.OWNER, installed.privileges(function)),
              wanted(List.of("execute")));
      installed = installed.withPrivileges(function, held.privileges());
      notices.addAll(held.notices());
    }
    return new SchemaChange(with(installed, catalog), List.copyOf(notices));
  }

  private CatalogSnapshot with(Installations installed, CatalogSnapshot catalog) {
    DatabaseDescriptor database = context.with(catalog).database();
    return installed.equals(database.installations())
        ? catalog
        : catalog.with(database.withInstallations(installed));
  }

  /// A privilege on a column of a system table counts as one on the table.
  private SchemaChange fixed(FixedPrivileges object, CatalogSnapshot catalog) {
    List<GrantedPrivilege> asked =
        object.kind().equals("table")
            ? Each.map(statement.privileges(), it -> new GrantedPrivilege(it.name(), List.of()))
            : statement.privileges();
    Held held =
        held(
            new Held(object.kind(), object.name(), object.owner(), object.held()),
            wanted(asked, object.known(), null));
    object.requireSameRights(held.privileges());
    return held.change(catalog);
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
            wanted(statement.privileges(), OF_TABLES, table));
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
    return wanted(statement.privileges(), known, null);
  }

  private Set<Wanted> wanted(
      List<GrantedPrivilege> asked, List<String> known, @Nullable TableDescriptor table) {
    Set<Wanted> wanted = new LinkedHashSet<>();
    for (GrantedPrivilege privilege : asked) {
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
