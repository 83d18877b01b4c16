package io.massifdb.ddl.statement;

import static io.massifdb.ddl.DdlContext.last;
import static java.util.stream.Collectors.toSet;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.cascade.Cascades;
import io.massifdb.ddl.cascade.CompositeCascades;
import io.massifdb.ddl.cascade.Dependencies;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.ddl.database.Databases;
import io.massifdb.ddl.definition.Dependents;
import io.massifdb.ddl.extension.ExtensionDrops;
import io.massifdb.ddl.grant.DefaultGrants;
import io.massifdb.ddl.policy.Policies;
import io.massifdb.ddl.publication.Publications;
import io.massifdb.ddl.role.Owners;
import io.massifdb.ddl.role.Roles;
import io.massifdb.ddl.table.ConstraintChanges;
import io.massifdb.ddl.trigger.EventTriggers;
import io.massifdb.ddl.type.CollationDefinitions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.DomainType;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.ObjectKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.sql.SqlIdentifier;

/// Implements DROP for relations, indexes, schemas, databases and roles.
public final class Drops {
  private Drops() {}

  public static SchemaChange drop(Ddl.Drop statement, DdlContext context) {
    Set<Long> leaving =
        statement.names().stream()
            .flatMap(name -> context.findRelation(name).stream())
            .map(Relation::id)
            .collect(toSet());
    SchemaChange change = SchemaChange.of(withSchemasEmptied(statement, context));
    Set<String> roles = new HashSet<>();
    for (SqlIdentifier name : statement.names()) {
      if (statement.kind() == ObjectKind.ROLE
          && context.catalog().role(last(name)).isPresent()
          && !roles.add(last(name))) {
        continue;
      }
      DdlContext next = context.with(change.catalog());
      if (context
          .findRelation(name)
          .filter(it -> next.catalog().relation(it.id()).isEmpty())
          .isEmpty()) {
        change = change.then(drop(statement, name, leaving, next));
      } else {
        // An earlier name has already dropped it. Check that it could also have been dropped by
        // itself.
        var _ = drop(statement, name, leaving, context);
      }
    }
    if (statement.cascade()) {
      CompositeCascades.requireHarmless(change.catalog(), _ -> false, context);
    }
    return statement.cascade() ? Cascades.withNotice(change, leaving, context) : change;
  }

  /// Empties all named schemas first, because the tables of one may need the extensions and
  /// collations of another.
  private static CatalogSnapshot withSchemasEmptied(Ddl.Drop statement, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    if (statement.kind() == ObjectKind.SCHEMA && statement.cascade()) {
      for (SqlIdentifier name : statement.names()) {
        SchemaDescriptor schema = catalog.schema(context.databaseId(), last(name)).orElse(null);
        if (schema != null) {
          context.requireOwner(schema);
          catalog = withoutMembers(schema, true, context.with(catalog));
        }
      }
    }
    return catalog;
  }

  private static SchemaChange drop(
      Ddl.Drop statement, SqlIdentifier name, Set<Long> leaving, DdlContext context) {
    return switch (statement.kind()) {
      case TABLE, VIEW, MATERIALIZED_VIEW, SEQUENCE ->
          dropRelation(statement, name, leaving, context);
      case INDEX -> dropIndex(statement, name, context);
      case SCHEMA -> dropSchema(statement, name, context);
      case DATABASE -> dropDatabase(statement, name, context);
      case ROLE -> dropRole(statement, name, context);
    };
  }

  private static SchemaChange missing(
      Ddl.Drop statement, DdlContext context, SqlState state, String kind, String name) {
    return missing(statement, context, state, kind + " \"" + name + "\"");
  }

  private static SchemaChange missing(
      Ddl.Drop statement, DdlContext context, SqlState state, String what) {
    String text = what + " does not exist";
    if (statement.ifExists()) {
      return SchemaChange.nothing(context.catalog(), "00000", text + ", skipping");
    }
    throw new SqlException(state, text);
  }

  private static SchemaChange dropRelation(
      Ddl.Drop statement, SqlIdentifier name, Set<Long> leaving, DdlContext context) {
    String kind = word(statement.kind());
    Optional<Relation> found = context.findRelation(name);
    if (found.isEmpty()) {
      return missing(
          statement, context, SqlState.UNDEFINED_TABLE, kind, String.join(".", name.names));
    }
    Relation relation = found.get();
    if (kindOf(relation) != statement.kind()) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "\"%s\" is not a %s".formatted(last(name), kind),
          null,
          "Use DROP %s to remove a %s."
              .formatted(word(kindOf(relation)).toUpperCase(Locale.ROOT), word(kindOf(relation))));
    }
    if (relation instanceof SequenceDescriptor sequence) {
      Dependencies.requireNoIdentity(sequence, context.catalog());
    }
    boolean ownsSchema =
        context.catalog().schema(relation.schemaId()).stream()
            .anyMatch(schema -> context.rights().owns(context.rights().owner(schema)));
    if (!ownsSchema) {
      context.requireOwner(relation);
    }
    return SchemaChange.of(
        Dependencies.withoutRelation(relation, statement.cascade(), leaving, context));
  }

  private static String word(ObjectKind kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private static ObjectKind kindOf(Relation relation) {
    return switch (relation) {
      case TableDescriptor table ->
          switch (table.kind()) {
            case TABLE -> ObjectKind.TABLE;
            case VIEW -> ObjectKind.VIEW;
            case MATERIALIZED_VIEW -> ObjectKind.MATERIALIZED_VIEW;
          };
      case SequenceDescriptor _ -> ObjectKind.SEQUENCE;
      case TypeDescriptor _, RoutineDescriptor _ ->
          throw new AssertionError("has statements of its own: " + relation.name());
    };
  }

  private static SchemaChange dropIndex(
      Ddl.Drop statement, SqlIdentifier name, DdlContext context) {
    Optional<DdlContext.FoundIndex> found = context.findIndex(name);
    if (found.isEmpty()) {
      return missing(
          statement, context, SqlState.UNDEFINED_OBJECT, "index", String.join(".", name.names));
    }
    TableDescriptor table = found.get().table();
    context.requireOwner("index", last(name), table.owner());
    if (found.get().index().constraint()) {
      throw new SqlException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "cannot drop index %s because constraint %s on table %s requires it"
              .formatted(last(name), last(name), table.name()),
          null,
          "You can drop constraint %s on table %s instead.".formatted(last(name), table.name()));
    }
    IndexDescriptor index = found.get().index();
    CatalogSnapshot catalog =
        ConstraintChanges.withoutReferences(table, index, statement.cascade(), context.catalog());
    TableDescriptor rest = catalog.table(table.id()).orElseThrow().withoutIndex(index.id());
    return context.with(catalog).store(ExpressionColumns.withoutUnused(rest));
  }

  private static SchemaChange dropSchema(
      Ddl.Drop statement, SqlIdentifier name, DdlContext context) {
    Optional<SchemaDescriptor> schema = context.catalog().schema(context.databaseId(), last(name));
    if (schema.isEmpty()) {
      return missing(statement, context, SqlState.INVALID_SCHEMA_NAME, "schema", last(name));
    }
    context.requireOwner(schema.get());
    return SchemaChange.of(withoutSchema(schema.get(), statement.cascade(), context));
  }

  /// Drops a schema and, with `cascade`, its contents.
  public static CatalogSnapshot withoutSchema(
      SchemaDescriptor schema, boolean cascade, DdlContext context) {
    // Tables go first, because dropping an extension cannot cascade to a primary key column.
    CatalogSnapshot catalog =
        ExtensionDrops.withoutThoseIn(
            schema, cascade, context.with(withoutMembers(schema, cascade, context)));
    CollationDefinitions.requireDroppable(schema, cascade, catalog);
    return DefaultGrants.withoutSchema(catalog.withoutSchema(schema.id()), schema);
  }

  private static CatalogSnapshot withoutMembers(
      SchemaDescriptor schema, boolean cascade, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    List<Relation> members = new ArrayList<>(catalog.relationsIn(schema.id()));
    members.addAll(catalog.routinesIn(schema.id()));
    if (!members.isEmpty() && !cascade) {
      throw new SqlException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "cannot drop schema " + schema.name() + " because other objects depend on it",
          Dependents.describe(members.getFirst()) + " depends on schema " + schema.name(),
          "Use DROP ... CASCADE to drop the dependent objects too.");
    }
    for (Relation member : members) {
      if (catalog.relation(member.id()).isPresent()) {
        catalog = Dependencies.withoutRelation(member, true, context.with(catalog));
      }
    }
    return catalog;
  }

  private static SchemaChange dropDatabase(
      Ddl.Drop statement, SqlIdentifier name, DdlContext context) {
    var database = context.catalog().database(last(name));
    if (database.isEmpty()) {
      return missing(statement, context, SqlState.INVALID_CATALOG_NAME, "database", last(name));
    }
    context.requireOwner("database", last(name), database.get().owner());
    if (database.get().limits().template()) {
      throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "cannot drop a template database");
    }
    if (database.get().id() == context.databaseId()) {
      throw new SqlException(SqlState.OBJECT_IN_USE, "cannot drop the currently open database");
    }
    return SchemaChange.of(Databases.without(database.get(), context.catalog()));
  }

  private static SchemaChange dropRole(Ddl.Drop statement, SqlIdentifier name, DdlContext context) {
    var role = context.catalog().role(last(name));
    if (role.isEmpty()) {
      return missing(statement, context, SqlState.UNDEFINED_OBJECT, "role", last(name));
    }
    return Roles.drop(role.get(), context);
  }

  /// DROP OWNED and REASSIGN OWNED.
  public static SchemaChange owned(Ddl.Owned statement, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (SqlIdentifier name : statement.roles()) {
      RoleDescriptor role = context.role(context.roleName(name));
      SqlIdentifier newOwner = statement.newOwner();

      catalog =
          newOwner == null
              ? Owners.withoutPrivileges(
                  dropped(role, statement.cascade(), context.with(catalog)), role, context.rights())
              : Owners.handedOver(role, context.roleName(newOwner), context.with(catalog));
    }
    List<RoleDescriptor> roles =
        Each.map(statement.roles(), it -> context.role(context.roleName(it)));
    CompositeCascades.requireHarmless(catalog, it -> Each.any(roles, it.owner()::is), context);
    return SchemaChange.of(catalog);
  }

  private static CatalogSnapshot dropped(RoleDescriptor role, boolean cascade, DdlContext context) {
    CatalogSnapshot catalog =
        Publications.withoutOwned(role, context.databaseId(), context.catalog());
    catalog = EventTriggers.without(it -> it.owner().is(role), context.with(catalog));
    // Types go last, when the tables and routines that use them are gone.
    List<Relation> own =
        context.catalog().relations().stream()
            .filter(it -> it.databaseId() == context.databaseId() && it.owner().is(role))
            .sorted(Comparator.comparing(it -> it instanceof TypeDescriptor))
            .toList();
    Set<Long> leaving = new TreeSet<>();
    own.stream().filter(it -> !hasDefault(it)).forEach(it -> leaving.add(it.id()));
    if (!cascade) {
      Dependencies.requireNoOtherDependents(leaving, catalog);
    }
    for (Relation relation : own) {
      Relation present = catalog.relation(relation.id()).orElse(null);
      if (present != null) {
        catalog = Dependencies.withoutRelation(present, cascade, leaving, context.with(catalog));
      }
    }
    catalog = Policies.withoutRole(role.id(), context.databaseId(), catalog);
    catalog = ExtensionDrops.withoutOwner(role, cascade, context.with(catalog));
    catalog = ExtensionDrops.withoutExtensionsOf(role.id(), cascade, context.with(catalog));
    catalog = CollationDefinitions.withoutOwned(role.id(), cascade, context.with(catalog));
    for (SchemaDescriptor schema : catalog.schemas(context.databaseId())) {
      if (schema.owner().is(role)) {
        catalog = withoutSchema(schema, cascade, context.with(catalog));
      }
    }
    return catalog;
  }

  /// A domain with a default would be dropped with the function that the default calls, and with it
  /// other roles' columns.
  private static boolean hasDefault(Relation relation) {
    DomainType domain = relation instanceof TypeDescriptor it ? it.type().domain() : null;
    return domain != null && domain.defaultSql() != null;
  }
}
