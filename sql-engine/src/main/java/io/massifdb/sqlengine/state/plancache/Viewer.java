package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.privilege.Rights;

/// The role for which a plan is made, as far as it matters to policies, and the time that it reads.
///
/// @param catalogVersion the version that the role's attributes and memberships come from
/// @param pastVersion the catalog's version at the time that is read, or [#PRESENT]. Each version
///   has its own plans, because readers of the past go back and forth between versions.
public record Viewer(String role, boolean unrestricted, long catalogVersion, long pastVersion) {
  private static final long PRESENT = -1;

  /// The viewer of the server's internal statements, which see all rows.
  public static final Viewer SERVER = new Viewer("", true, 0, PRESENT);

  public static Viewer of(Rights user) {
    return new Viewer(user.user(), user.isUnrestricted(), user.catalog().version(), PRESENT);
  }

  public Viewer reading(CatalogSnapshot past) {
    return new Viewer(role, unrestricted, catalogVersion, past.version());
  }

  /// If true, the plan's own catalog does not show whether a table has policies now.
  boolean readsPast() {
    return pastVersion != PRESENT;
  }
}
