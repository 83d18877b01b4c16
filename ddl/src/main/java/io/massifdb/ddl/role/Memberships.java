package io.massifdb.ddl.role;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.grant.Membership;
import io.massifdb.catalog.privilege.Reach;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.MembershipOptions;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// Grants and revokes the memberships in one role, in the name of one grantor.
public final class Memberships {
  private final RoleDescriptor role;
  private final Grantor grantor;

  Memberships(RoleDescriptor role, Grantor grantor) {
    this.role = role;
    this.grantor = grantor;
  }

  public static SchemaChange change(Ddl.GrantRole statement, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (SqlIdentifier name : statement.roles()) {
      DdlContext now = context.with(change.catalog());
      RoleDescriptor role = now.role(last(name));
      Memberships memberships = new Memberships(role, Grantor.of(statement, role, now));
      for (SqlIdentifier grantee : statement.grantees()) {
        RoleDescriptor member = context.with(change.catalog()).role(now.roleName(grantee));
        change =
            change.then(
                statement.revoke()
                    ? memberships.revoke(member, statement.options(), change.catalog())
                    : memberships.grant(member, statement.options(), change.catalog()));
      }
      change =
          change.then(
              SchemaChange.of(
                  AdminChains.settled(role, now.catalog(), change.catalog(), statement.cascade())));
    }
    return change;
  }

  SchemaChange grant(RoleDescriptor member, MembershipOptions options, CatalogSnapshot catalog) {
    requireGrantable(member, catalog);
    if (Boolean.TRUE.equals(options.admin())) {
      AdminChains.requireNoCircle(role, grantor.id(), member, catalog);
    }
    List<Membership> held = new ArrayList<>(member.memberOf());
    if (!Each.any(held, this::isMeant)) {
      held.add(new Membership(role.id(), false, grantor.id(), member.inherit(), true, true));
    }
    held.replaceAll(it -> changed(it, options));
    if (held.equals(member.memberOf())) {
      return SchemaChange.nothing(
          catalog, "00000", described(member, "has already been granted", catalog));
    }
    return SchemaChange.of(catalog.with(member.withMemberOf(held)));
  }

  private Membership changed(Membership held, MembershipOptions options) {
    return isMeant(held)
        ? held.withOptions(options.admin(), options.inherit(), options.set())
        : held;
  }

  private SchemaChange revoke(
      RoleDescriptor member, MembershipOptions options, CatalogSnapshot catalog) {
    if (!Each.any(member.memberOf(), this::isMeant)) {
      return SchemaChange.nothing(
          catalog, "01000", described(member, "has not been granted", catalog));
    }
    List<Membership> held = new ArrayList<>(member.memberOf());
    if (options.equals(MembershipOptions.NONE)) {
      held.removeIf(this::isMeant);
    } else {
      held.replaceAll(it -> changed(it, options));
    }
    return SchemaChange.of(catalog.with(member.withMemberOf(held)));
  }

  /// A stored membership may be tied to no grantor. It answers to every administrator, or REVOKE
  /// would miss it.
  private boolean isMeant(Membership held) {
    return held.roleId() == role.id()
        && (!held.tiedToGrantor() || held.grantorId() == grantor.id());
  }

  private String described(RoleDescriptor member, String verb, CatalogSnapshot catalog) {
    return "role \"%s\" %s membership in role \"%s\" by role \"%s\""
        .formatted(member.name(), verb, role.name(), grantor.name(catalog));
  }

  private void requireGrantable(RoleDescriptor member, CatalogSnapshot catalog) {
    // A membership holds in all databases, but pg_database_owner stands for the owner of one.
    if (role.id() == RoleDescriptor.DATABASE_OWNER_ID) {
      throw ofDatabaseOwner("cannot have explicit members");
    }
    if (member.id() == RoleDescriptor.DATABASE_OWNER_ID) {
      throw ofDatabaseOwner("cannot be a member of any role");
    }
    if (role.id() == PredefinedRole.CREATE_SUBSCRIPTION.id()) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "membership in pg_create_subscription is not supported")
          .withHint("Only a superuser can create and own a subscription.");
    }
    if (Reach.MEMBER.from(role, catalog).contains(member.id())) {
      throw new SqlException(
          SqlState.INVALID_GRANT_OPERATION,
          "role \"" + role.name() + "\" is a member of role \"" + member.name() + "\"");
    }
  }

  private static SqlException ofDatabaseOwner(String predicate) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "role \"" + RoleDescriptor.DATABASE_OWNER + "\" " + predicate);
  }
}
