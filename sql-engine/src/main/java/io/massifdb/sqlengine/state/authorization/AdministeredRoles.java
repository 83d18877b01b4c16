package io.massifdb.sqlengine.state.authorization;

import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.sqlfrontend.tree.Ddl.RoleOptions;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides which roles a role other than a superuser may manage. CREATEROLE manages only those on
/// which it has the admin option, and passes on only the attributes that it has. Each method throws
/// 42501.
record AdministeredRoles(Rights rights) {
  /// The attributes that a role needs in order to give them to another.
  @SuppressWarnings("ImmutableEnumChecker") // method references
  private enum Attribute {
    SUPERUSER(RoleOptions::superuser, RoleDescriptor::superuser),
    CREATEDB(RoleOptions::createDatabase, RoleDescriptor::createDatabase),
    REPLICATION(RoleOptions::replication, RoleDescriptor::replication),
    BYPASSRLS(RoleOptions::bypassRowSecurity, RoleDescriptor::bypassRowSecurity);

    private final Function<RoleOptions, @Nullable Boolean> given;
    private final Predicate<RoleDescriptor> held;

    Attribute(Function<RoleOptions, @Nullable Boolean> given, Predicate<RoleDescriptor> held) {
      this.given = given;
      this.held = held;
    }
  }

  void create(RoleOptions options) {
    if (!rights.mayCreateRoles()) {
      throw denied("create role", "Only roles with the CREATEROLE attribute may create roles.");
    }
    for (Attribute it : Attribute.values()) {
      if (Boolean.TRUE.equals(it.given.apply(options)) && !has(it)) {
        throw denied("create role", onlyWith(it, "create roles with"));
      }
    }
  }

  void alter(RoleDescriptor role, RoleOptions options) {
    requireRank("alter", role);
    if (options.superuser() != null) {
      throw denied("alter role", onlyWith(Attribute.SUPERUSER, "change"));
    }
    if (!manages(role) && RoleRequirements.changesAttributes(options)) {
      throw notManaged("alter", role);
    }
    if (!manages(role) && options.passwordGiven() && role.id() != rights.id()) {
      throw denied(
          "alter role",
          "To change another role's password, the current user must have the CREATEROLE attribute"
              + " and the ADMIN option on the role.");
    }
    for (Attribute it : Attribute.values()) {
      if (it.given.apply(options) != null && !has(it)) {
        throw denied("alter role", onlyWith(it, "change"));
      }
    }
    // Setting a replication role's password would give access to every published table.
    if (options.passwordGiven() && role.replication() && !has(Attribute.REPLICATION)) {
      throw denied("alter role", onlyWith(Attribute.REPLICATION, "set the password of roles with"));
    }
  }

  void alterSettings(RoleDescriptor role) {
    requireRank("alter", role);
    if (!manages(role) && role.id() != rights.id()) {
      throw notManaged("alter", role);
    }
  }

  /// @param verb `rename`, `drop` or `comment on`
  /// @param role null if it does not exist, which the statement reports itself
  void manage(String verb, @Nullable RoleDescriptor role) {
    if (verb.equals("drop") && !rights.mayCreateRoles()) {
      throw denied(
          "drop role",
          "Only roles with the CREATEROLE attribute and the ADMIN option on the target roles may"
              + " drop roles.");
    }
    // The statement itself refuses to drop or rename the current user.
    if (role == null || (role.id() == rights.id() && !verb.equals("comment on"))) {
      return;
    }
    if (verb.equals("comment on")) {
      comment(role);
      return;
    }
    requireRank(verb, role);
    if (!manages(role)) {
      throw notManaged(verb, role);
    }
  }

  private void comment(RoleDescriptor role) {
    if (role.superuser() || !manages(role)) {
      String needed =
          role.superuser()
              ? "SUPERUSER attribute"
              : rights.mayCreateRoles()
                  ? "ADMIN option on role \"" + role.name() + "\""
                  : "CREATEROLE attribute";
      throw Authorizer.refusal("permission denied")
          .withDetail("The current user must have the " + needed + ".");
    }
  }

  /// Checks a change of the role's members.
  ///
  /// @param verb `grant` or `revoke`
  void administer(String verb, RoleDescriptor role) {
    String action = verb + " role \"" + role.name() + "\"";
    if (role.superuser()) {
      throw denied(action, onlyWith(Attribute.SUPERUSER, verb + " roles with"));
    }
    if (!rights.administers(role)) {
      throw denied(
          action,
          "Only roles with the ADMIN option on role \"%s\" may %s this role."
              .formatted(role.name(), verb));
    }
  }

  private boolean manages(RoleDescriptor role) {
    return rights.mayCreateRoles() && rights.administers(role);
  }

  private boolean has(Attribute attribute) {
    return rights.catalog().role(rights.id()).filter(attribute.held).isPresent();
  }

  private static void requireRank(String verb, RoleDescriptor role) {
    if (role.superuser()) {
      throw denied(verb + " role", onlyWith(Attribute.SUPERUSER, verb + " roles with"));
    }
  }

  private static String onlyWith(Attribute attribute, String action) {
    return "Only roles with the %s attribute may %s the %1$s attribute."
        .formatted(attribute, action);
  }

  private static SqlException notManaged(String verb, RoleDescriptor role) {
    return denied(
        verb + " role",
        "Only roles with the CREATEROLE attribute and the ADMIN option on role \"%s\" may %s this role."
            .formatted(role.name(), verb));
  }

  private static SqlException denied(String action, String detail) {
    return Authorizer.refusal("permission denied to " + action).withDetail(detail);
  }
}
