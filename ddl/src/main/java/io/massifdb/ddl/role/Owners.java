package io.massifdb.ddl.role;

import io.massifdb.catalog.CatalogNames;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.extension.Installations;
import io.massifdb.catalog.privilege.Ownership;
import io.massifdb.catalog.privilege.Privilege;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Dependencies;
import io.massifdb.ddl.Drops;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.extension.ExtensionDrops;
import io.massifdb.ddl.grant.DefaultGrants;
import io.massifdb.ddl.grant.GrantChains;
import io.massifdb.ddl.policy.Policies;
import io.massifdb.ddl.publication.Publications;
import io.massifdb.ddl.type.CollationDefinitions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.DomainType;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlIdentifier;

/** What a role owns and may: REASSIGN OWNED, DROP OWNED, and whether the role can go. */
public final class Owners {
  private Owners() {}

  public static SchemaChange owned(Statement.Owned statement, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (SqlIdentifier name : statement.roles()) {
      RoleDescriptor role = context.role(context.roleName(name));
      SqlIdentifier newOwner = statement.newOwner();

      catalog =
          newOwner == null
              ? withoutPrivileges(
                  dropped(role, statement.cascade(), context.with(catalog)), role, context.rights())
              : handedOver(role, context.roleName(newOwner), context.with(catalog));
    }
    return SchemaChange.of(catalog);
  }

  private static CatalogSnapshot dropped(RoleDescriptor role, boolean cascade, DdlContext context) {
    CatalogSnapshot catalog =
        Publications.withoutOwned(role, context.databaseId(), context.catalog());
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
        catalog = Drops.withoutSchema(schema, cascade, context.with(catalog));
      }
    }
    return catalog;
  }

  /** Such a domain would go with what its default calls, and take others' columns along. */
  private static boolean hasDefault(Relation relation) {
    DomainType domain = relation instanceof TypeDescriptor it ? it.type().domain() : null;
    return domain != null && domain.defaultSql() != null;
  }

  /// REASSIGN OWNED: the role's objects in this database, and its databases.
  private static CatalogSnapshot handedOver(RoleDescriptor role, String heir, DdlContext context) {
    long heirId = idOf(heir, context.catalog());
    LongUnaryOperator owner = id -> id == role.id() ? heirId : id;
    CatalogSnapshot catalog =
        reassigned(role, Owner.named(heir), context.databaseId(), context.catalog());
    catalog = withInstallations(context.databaseId(), it -> it.withOwnerIds(owner), catalog);
    for (SchemaDescriptor schema : catalog.schemas(context.databaseId())) {
      if (hasCollationOf(role, schema)) {
        catalog =
            catalog.with(
                schema.withCollations(
                    Each.map(
                        schema.collations(), it -> it.withOwner(owner.applyAsLong(it.ownerId())))));
      }
    }
    // PostgreSQL reassigns nothing of the bootstrap role, which owns databases of other users too.
    for (DatabaseDescriptor database : catalog.databases()) {
      if (database.owner().is(role) && !role.isBootstrap()) {
        catalog = catalog.with(database.withOwner(Owner.named(heir)));
      }
    }
    return catalog;
  }

  private static boolean hasCollationOf(RoleDescriptor role, SchemaDescriptor schema) {
    return Each.any(schema.collations(), it -> it.ownerId() == role.id());
  }

  private static CatalogSnapshot withInstallations(
      long databaseId, UnaryOperator<Installations> change, CatalogSnapshot catalog) {
    DatabaseDescriptor database = catalog.database(databaseId).orElseThrow();
    Installations changed = change.apply(database.installations());
    return changed.equals(database.installations())
        ? catalog
        : catalog.with(database.withInstallations(changed));
  }

  /// The id under which the current user owns objects.
  public static long idOfUser(DdlContext context) {
    return idOf(context.user(), context.catalog());
  }

  /// A trusted user without a role acts as the bootstrap superuser.
  private static long idOf(String user, CatalogSnapshot catalog) {
    return catalog.role(user).map(RoleDescriptor::id).orElse(RoleDescriptor.BOOTSTRAP_ID);
  }

  /// Changes the owner of the role's objects in a database, but not that of the database itself.
  private static CatalogSnapshot reassigned(
      RoleDescriptor role, Owner heir, long databaseId, CatalogSnapshot catalog) {
    UnaryOperator<Owner> change = it -> it.is(role) ? heir : it;
    CatalogSnapshot result = Ownership.replaced(catalog, catalog.schemas(databaseId), change);
    result =
        Ownership.replaced(
            result, Each.filter(catalog.relations(), it -> it.databaseId() == databaseId), change);
    result = withInstallations(databaseId, all -> all.withOwners(change), result);
    DatabaseDescriptor database = result.database(databaseId).orElseThrow();
    List<Publication> publications =
        Each.map(database.publications(), it -> it.withOwner(change.apply(it.owner())));
    return publications.equals(database.publications())
        ? result
        : result.with(database.withPublications(publications));
  }

  /// Makes the objects that still name their owner follow a rename of that role.
  static CatalogSnapshot renamed(String oldName, String newName, CatalogSnapshot catalog) {
    return Ownership.replaced(catalog, it -> it.isNamed(oldName) ? Owner.named(newName) : it);
  }

  /** Nothing is granted to the role or by it any more, in any database. */
  private static CatalogSnapshot withoutPrivileges(
      CatalogSnapshot catalog, RoleDescriptor role, Rights rights) {
    GrantChains chains = new GrantChains(rights, Owner.NOBODY);
    CatalogSnapshot result = catalog;
    for (DatabaseDescriptor database : catalog.databases()) {
      DatabaseDescriptor rest = DefaultGrants.withoutRole(database, role);
      if (mentions(rest.privileges(), role)) {
        rest = rest.withPrivileges(without(rest.privileges(), role, chains));
      }
      if (mentions(rest.languages().all(), role)) {
        rest = rest.withLanguages(rest.languages().map(held -> without(held, role, chains)));
      }
      if (!rest.equals(database)) {
        result = result.with(rest);
      }
    }
    for (SchemaDescriptor schema : catalog.schemas()) {
      if (mentions(schema.privileges(), role)) {
        result = result.with(schema.withPrivileges(without(schema.privileges(), role, chains)));
      }
    }
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableDescriptor table
          && mentions(table.properties().privileges(), role)) {
        List<Privilege> rest = without(table.properties().privileges(), role, chains);
        result =
            result.with(
                table
                    .withProperties(table.properties().withPrivileges(rest))
                    .withVersion(table.version() + 1));
      }
      if (relation instanceof TypeDescriptor type && mentions(type.privileges(), role)) {
        result = result.with(type.withPrivileges(without(type.privileges(), role, chains)));
      }
      if (relation instanceof RoutineDescriptor routine && mentions(routine.privileges(), role)) {
        result = result.with(routine.withPrivileges(without(routine.privileges(), role, chains)));
      }
      if (relation instanceof SequenceDescriptor sequence
          && mentions(sequence.privileges(), role)) {
        result = result.with(sequence.withPrivileges(without(sequence.privileges(), role, chains)));
      }
    }
    return result;
  }

  private static boolean mentions(List<Privilege> privileges, RoleDescriptor role) {
    return privileges.stream()
        .anyMatch(it -> it.roleId() == role.id() || it.grantorId() == role.id());
  }

  private static List<Privilege> without(
      List<Privilege> privileges, RoleDescriptor role, GrantChains chains) {
    return chains.withoutAbandoned(
        privileges,
        Each.filter(privileges, it -> it.roleId() != role.id() && it.grantorId() != role.id()));
  }

  /** An error when something belongs to the role, or something was granted to it. */
  static void requireNothing(RoleDescriptor role, CatalogSnapshot catalog) {
    String name = role.name();
    boolean used =
        Ownership.any(catalog, it -> it.is(role))
            || catalog.databases().stream()
                .anyMatch(it ->
                    mentions(it.privileges(), role)
                        || DefaultGrants.mentions(it, role)
                        || Each.any(
                            it.installations().extensions(), each -> each.ownerId() == role.id())
                        || mentions(it.languages().all(), role))
            || catalog.schemas().stream()
                // A temporary schema belongs to its session, whichever role made it.
                .filter(it -> !CatalogNames.isTemporary(it.name()))
                .anyMatch(it -> hasCollationOf(role, it) || mentions(it.privileges(), role))
            || catalog.relations().stream()
                .anyMatch(it ->
                    mentions(privileges(it), role)
                        || (it instanceof TableDescriptor table
                            && table.properties().security().mentions(role.id())));
    if (used) {
      throw new SqlException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "role \"" + name + "\" cannot be dropped because some objects depend on it");
    }
  }

  private static List<Privilege> privileges(Relation relation) {
    return switch (relation) {
      case TableDescriptor table -> table.properties().privileges();
      case SequenceDescriptor sequence -> sequence.privileges();
      case RoutineDescriptor routine -> routine.privileges();
      case TypeDescriptor type -> type.privileges();
    };
  }

  /** Whom ALTER ... OWNER TO may name: oneself, or a role that one is a member of. */
  public static Owner newOwner(SqlIdentifier name, DdlContext context) {
    String owner = context.roleName(name);
    context.requireMember(owner);
    return Owner.named(owner);
  }
}
