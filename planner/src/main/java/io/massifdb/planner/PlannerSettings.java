package io.massifdb.planner;

import java.util.Set;

/// Switches of the planner. They change plans, never answers.
///
/// @param joinReorderLimit up to so many relations a join is ordered by the bushy search; above it
///   greedily
/// @param flowRowsMin a scan of fewer rows gets no flows; 0 asks for them whatever they cost

public record PlannerSettings(int joinReorderLimit, int flowRowsMin, Set<Technique> forbidden) {
  public static final PlannerSettings DEFAULT = without();

  public PlannerSettings {
    forbidden = Set.copyOf(forbidden);
  }

  public static PlannerSettings without(Technique... forbidden) {
    return new PlannerSettings(8, 10_000, Set.of(forbidden));
  }

  public boolean allows(Technique technique) {
    return !forbidden.contains(technique);
  }
}
