package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.privilege.Rights;

/**
 * For whom a plan is made, as far as policies can tell.
 *
 * @param catalogVersion from which the role's attributes and memberships come
 * @param readsPast then the plan's own catalog does not show whether a table has policies today
 */
public record Viewer(String role, boolean unrestricted, long catalogVersion, boolean readsPast) {
  /** The statements that the server runs for itself, which see all rows. */
  public static final Viewer SERVER = new Viewer("", true, 0, false);

  public static Viewer of(Rights user, boolean readsPast) {
    return new Viewer(user.user(), user.isUnrestricted(), user.catalog().version(), readsPast);
  }
}
