package io.massifdb.sqlengine.state.authorization;

import static io.massifdb.sqlengine.state.authorization.Authorizer.refusal;

import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.privilege.Reach;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.sqlfrontend.tree.Ddl.RoleOptions;
import org.jspecify.annotations.Nullable;

/// The rules of PostgreSQL 15: CREATEROLE may alter, drop and join every role but the superusers.
record EveryRole(Rights rights) implements RoleManagement {
  private static final String OF_REPLICATION =
      "must be superuser to alter replication roles or change replication attribute";

  @Override
  public void create(RoleOptions options) {
    manage("create", null);
    if (Boolean.TRUE.equals(options.replication())) {
      throw refusal("must be superuser to create replication users");
    }
    if (Boolean.TRUE.equals(options.bypassRowSecurity())) {
      throw refusal("must be superuser to create bypassrls users");
    }
    makeNoSuperuser(options);
  }

  @Override
  public void alter(RoleDescriptor role, RoleOptions options) {
    alterSettings(role);
    if (options.replication() != null) {
      throw refusal(OF_REPLICATION);
    }
    if (options.bypassRowSecurity() != null) {
      throw refusal("must be superuser to change bypassrls attribute");
    }
    boolean passwordOnly =
        options.passwordGiven()
            && !RoleRequirements.changesAttributes(options)
            && options.memberOf().isEmpty();
    if (!rights.mayCreateRoles() && !passwordOnly) {
      throw refusal("permission denied");
    }
    makeNoSuperuser(options);
  }

  @Override
  public void alterSettings(RoleDescriptor role) {
    noSuperuser(role);
    // Setting a replication role's password would give access to every published table.
    if (role.replication() && role.id() != rights.id()) {
      throw refusal(OF_REPLICATION);
    }
    if (!rights.mayCreateRoles() && role.id() != rights.id()) {
      throw refusal("permission denied");
    }
  }

  @Override
  public void manage(String verb, @Nullable RoleDescriptor role) {
    if (!rights.mayCreateRoles()) {
      throw refusal("permission denied to " + verb + " role");
    }
    if (role != null) {
      noSuperuser(role);
    }
  }

  @Override
  public void administer(String verb, RoleDescriptor role) {
    // Otherwise an upgrade would hand pg_maintain to every role with CREATEROLE.
    boolean byAttribute = rights.mayCreateRoles() && !PredefinedRole.isNewer(role.id());
    if (!byAttribute && !canUseAdminOption(role)) {
      throw refusal("must have admin option on role \"" + role.name() + "\"");
    }
    noSuperuser(role);
  }

  /// A membership without INHERIT and SET passes on nothing, not even the group's admin options.
  private boolean canUseAdminOption(RoleDescriptor role) {
    return rights.administrator(role).isPresent()
        || rights
            .roles(Reach.SET)
            .anyMatch(it -> rights.ofRole(it.name()).administrator(role).isPresent());
  }

  private static void makeNoSuperuser(RoleOptions options) {
    if (Boolean.TRUE.equals(options.superuser())) {
      throw refusal("must be superuser to create superusers");
    }
  }

  private static void noSuperuser(RoleDescriptor role) {
    if (role.superuser()) {
      throw refusal("must be superuser to alter superusers");
    }
  }
}
