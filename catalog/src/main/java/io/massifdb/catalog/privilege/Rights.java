package io.massifdb.catalog.privilege;

import static io.massifdb.catalog.descriptor.RoleDescriptor.DATABASE_OWNER_ID;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.BuiltInGrants;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.SqlType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A user's rights according to one catalog. A superuser may do everything. A name without a role
/// has only the privileges of PUBLIC and the objects created under it, unless the server itself
/// works under that name.
///
/// A role has the privileges of PUBLIC and, transitively, of the roles that it is a member of, as
/// long as each membership on the way inherits. An owner has all privileges on its objects. Within
/// a database, its owner is a member of `pg_database_owner`. Immutable.
public final class Rights {
  private static final long NO_DATABASE = -1;

  private final CatalogSnapshot catalog;
  private final long databaseId;
  private final String user;
  private final @Nullable RoleDescriptor role;
  private final boolean unrestricted;
  private final Set<Long> inherited;
  private final @Nullable PastRead past;

  private Rights(
      CatalogSnapshot catalog,
      long databaseId,
      String user,
      @Nullable RoleDescriptor role,
      boolean unrestricted,
      Set<Long> inherited,
      @Nullable PastRead past) {
    this.past = past;
    this.catalog = catalog;
    this.databaseId = databaseId;
    this.user = user;
    this.role = role;
    this.unrestricted = unrestricted;
    this.inherited = inherited;
  }

  /// @param trusted whether a user without a role is unrestricted, or has only PUBLIC's privileges
  public static Rights of(CatalogSnapshot catalog, String user, boolean trusted) {
    RoleDescriptor role = catalog.role(user).orElse(null);
    boolean unrestricted = role == null ? trusted : role.superuser();
    return new Rights(
        catalog, NO_DATABASE, user, role, unrestricted, inheritedBy(role, catalog), null);
  }

  private static Set<Long> inheritedBy(@Nullable RoleDescriptor role, CatalogSnapshot catalog) {
    Set<Long> roles = new LinkedHashSet<>();
    roles.add(Privilege.PUBLIC);
    if (role != null) {
      roles.addAll(Reach.INHERIT.from(role, catalog));
    }
    return roles;
  }

  /// These rights within a database, which decides who is a member of `pg_database_owner`.
  public Rights in(long database) {
    if (database == databaseId) {
      return this;
    }
    Set<Long> roles = inheritedBy(role, catalog);
    if (ownerOf(database).filter(it -> roles.contains(it.id())).isPresent()) {
      roles.add(DATABASE_OWNER_ID);
    } else if (databaseId != NO_DATABASE) {
      // After SET ROLE pg_database_owner a session must not count as the owner of other databases.
      roles.remove(DATABASE_OWNER_ID);
    }
    return new Rights(catalog, database, user, role, unrestricted, roles, past);
  }

  private Optional<RoleDescriptor> ownerOf(long database) {
    return unrestricted
        ? Optional.empty()
        : catalog.database(database).flatMap(it -> it.owner().role(catalog));
  }

  /// These rights for a transaction that sees the descriptors of the past; null for the present.
  public Rights reading(@Nullable PastRead read) {
    return new Rights(catalog, databaseId, user, role, unrestricted, inherited, read);
  }

  /// The rights that this role had under an earlier catalog.
  Rights under(CatalogSnapshot then) {
    return of(then, Owner.ofRole(id()).name(then), false).in(databaseId);
  }

  /// The role that chose to read the past, even within a SECURITY DEFINER routine.
  public Rights pastReader() {
    return past == null ? this : past.reader().reading(past);
  }

  /// The rights of another role in the same transaction.
  public Rights ofRole(String name) {
    return of(catalog, name, false).in(databaseId).reading(past);
  }

  /// The rights with which a view of this owner reads for this user. An owner without a role lends
  /// no rights beyond its own objects, but does not restrict a superuser either.
  public Rights ofViewOwner(Owner owner) {
    return of(catalog, owner.name(catalog), unrestricted).in(databaseId).reading(past);
  }

  /// The version of the relation whose owner, privileges and policies apply.
  @SuppressWarnings("unchecked") // an id never passes to an object of another kind
  public <T extends Relation> T governing(T relation) {
    return past == null ? relation : (T) past.newest(relation);
  }

  public SchemaDescriptor governing(SchemaDescriptor schema) {
    return past == null ? schema : catalog.schema(schema.id()).orElse(schema);
  }

  /// The text that the transaction binds for the condition of a governing policy. Empty if the
  /// condition could admit other rows under the catalog of the past than it does today.
  public Optional<String> textOf(Definition condition) {
    return past == null ? Optional.of(condition.text()) : past.translated(condition);
  }

  /// False for a historical object that no privilege gives access to; see [PastRead].
  public boolean isOpen(Relation relation) {
    return past == null || past.isOpen(relation);
  }

  /// False in a read of the past, unless its reader owns the relation or has `pg_read_history`.
  public boolean isHistoryOpen(Relation relation) {
    return past == null || past.isHistoryOpen(relation);
  }

  /// False in a read of the past that may show only those texts of the object which it still has.
  public boolean maySeeTextsOf(Descriptor object) {
    return past == null || past.showsTextsOf(object);
  }

  /// Whether the system tables may show a definition, comment or value that the object stores.
  public boolean maySeeText(Descriptor object, String text) {
    return past == null || past.showsText(object, text);
  }

  /// Adds to a refusal what opens the past.
  public static SqlException withHistoryHint(SqlException denied) {
    return denied.withHint(
        "The past needs ownership, or the role pg_read_history beside today's privileges. Other"
            + " roles can read the last 5 seconds, with the rights that they already had then.");
  }

  public boolean ownsRelation(Relation relation) {
    return unrestricted || in(relation.databaseId()).owns(governing(relation).owner());
  }

  public CatalogSnapshot catalog() {
    return catalog;
  }

  public String user() {
    return user;
  }

  /// @param kind the object's kind as messages spell it, such as `table`
  public static SqlException denied(String kind, String name) {
    return new SqlException(
        SqlState.INSUFFICIENT_PRIVILEGE, "permission denied for " + kind + " " + name);
  }

  /// A superuser, or somebody who is trusted like one.
  public boolean isUnrestricted() {
    return unrestricted;
  }

  public boolean bypassesRowSecurity() {
    return unrestricted || (role != null && role.bypassRowSecurity());
  }

  /// Whether the role sees and writes only the rows that the table's policies allow.
  public boolean isSubjectToPolicies(TableDescriptor table) {
    RowSecurity security = governing(table).properties().security();
    return security.has(RowSecurity.Option.ENABLED)
        && !bypassesRowSecurity()
        && (security.has(RowSecurity.Option.FORCED) || !ownsRelation(table));
  }

  public boolean mayCreateRoles() {
    return unrestricted || (role != null && role.createRole());
  }

  public boolean mayCreateDatabases() {
    return unrestricted || (role != null && role.createDatabase());
  }

  /// Returns the role's id, or that of PUBLIC for a user without a role.
  public long id() {
    return role == null ? Privilege.PUBLIC : role.id();
  }

  /// Whether the user is this owner or inherits its rights.
  public boolean owns(Owner owner) {
    return unrestricted
        || (role == null && owner.isNamed(user))
        || owner.role(catalog).filter(it -> inherited.contains(it.id())).isPresent();
  }

  /// Returns the schema's effective owner, resolving `pg_database_owner` to the database's owner.
  public Owner owner(SchemaDescriptor schema) {
    return schema.owner().is(RoleDescriptor.databaseOwner()) && id() != DATABASE_OWNER_ID
        ? catalog
            .database(schema.databaseId())
            .map(DatabaseDescriptor::owner)
            .orElse(schema.owner())
        : schema.owner();
  }

  /// PUBLIC, the user's role, and those that it inherits from, the nearest first.
  public List<Long> roleIds() {
    return List.copyOf(inherited);
  }

  /// Whether the user has the privileges of a role.
  public boolean has(long roleId) {
    return unrestricted || inherited.contains(roleId);
  }

  public boolean has(PredefinedRole predefined) {
    return has(predefined.id());
  }

  /// Whether the user is a member of the role, whatever the membership allows.
  public boolean isMember(RoleDescriptor other) {
    return reaches(other, Reach.MEMBER);
  }

  /// Whether the user may SET ROLE to the role, and give objects to it.
  public boolean mayBecome(RoleDescriptor other) {
    return reaches(other, Reach.SET);
  }

  public void requireToBecome(RoleDescriptor other) {
    if (!mayBecome(other)) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE, "must be able to SET ROLE \"" + other.name() + "\"");
    }
  }

  private boolean reaches(RoleDescriptor other, Reach reach) {
    if (unrestricted || role == null) {
      return unrestricted;
    }
    Set<Long> groups = reach.from(role, catalog);
    return groups.contains(other.id())
        || (other.id() == DATABASE_OWNER_ID
            && ownerOf(databaseId).filter(it -> groups.contains(it.id())).isPresent());
  }

  /// Whether the user, or a role that it is a member of, has the admin option on the role.
  public boolean administers(RoleDescriptor other) {
    return unrestricted || roles(Reach.MEMBER).anyMatch(it -> it.hasAdminOption(other.id()));
  }

  /// Returns the nearest role that has the admin option on the role and whose privileges the user
  /// has.
  public Optional<RoleDescriptor> administrator(RoleDescriptor other) {
    return roles(Reach.INHERIT).filter(it -> it.hasAdminOption(other.id())).findFirst();
  }

  /// The user's role and those that it reaches, the nearest first.
  public Stream<RoleDescriptor> roles(Reach reach) {
    return role == null
        ? Stream.empty()
        : reach.from(role, catalog).stream().map(catalog::role).flatMap(Optional::stream);
  }

  /// Whether the user has a privilege on a whole object.
  public boolean may(String privilege, Owner owner, List<Privilege> held) {
    return unrestricted
        || (owns(owner) && Privilege.ownerHas(privilege, held))
        || held.stream()
            .anyMatch(it ->
                it.columnId() == 0
                    && it.name().equals(privilege)
                    && inherited.contains(it.roleId()));
  }

  public boolean mayGrant(String privilege, int columnId, Owner owner, List<Privilege> held) {
    return owns(owner)
        || held.stream()
            .anyMatch(it ->
                it.grantable()
                    && (it.columnId() == 0 || it.columnId() == columnId)
                    && it.name().equals(privilege)
                    && inherited.contains(it.roleId()));
  }

  public boolean may(String privilege, TableDescriptor table) {
    return holds(privilege, table)
        && reachesBack(privilege, table, (then, old) -> then.may(privilege, old));
  }

  /// Whether a privilege of today covers the time that is read; see [PastRead#shows].
  private boolean reachesBack(
      String privilege, TableDescriptor table, BiPredicate<Rights, TableDescriptor> held) {
    return past == null || !privilege.equals("select") || past.shows(table, this, held);
  }

  private boolean holds(String privilege, TableDescriptor table) {
    TableDescriptor now = governing(table);
    return isOpen(table)
        && (in(table.databaseId()).may(privilege, now.owner(), now.properties().privileges())
            || mayOnAllData(privilege));
  }

  private boolean mayOnAllData(String privilege) {
    return switch (privilege) {
      case "select" -> has(PredefinedRole.READ_ALL_DATA);
      case "insert", "update", "delete" -> has(PredefinedRole.WRITE_ALL_DATA);
      case Privilege.MAINTAIN -> has(PredefinedRole.MAINTAIN);
      default -> false;
    };
  }

  /// Whether the user has MAINTAIN on the table by a grant or by `pg_maintain`, and not merely as
  /// its owner.
  public boolean isMaintainer(TableDescriptor table) {
    return (isOpen(table) && has(PredefinedRole.MAINTAIN))
        || granted(Privilege.MAINTAIN, table).findAny().isPresent();
  }

  /// Whether the user has the privilege on the table or on this column of it.
  public boolean mayOnColumn(String privilege, TableDescriptor table, int columnId) {
    return (past == null || past.isOpen(table, columnId))
        && (holds(privilege, table)
            || granted(privilege, table).anyMatch(it -> it.columnId() == columnId))
        && reachesBack(privilege, table, (then, old) -> then.mayOnColumn(privilege, old, columnId));
  }

  /// Whether the user has the privilege on the table or on any column of it.
  public boolean mayOnAnyColumn(String privilege, TableDescriptor table) {
    return holdsOnAnyColumn(privilege, table)
        && reachesBack(privilege, table, (then, old) -> then.mayOnAnyColumn(privilege, old));
  }

  private boolean holdsOnAnyColumn(String privilege, TableDescriptor table) {
    // A grant outlives the column that was dropped, and must not count then.
    return holds(privilege, table)
        || granted(privilege, table)
            .anyMatch(it ->
                governing(table)
                    .findColumn(it.columnId())
                    .filter(column -> column.state().isPublic())
                    .isPresent());
  }

  private Stream<Privilege> granted(String privilege, TableDescriptor table) {
    Set<Long> roles = in(table.databaseId()).inherited;
    return governing(table).properties().privileges().stream()
        .filter(it -> it.name().equals(privilege) && roles.contains(it.roleId()) && isOpen(table));
  }

  public boolean may(String privilege, SequenceDescriptor sequence) {
    SequenceDescriptor now = governing(sequence);
    return isOpen(sequence)
        && (may(privilege, now.owner(), now.privileges()) || mayOnAllData(privilege));
  }

  public boolean may(String privilege, RoutineDescriptor routine) {
    RoutineDescriptor now = governing(routine);
    return isOpen(routine)
        && may(privilege, now.owner(), now.privileges())
        && (past == null || past.lendsAsThen(routine, this));
  }

  /// Whether the user may call a function of the library in its database.
  public boolean mayCall(Function function) {
    return unrestricted
        || may("execute", BuiltInGrants.OWNER, installations().privileges(function));
  }

  public void requireToCall(Function function) {
    if (!mayCall(function)) {
      throw denied(
          function.kind() == Function.Kind.AGGREGATE ? "aggregate" : "function", function.name());
    }
  }

  /// Whether the user may name a built-in type in a definition.
  public boolean mayUseBuiltIn(SqlType type) {
    return may("usage", BuiltInGrants.OWNER, installations().privileges(type));
  }

  private Installations installations() {
    return catalog
        .database(databaseId)
        .map(DatabaseDescriptor::installations)
        .orElse(Installations.NONE);
  }

  /// Whether the user may name the type in a definition.
  public boolean mayUse(TypeDescriptor type) {
    // A multirange type has the privileges of its range type.
    if (type.type().user() instanceof RangeDefinition half
        && half.isMultirange()
        && catalog().relation(half.range().oid()).orElse(null) instanceof TypeDescriptor range) {
      return mayUse(range);
    }
    return may("usage", type.owner(), type.privileges());
  }

  /// Whether the user may define routines and run DO blocks in the language.
  public boolean mayUseLanguage(String language, DatabaseDescriptor database) {
    return unrestricted
        || database.languages().of(language).stream()
            .anyMatch(it -> inherited.contains(it.roleId()));
  }

  public boolean may(String privilege, SchemaDescriptor schema) {
    SchemaDescriptor now = governing(schema);
    return may(privilege, owner(now), now.privileges())
        || (privilege.equals("usage")
            && (has(PredefinedRole.READ_ALL_DATA) || has(PredefinedRole.WRITE_ALL_DATA)));
  }

  /// Whether the user may look into the schema. A temporary schema belongs to a session, not to a
  /// role, so the caller must check that it is the session's own.
  public boolean mayUse(SchemaDescriptor schema) {
    return schema.isTemporary() || may("usage", schema);
  }

  public boolean may(String privilege, DatabaseDescriptor database) {
    DatabaseDescriptor now =
        past == null ? database : catalog.database(database.id()).orElse(database);
    return may(privilege, now.owner(), now.privileges());
  }
}
