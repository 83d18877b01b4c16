package io.massifdb.ddl.role;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.grant.Membership;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.auth.Passwords;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.RoleOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Creates, changes and drops roles and their memberships.
public final class Roles {
  private Roles() {}

  /// @param verifier turns a password into its stored form
  public static SchemaChange create(
      Ddl.CreateRole statement, DdlContext context, UnaryOperator<String> verifier) {
    String name = last(statement.name());
    requireFree(name, context);
    RoleDescriptor fresh = RoleDescriptor.plain(context.newId().getAsLong(), name);
    RoleOptions options = statement.options();
    CatalogSnapshot catalog = context.catalog().with(changed(fresh, options, context, verifier));
    for (SqlIdentifier member : options.members()) {
      catalog = joined(fresh, false, member, context.with(catalog));
    }
    for (SqlIdentifier member : options.administrators()) {
      catalog = joined(fresh, true, member, context.with(catalog));
    }
    return withPasswordNotice(catalog, options, name);
  }

  /// A GRANT to a role named "public" would reach everybody, and SET ROLE "none" sets no role.
  private static void requireFree(String name, DdlContext context) {
    if (name.equals("public") || name.equals("none")) {
      throw new SqlException(SqlState.RESERVED_NAME, "role name \"" + name + "\" is reserved");
    }
    if (context.catalog().role(name).isPresent()) {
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

  private static CatalogSnapshot joined(
      RoleDescriptor role, boolean admin, SqlIdentifier member, DdlContext context) {
    return joined(role, context.role(context.roleName(member)), admin, context);
  }

  public static SchemaChange grant(Ddl.GrantRole statement, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (SqlIdentifier name : statement.roles()) {
      RoleDescriptor role = context.role(last(name));
      for (SqlIdentifier grantee : statement.grantees()) {
        DdlContext now = context.with(change.catalog());
        RoleDescriptor member = now.role(now.roleName(grantee));
        change = change.then(membership(statement, role, member, now));
      }
    }
    return change;
  }

  private static SchemaChange membership(
      Ddl.GrantRole statement, RoleDescriptor role, RoleDescriptor member, DdlContext context) {
    if (!statement.revoke()) {
      return SchemaChange.of(joined(role, member, statement.withOption(), context));
    }
    if (!member.isDirectMemberOf(role.id())) {
      return SchemaChange.nothing(
          context.catalog(),
          "01000",
          "role \"" + member.name() + "\" is not a member of role \"" + role.name() + "\"");
    }
    List<Membership> rest = new ArrayList<>();
    for (Membership each : member.memberOf()) {
      if (each.roleId() != role.id()) {
        rest.add(each);
      } else if (statement.optionOnly()) {
        rest.add(new Membership(role.id(), false, each.grantorId()));
      }
    }
    return SchemaChange.of(context.catalog().with(member.withMemberOf(rest)));
  }

  private static CatalogSnapshot joined(
      RoleDescriptor role, RoleDescriptor member, boolean admin, DdlContext context) {
    requireNoDatabaseOwner(role, member);
    boolean isMember =
        !role.superuser() && Rights.of(context.catalog(), role.name(), false).isMember(member);
    boolean circle = role.id() == member.id() || isMember;
    if (circle) {
      throw new SqlException(
          SqlState.INVALID_GRANT_OPERATION,
          "role \"" + role.name() + "\" is a member of role \"" + member.name() + "\"");
    }
    List<Membership> memberships = new ArrayList<>();
    boolean administers = admin;
    for (Membership each : member.memberOf()) {
      if (each.roleId() == role.id()) {
        administers |= each.admin();
      } else {
        memberships.add(each);
      }
    }
    memberships.add(new Membership(role.id(), administers, context.rights().id()));
    return context.catalog().with(member.withMemberOf(memberships));
  }

  /// A membership holds in all databases, but this role stands for the owner of one.
  private static void requireNoDatabaseOwner(RoleDescriptor group, RoleDescriptor member) {
    if (group.id() == RoleDescriptor.DATABASE_OWNER_ID) {
      throw new SqlException(
          SqlState.INVALID_GRANT_OPERATION,
          "role \"" + group.name() + "\" cannot have explicit members");
    }
    if (member.id() == RoleDescriptor.DATABASE_OWNER_ID) {
      throw new SqlException(
          SqlState.INVALID_GRANT_OPERATION,
          "role \"" + member.name() + "\" cannot be a member of any role");
    }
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
      if (other.isDirectMemberOf(role.id())) {
        catalog =
            catalog.with(
                other.withMemberOf(
                    other.memberOf().stream().filter(it -> it.roleId() != role.id()).toList()));
      }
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
    List<Membership> memberOf = new ArrayList<>(role.memberOf());
    for (SqlIdentifier group : options.memberOf()) {
      RoleDescriptor found = context.role(last(group));
      requireNoDatabaseOwner(found, role);
      memberOf.removeIf(it -> it.roleId() == found.id());
      memberOf.add(new Membership(found.id(), false, context.rights().id()));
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
