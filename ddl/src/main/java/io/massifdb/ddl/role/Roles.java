package io.massifdb.ddl.role;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.grant.Membership;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.pgwire.auth.Passwords;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.RoleOptions;
import io.massifdb.sqlfrontend.tree.MembershipOptions;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Creates, changes and drops roles.
public final class Roles {
  private Roles() {}

  /// @param verifier turns a password into its stored form
  public static SchemaChange create(
      Ddl.CreateRole statement, DdlContext context, UnaryOperator<String> verifier) {
    String name = last(statement.name());
    requireFree(name, context);
    RoleDescriptor fresh = RoleDescriptor.plain(context.newId().getAsLong(), name);
    RoleOptions options = statement.options();
    RoleDescriptor role = changed(fresh, options, context, verifier);
    CatalogSnapshot catalog = withCreator(role, context.with(context.catalog().with(role)));
    return withPasswordNotice(withMemberships(name, options, context.with(catalog)), options, name);
  }

  /// A role manages only the roles that it administers, so it gets that option on those that it
  /// creates. Only a superuser can revoke it.
  private static CatalogSnapshot withCreator(RoleDescriptor role, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    if (context.rights().isUnrestricted()) {
      return catalog;
    }
    catalog =
        new Memberships(role, Grantor.BOOTSTRAP)
            .grant(context.role(context.user()), new MembershipOptions(true, false, false), catalog)
            .catalog();
    List<String> words = context.values().selfGrant();
    if (words.isEmpty()) {
      return catalog;
    }
    var options = new MembershipOptions(null, words.contains("inherit"), words.contains("set"));
    return joined(role.name(), context.user(), options, context.with(catalog));
  }

  /// Applies the clauses IN ROLE, ROLE and ADMIN.
  private static CatalogSnapshot withMemberships(
      String name, RoleOptions options, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (SqlIdentifier group : options.memberOf()) {
      catalog =
          joined(context.roleName(group), name, MembershipOptions.NONE, context.with(catalog));
    }
    for (SqlIdentifier member : options.members()) {
      catalog =
          joined(name, context.roleName(member), MembershipOptions.NONE, context.with(catalog));
    }
    for (SqlIdentifier member : options.administrators()) {
      catalog =
          joined(name, context.roleName(member), MembershipOptions.ADMIN, context.with(catalog));
    }
    return catalog;
  }

  private static CatalogSnapshot joined(
      String group, String member, MembershipOptions options, DdlContext context) {
    RoleDescriptor role = context.role(group);
    return new Memberships(role, Grantor.current(role, context))
        .grant(context.role(member), options, context.catalog())
        .catalog();
  }

  /// A GRANT to a role named "public" would reach everybody, and SET ROLE "none" sets no role.
  private static void requireFree(String name, DdlContext context) {
    if (name.equals("public") || name.equals("none")) {
      throw new SqlException(SqlState.RESERVED_NAME, "role name \"" + name + "\" is reserved");
    }
    if (context.catalog().role(name).filter(context.catalog()::isListed).isPresent()) {
      throw new SqlException(SqlState.DUPLICATE_OBJECT, "role \"" + name + "\" already exists");
    }
  }

  private static SchemaChange withPasswordNotice(
      CatalogSnapshot catalog, RoleOptions options, String name) {
    String password = options.password();
    return password != null && Passwords.isEmpty(password, name)
        ? SchemaChange.nothing(
            catalog, "00000", "empty string is not a valid password, clearing password")
        : SchemaChange.of(catalog);
  }

  public static SchemaChange rename(String name, String newName, DdlContext context) {
    RoleDescriptor role = context.role(name);
    requireUnreserved(role);
    if (name.equals(context.user())) {
      throw new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "current user cannot be renamed");
    }
    requireFree(newName, context);
    // The name is the salt of an MD5 hash.
    boolean md5 = Passwords.isMd5(role.scramVerifier());
    RoleDescriptor renamed = (md5 ? role.withScramVerifier(null) : role).withName(newName);
    CatalogSnapshot catalog = Owners.renamed(name, newName, context.catalog().with(renamed));
    return md5
        ? SchemaChange.nothing(catalog, "00000", "MD5 password cleared because of role rename")
        : SchemaChange.of(catalog);
  }

  public static SchemaChange drop(RoleDescriptor role, DdlContext context) {
    if (role.name().equals(context.user())) {
      throw new SqlException(SqlState.OBJECT_IN_USE, "current user cannot be dropped");
    }
    if (isReserved(role)) {
      throw new SqlException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "cannot drop role " + role.name() + " because it is required by the database system");
    }
    Owners.requireNothing(role, context.catalog());
    CatalogSnapshot catalog = context.catalog().withoutRole(role.id());
    requireAdministrator(role, catalog);
    for (RoleDescriptor other : context.catalog().roles()) {
      if (other.id() != role.id()) {
        catalog = AdminChains.without(other, it -> it.roleId() == role.id(), catalog);
      }
    }
    List<String> granted = AdminChains.grantedBy(role, catalog);
    if (!granted.isEmpty()) {
      throw Owners.stillNeeded(role)
          .withDetail(String.join("\n", Each.map(granted, it -> "privileges for " + it)));
    }
    return SchemaChange.of(catalog);
  }

  public static SchemaChange alter(
      Ddl.AlterRole statement, DdlContext context, UnaryOperator<String> verifier) {
    RoleDescriptor role = context.role(context.roleName(statement.name()));
    requireUnreserved(role);
    CatalogSnapshot catalog =
        context.catalog().with(changed(role, statement.options(), context, verifier));
    requireAdministrator(role, catalog);
    catalog = withMemberships(role.name(), statement.options(), context.with(catalog));
    return withPasswordNotice(catalog, statement.options(), role.name());
  }

  /// Schemas refer to `pg_database_owner` by name, so renaming that role would change their owner.
  private static boolean isReserved(RoleDescriptor role) {
    return PredefinedRole.hasId(role.id()) || role.name().equals(RoleDescriptor.DATABASE_OWNER);
  }

  public static void requireUnreserved(RoleDescriptor role) {
    if (isReserved(role)) {
      throw new SqlException(
          SqlState.RESERVED_NAME,
          "role name \"" + role.name() + "\" is reserved",
          "Cannot alter reserved roles.",
          null);
    }
  }

  /// Looks the role up by id, so that the commit fails if it is demoted concurrently.
  private static boolean hasAdministrator(CatalogSnapshot catalog) {
    return catalog.roles().stream()
        .filter(Roles::isAdministrator)
        .findFirst()
        .flatMap(role -> catalog.role(role.id()))
        .isPresent();
  }

  /// Only a superuser can make another, so the last one that can log in must stay.
  private static void requireAdministrator(RoleDescriptor before, CatalogSnapshot after) {
    if (isAdministrator(before) && !hasAdministrator(after)) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "role \"" + before.name() + "\" is the last superuser that can log in",
          null,
          "Give another role SUPERUSER, LOGIN and a password first.");
    }
  }

  private static boolean isAdministrator(RoleDescriptor role) {
    return role.superuser() && role.login();
  }

  private static RoleDescriptor changed(
      RoleDescriptor role,
      RoleOptions options,
      DdlContext context,
      UnaryOperator<String> verifier) {
    String password = options.password();
    String stored = role.scramVerifier();
    if (options.passwordGiven()) {
      stored =
          password == null || Passwords.isEmpty(password, role.name())
              ? null
              : verifier.apply(password);
    }
    List<Membership> memberOf = role.memberOf();
    if (options.inherit() != null) {
      // The attribute is only a default, also for stored memberships that have no option INHERIT.
      memberOf = Each.map(memberOf, it -> it.withOptions(null, it.inherits(role.inherit()), null));
    }
    Integer limit = options.connectionLimit();
    String until = options.validUntil();
    return new RoleDescriptor(
        role.id(),
        role.name(),
        or(options.login(), role.login()),
        or(options.superuser(), role.superuser()),
        or(options.createDatabase(), role.createDatabase()),
        or(options.createRole(), role.createRole()),
        or(options.inherit(), role.inherit()),
        limit == null ? role.connectionLimit() : LoginOptions.connectionLimit(limit),
        stored,
        memberOf,
        role.version() + 1,
        role.settings(),
        until == null ? role.validUntil() : Long.valueOf(LoginOptions.validUntil(until, context)),
        or(options.replication(), role.replication()),
        or(options.bypassRowSecurity(), role.bypassRowSecurity()),
        role.comments());
  }

  private static boolean or(@Nullable Boolean given, boolean otherwise) {
    return given == null ? otherwise : given;
  }
}
