package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.privilege.Rights;

/// The role for which a plan is made, as far as it matters to policies.
///
/// @param catalogVersion the version that the role's attributes and memberships come from
/// @param readsPast if true, the plan's own catalog does not show whether a table has policies now
public record Viewer(String role, boolean unrestricted, long catalogVersion, boolean readsPast) {
  /// The viewer of the server's internal statements, which see all rows.
  public static final Viewer SERVER = new Viewer("", true, 0, false);

  public static Viewer of(Rights user, boolean readsPast) {
    return new Viewer(user.user(), user.isUnrestricted(), user.catalog().version(), readsPast);
  }
}
