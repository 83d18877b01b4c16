package io.massifdb.ddl.role;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.privilege.Ownership;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.grant.DefaultGrants;
import io.massifdb.ddl.grant.GrantChains;
import io.massifdb.ddl.trigger.EventTriggers;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Implements REASSIGN OWNED and DROP OWNED, and checks whether a role's objects and privileges
/// allow dropping it.
public final class Owners {
  private Owners() {}

  /// Implements REASSIGN OWNED for the role's objects in this database, and for the databases that
  /// it owns.
  public static CatalogSnapshot handedOver(
      RoleDescriptor role, String newOwner, DdlContext context) {
    long newOwnerId = context.ownerId(newOwner);
    LongUnaryOperator owner = id -> id == role.id() ? newOwnerId : id;
    CatalogSnapshot catalog =
        reassigned(role, Owner.named(newOwner), context.databaseId(), context.catalog());
    catalog = withInstallations(context.databaseId(), it -> it.withOwnerIds(owner), catalog);
    catalog = EventTriggers.reassigned(role, newOwner, context.with(catalog));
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
        catalog = catalog.with(database.withOwner(Owner.named(newOwner)));
      }
    }
    // As in PostgreSQL, only relations and types go to a role that the user cannot become. A
    // superuser lends more than its privileges to what it owns, so it gets nothing that way.
    if (context.role(newOwner).superuser()
        || !Each.all(catalog.changesSince(context.catalog()), it -> isRelationOrType(it.after()))) {
      context.requireMember(newOwner);
    }
    return catalog;
  }

  private static boolean isRelationOrType(@Nullable Descriptor object) {
    return object instanceof Relation && !(object instanceof RoutineDescriptor);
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

  /// Changes the owner of the role's objects in a database, but not that of the database itself.
  private static CatalogSnapshot reassigned(
      RoleDescriptor role, Owner newOwner, long databaseId, CatalogSnapshot catalog) {
    UnaryOperator<Owner> change = it -> it.is(role) ? newOwner : it;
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

  /// Updates the objects that refer to their owner by name when that role is renamed.
  static CatalogSnapshot renamed(String oldName, String newName, CatalogSnapshot catalog) {
    return Ownership.replaced(catalog, it -> it.isNamed(oldName) ? Owner.named(newName) : it);
  }

  /// Removes all grants to and by the role, in every database, and the memberships that it granted.
  public static CatalogSnapshot withoutPrivileges(
      CatalogSnapshot catalog, RoleDescriptor role, Rights rights) {
    GrantChains chains = new GrantChains(rights, Owner.NOBODY);
    CatalogSnapshot result = AdminChains.withoutGrantsBy(role, catalog);
    for (DatabaseDescriptor database : catalog.databases()) {
      DatabaseDescriptor rest = DefaultGrants.withoutRole(database, role);
      if (mentions(rest.privileges(), role)) {
        rest = rest.withPrivileges(without(rest.privileges(), role, chains));
      }
      if (mentions(rest.languages().all(), role)) {
        rest = rest.withLanguages(rest.languages().map(held -> without(held, role, chains)));
      }
      if (mentions(rest.installations().grants(), role)) {
        rest =
            rest.withInstallations(
                rest.installations().withGrants(held -> without(held, role, chains)));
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

  /// Whether the role has or has granted any of the privileges.
  public static boolean mentions(List<Privilege> privileges, RoleDescriptor role) {
    return privileges.stream()
        .anyMatch(it -> it.roleId() == role.id() || it.grantorId() == role.id());
  }

  /// Removes the grants to and by the role, and those that rested on them.
  public static List<Privilege> without(
      List<Privilege> privileges, RoleDescriptor role, GrantChains chains) {
    return chains.withoutAbandoned(
        privileges,
        Each.filter(privileges, it -> it.roleId() != role.id() && it.grantorId() != role.id()));
  }

  /// Throws if the role owns any object or appears in any grant.
  static void requireNothing(RoleDescriptor role, CatalogSnapshot catalog) {
    boolean used =
        Ownership.any(catalog, it -> it.is(role))
            || catalog.databases().stream()
                .anyMatch(it ->
                    mentions(it.privileges(), role)
                        || DefaultGrants.mentions(it, role)
                        || Each.any(
                            it.installations().extensions(), each -> each.ownerId() == role.id())
                        || mentions(it.installations().grants(), role)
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
      throw stillNeeded(role);
    }
  }

  public static SqlException stillNeeded(RoleDescriptor role) {
    return new SqlException(
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        "role \"" + role.name() + "\" cannot be dropped because some objects depend on it");
  }

  private static List<Privilege> privileges(Relation relation) {
    return switch (relation) {
      case TableDescriptor table -> table.properties().privileges();
      case SequenceDescriptor sequence -> sequence.privileges();
      case RoutineDescriptor routine -> routine.privileges();
      case TypeDescriptor type -> type.privileges();
    };
  }
}
