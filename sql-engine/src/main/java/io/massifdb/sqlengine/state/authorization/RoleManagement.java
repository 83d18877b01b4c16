package io.massifdb.sqlengine.state.authorization;

import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.sqlfrontend.tree.Ddl.RoleOptions;
import org.jspecify.annotations.Nullable;

/// Decides which roles a role other than a superuser may manage. PostgreSQL 16 narrowed the reach
/// of CREATEROLE, so the cluster's version chooses the rules. Each method throws 42501.
sealed interface RoleManagement permits EveryRole, AdministeredRoles {
  void create(RoleOptions options);

  void alter(RoleDescriptor role, RoleOptions options);

  void alterSettings(RoleDescriptor role);

  /// @param verb `rename`, `drop` or `comment on`
  /// @param role null if it does not exist, which the statement reports itself
  void manage(String verb, @Nullable RoleDescriptor role);

  /// Checks a change of the role's members.
  ///
  /// @param verb `grant` or `revoke`
  void administer(String verb, RoleDescriptor role);
}
