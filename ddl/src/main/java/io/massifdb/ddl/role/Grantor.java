package io.massifdb.ddl.role;

import static io.massifdb.catalog.descriptor.RoleDescriptor.BOOTSTRAP_ID;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.RoleKeyword;
import org.apache.calcite.sql.SqlIdentifier;

/// The role in whose name a statement grants or revokes a membership. The statement concerns only
/// this grantor's grants, and they depend on its admin option.
record Grantor(long id) {
  /// The grants of the bootstrap role depend on no other.
  static final Grantor BOOTSTRAP = new Grantor(BOOTSTRAP_ID);

  static Grantor of(Ddl.GrantRole statement, RoleDescriptor role, DdlContext context) {
    SqlIdentifier named = statement.grantor();
    return named == null ? current(role, context) : named(named, statement.revoke(), role, context);
  }

  /// The grantor of a statement without GRANTED BY.
  static Grantor current(RoleDescriptor role, DdlContext context) {
    Rights rights = context.rights();
    if (rights.isUnrestricted()) {
      return BOOTSTRAP;
    }
    return rights
        .administrator(role)
        .map(it -> new Grantor(it.id()))
        .orElseThrow(() ->
            new SqlException(SqlState.INSUFFICIENT_PRIVILEGE, "no possible grantors")
                .withDetail(
                    "The current user inherits from no role with the ADMIN option on role \"%s\"."
                        .formatted(role.name())));
  }

  private static Grantor named(
      SqlIdentifier name, boolean revoke, RoleDescriptor role, DdlContext context) {
    Rights rights = context.rights();
    String written = context.roleName(name);
    if (name instanceof RoleKeyword
        && context.catalog().role(written).isEmpty()
        && rights.isUnrestricted()) {
      return BOOTSTRAP; // a trusted user without a role
    }
    RoleDescriptor named = context.role(written);
    if (!rights.has(named.id())) {
      throw revoke
          ? denied(
              "revoke privileges granted by",
              named,
              "Only roles with privileges of role \"%s\" may revoke privileges granted by this role."
                  .formatted(written))
          : denied(
              "grant privileges as",
              named,
              "Only roles with privileges of role \"%s\" may grant privileges as this role."
                  .formatted(written));
    }
    if (named.hasAdminOption(role.id())) {
      return new Grantor(named.id());
    }
    // A dump names the bootstrap role of its source, which here is a superuser like any other.
    if (named.superuser() || named.isBootstrap()) {
      return BOOTSTRAP;
    }
    if (revoke) {
      return new Grantor(named.id());
    }
    throw denied(
        "grant privileges as",
        named,
        "The grantor must have the ADMIN option on role \"" + role.name() + "\".");
  }

  private static SqlException denied(String action, RoleDescriptor grantor, String detail) {
    return new SqlException(
            SqlState.INSUFFICIENT_PRIVILEGE,
            "permission denied to " + action + " role \"" + grantor.name() + "\"")
        .withDetail(detail);
  }

  String name(CatalogSnapshot catalog) {
    return Owner.ofRole(id).name(catalog);
  }
}
