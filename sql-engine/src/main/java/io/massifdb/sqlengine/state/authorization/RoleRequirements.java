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
  private final AdministeredRoles management;

  RoleRequirements(DdlContext context) {
    this.context = context;
    this.rights = context.rights();
    this.management = new AdministeredRoles(rights);
  }

  public void create(SqlIdentifier name, RoleOptions options) {
    management.create(options);
    takeName(name);
    administer("grant", options.memberOf());
  }

  void rename(SqlIdentifier name, List<Ddl.AlterAction> actions) {
    manage("rename", name);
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
  void manage(String verb, SqlIdentifier name) {
    management.manage(verb, context.catalog().role(name.names.getLast()).orElse(null));
  }

  public void alter(Ddl.AlterRole alter) {
    RoleOptions options = alter.options();
    management.alter(role(alter.name()), options);
    administer("grant", options.memberOf());
    if (!options.members().isEmpty() || !options.administrators().isEmpty()) {
      administer("grant", List.of(alter.name()));
    }
  }

  void alterSettings(SqlIdentifier name) {
    management.alterSettings(role(name));
  }

  /// Whether the statement names an attribute other than the password.
  static boolean changesAttributes(RoleOptions options) {
    return options.login() != null
        || options.superuser() != null
        || options.createDatabase() != null
        || options.createRole() != null
        || options.inherit() != null
        || options.replication() != null
        || options.bypassRowSecurity() != null
        || options.connectionLimit() != null
        || options.validUntil() != null;
  }

  public void administer(Ddl.GrantRole grant) {
    administer(grant.revoke() ? "revoke" : "grant", grant.roles());
  }

  private void administer(String verb, List<SqlIdentifier> roles) {
    roles.forEach(it -> management.administer(verb, role(it)));
  }

  private RoleDescriptor role(SqlIdentifier name) {
    return context.role(context.roleName(name));
  }

  /// Checks FOR ROLE of ALTER DEFAULT PRIVILEGES.
  public void changeDefaults(List<SqlIdentifier> roles) {
    for (SqlIdentifier name : roles) {
      if (!rights.has(role(name).id())) {
        throw refusal("permission denied to change default privileges");
      }
    }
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
    long id = role(role).id();
    // These statements also affect databases, and pg_database_owner means a different role in each.
    if (!rights.has(id) || id == RoleDescriptor.DATABASE_OWNER_ID) {
      throw refusal("permission denied to " + verb + " objects");
    }
  }
}
