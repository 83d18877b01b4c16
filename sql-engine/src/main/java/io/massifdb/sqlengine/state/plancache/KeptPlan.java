package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.CatalogSnapshot;

/**
 * A plan that one session keeps, and what {@link SessionPlans#isCurrent} last found it good for.
 */
public final class KeptPlan {
  public final PlanCache.Key key;
  public final String role;

  /** Made under a committed catalog, so that its dependencies can be compared with another. */
  public final boolean committed;

  private final PlannedStatement plan;
  public CatalogSnapshot catalog;
  public long settingsVersion;

  public KeptPlan(
      PlannedStatement plan,
      PlanCache.Key key,
      String role,
      boolean committed,
      CatalogSnapshot catalog,
      long settingsVersion) {
    this.plan = plan;
    this.key = key;
    this.role = role;
    this.committed = committed;
    this.catalog = catalog;
    this.settingsVersion = settingsVersion;
  }

  public PlannedStatement plan() {
    return plan;
  }
}
