package io.massifdb.planner.settings;

import java.util.Set;

/// The planner's settings. They change plans, never results.
///
/// @param joinReorderLimit joins of up to this many relations are ordered by a bushy search, larger
///   ones greedily
/// @param flowRowsMin a scan of fewer rows gets no flows; 0 forces flows whatever they cost
/// @param shuffleRowsMin the same for shuffles, compared with the smaller side of a join or the
///   number of groups
/// @param machines the number of machines in the cluster; 0 if it cannot shuffle
public record PlannerSettings(
    int joinReorderLimit,
    int flowRowsMin,
    int shuffleRowsMin,
    int machines,
    Set<Technique> forbidden) {
  public static final PlannerSettings DEFAULT = without();

  public PlannerSettings {
    forbidden = Set.copyOf(forbidden);
  }

  public static PlannerSettings without(Technique... forbidden) {
    return new PlannerSettings(8, 10_000, 50_000, 0, Set.of(forbidden));
  }

  public boolean allows(Technique technique) {
    return !forbidden.contains(technique);
  }
}
