package io.massifdb.sqlengine.transaction.user;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.auth.Authentication;
import org.jspecify.annotations.Nullable;

/// The user who logged in.
///
/// @param role the role at login; null only if the server itself works for a stored owner whose
///   name no role has
/// @param byPassword whether the user has proved to know the role's password
public record Login(String name, @Nullable RoleDescriptor role, boolean byPassword) {
  /// @throws SqlException 28000 when the user may not log in, or the role is no longer the one
  ///   whose password was checked
  public static Login of(String name, Authentication authentication, CatalogSnapshot catalog) {
    return switch (authentication) {
      case Authentication.Internal _ -> new Login(name, catalog.role(name).orElse(null), false);
      case Authentication.Trust _ -> new Login(name, admitted(name, catalog), false);
      case Authentication.Password(String verifier) -> {
        RoleDescriptor role = admitted(name, catalog);
        if (!verifier.equals(role.scramVerifier())) {
          throw refused(name, "was changed or dropped during authentication");
        }
        yield new Login(name, role, true);
      }
    };
  }

  /// Returns the role under which a client of this name may work.
  ///
  /// @throws SqlException 28000 if there is no such role, or it lacks LOGIN
  public static RoleDescriptor admitted(String name, CatalogSnapshot catalog) {
    RoleDescriptor role = catalog.role(name).orElseThrow(() -> refused(name, "does not exist"));
    if (!role.login()) {
      throw refused(name, "is not permitted to log in");
    }
    return role;
  }

  private static SqlException refused(String name, String why) {
    return new SqlException(
        SqlState.INVALID_AUTHORIZATION_SPECIFICATION, "role \"" + name + "\" " + why);
  }

  /// Whether the user may do everything without having a role.
  boolean trusted() {
    return role == null;
  }

  public boolean superuser() {
    return role == null || role.superuser();
  }

  /// Refuses to continue if the role was replaced. Rights are looked up by name, so the session
  /// would get those of the new role.
  void requireRoleNotReplaced(CatalogSnapshot catalog) {
    RoleDescriptor now = catalog.role(name).orElse(null);
    if (role != null && now != null && now.id() != role.id()) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: role \"" + name + "\" was replaced after this session logged in");
    }
  }
}
