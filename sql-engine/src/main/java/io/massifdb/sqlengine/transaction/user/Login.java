package io.massifdb.sqlengine.transaction.user;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.auth.Authentication;
import org.jspecify.annotations.Nullable;

/// The user who logged in.
///
/// @param role the role at login; null only if the server trusts every user and this one has no
///   role
/// @param byPassword whether the user has proved to know the role's password
public record Login(String name, @Nullable RoleDescriptor role, boolean byPassword) {
  /// @throws SqlException 28000 when the role is no longer the one whose password was checked
  public static Login of(String name, Authentication authentication, CatalogSnapshot catalog) {
    RoleDescriptor role = catalog.role(name).orElse(null);
    boolean admitted =
        switch (authentication) {
          case Authentication.Trust _, Authentication.Internal _ -> true;
          case Authentication.Password(String verifier) ->
              role != null && role.login() && verifier.equals(role.scramVerifier());
        };
    if (!admitted) {
      throw new SqlException(
          SqlState.INVALID_AUTHORIZATION_SPECIFICATION,
          "role \"" + name + "\" was changed or dropped during authentication");
    }
    return new Login(name, role, authentication instanceof Authentication.Password);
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
