package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.CatalogSnapshot;

/// A plan that one session keeps, with the catalog and settings for which [SessionPlans#isCurrent]
/// last found it valid.
public final class KeptPlan {
  public final PlanCache.Key key;
  public final String role;

  /// Whether it was made under a committed catalog, so that its dependencies can be checked against
  /// another version.
  public final boolean committed;

  private PlannedStatement plan;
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

  /// Takes the same plan as it is under a later catalog. With its old version, each run would
  /// compare the tables that it locks late with their old descriptors.
  public void moveTo(PlannedStatement valid, CatalogSnapshot later) {
    plan = valid;
    catalog = later;
  }
}
