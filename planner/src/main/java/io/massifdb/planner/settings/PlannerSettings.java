package io.massifdb.planner.settings;

import java.util.Set;

/// Switches of the planner. They change plans, never answers.
///
/// @param joinReorderLimit up to so many relations a join is ordered by the bushy search; above it
///   greedily
/// @param flowRowsMin a scan of fewer rows gets no flows; 0 asks for them whatever they cost
/// @param shuffleRowsMin the same for shuffles, of the smaller side of a join and of groups
/// @param machines on so many the cluster runs; 0 when it cannot shuffle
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
