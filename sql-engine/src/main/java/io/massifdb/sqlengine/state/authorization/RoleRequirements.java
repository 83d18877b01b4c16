package io.massifdb.sqlengine.state.authorization;

import static io.massifdb.sqlengine.state.authorization.Authorizer.refusal;

import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.privilege.Ownership;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.RoleOptions;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// The privilege checks of role statements, for roles other than superusers. Even with CREATEROLE,
/// such a role may not create, alter or become a member of a superuser.
public final class RoleRequirements {
  private final DdlContext context;
  private final Rights rights;

  RoleRequirements(DdlContext context) {
    this.context = context;
    this.rights = context.rights();
  }

  public void create(SqlIdentifier name, RoleOptions options) {
    manage("create role");
    takeName(name);
    if (Boolean.TRUE.equals(options.replication())) {
      throw refusal("must be superuser to create replication users");
    }
    if (Boolean.TRUE.equals(options.bypassRowSecurity())) {
      throw refusal("must be superuser to create bypassrls users");
    }
    grantNoSuperuser(options);
  }

  void rename(SqlIdentifier name, List<Ddl.AlterAction> actions) {
    manage("rename role", name);
    for (Ddl.AlterAction action : actions) {
      if (action instanceof Ddl.AlterAction.RenameTo(SqlIdentifier newName)) {
        takeName(newName);
      }
    }
  }

  /// Refuses a name that already owns objects. A new role would inherit the objects of the trusted
  /// user of that name, who had a superuser's rights.
  private void takeName(SqlIdentifier written) {
    String name = written.names.getLast();
    if (context.catalog().role(name).isEmpty()
        && Ownership.any(context.catalog(), it -> it.isNamed(name))) {
      throw refusal(
          "must be superuser to give a role the name \"" + name + "\", which owns objects");
    }
  }

  /// Checks RENAME, DROP or COMMENT on a role.
  void manage(String action, SqlIdentifier name) {
    manage(action);
    context.catalog().role(name.names.getLast()).ifPresent(RoleRequirements::noSuperuser);
  }

  private void manage(String action) {
    if (!rights.mayCreateRoles()) {
      throw refusal("permission denied to " + action);
    }
  }

  public void alter(Ddl.AlterRole alter) {
    alterSettings(alter.name());
    if (alter.options().replication() != null) {
      throw refusal("must be superuser to alter replication roles or change replication attribute");
    }
    if (alter.options().bypassRowSecurity() != null) {
      throw refusal("must be superuser to change bypassrls attribute");
    }
    if (!rights.mayCreateRoles() && !isPasswordOnly(alter.options())) {
      throw refusal("permission denied");
    }
    grantNoSuperuser(alter.options());
  }

  void alterSettings(SqlIdentifier name) {
    RoleDescriptor role = context.role(context.roleName(name));
    noSuperuser(role);
    // Setting a replication role's password would give access to every published table.
    if (role.replication() && !role.name().equals(context.user())) {
      throw refusal("must be superuser to alter replication roles or change replication attribute");
    }
    if (!rights.mayCreateRoles() && !role.name().equals(context.user())) {
      throw refusal("permission denied");
    }
  }

  private static boolean isPasswordOnly(RoleOptions options) {
    return options.passwordGiven()
        && options.login() == null
        && options.superuser() == null
        && options.createDatabase() == null
        && options.createRole() == null
        && options.inherit() == null
        && options.connectionLimit() == null
        && options.validUntil() == null
        && options.memberOf().isEmpty();
  }

  private void grantNoSuperuser(RoleOptions options) {
    if (Boolean.TRUE.equals(options.superuser())) {
      throw refusal("must be superuser to create superusers");
    }
    options.memberOf().forEach(group -> noSuperuser(context.role(group.names.getLast())));
  }

  private static void noSuperuser(RoleDescriptor role) {
    if (role.superuser()) {
      throw refusal("must be superuser to alter superusers");
    }
  }

  public void administer(List<SqlIdentifier> roles) {
    for (SqlIdentifier name : roles) {
      RoleDescriptor role = context.role(name.names.getLast());
      if (!rights.mayCreateRoles() && !rights.administers(role)) {
        throw refusal("must have admin option on role \"" + role.name() + "\"");
      }
      noSuperuser(role);
    }
  }

  public void memberOf(List<SqlIdentifier> roles) {
    roles.forEach(role -> context.requireMember(context.roleName(role)));
  }

  public void owned(Ddl.Owned owned) {
    SqlIdentifier newOwner = owned.newOwner();
    owned.roles().forEach(role -> privilegesOf(role, newOwner == null ? "drop" : "reassign"));
    if (newOwner != null) {
      // A view reads with its owner's rights, so giving one away would borrow those rights.
      privilegesOf(newOwner, "reassign");
    }
  }

  private void privilegesOf(SqlIdentifier role, String verb) {
    long id = context.role(context.roleName(role)).id();
    // These statements also affect databases, and pg_database_owner means a different role in each.
    if (!rights.has(id) || id == RoleDescriptor.DATABASE_OWNER_ID) {
      throw refusal("permission denied to " + verb + " objects");
    }
  }
}
