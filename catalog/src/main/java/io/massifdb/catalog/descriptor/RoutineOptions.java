package io.massifdb.catalog.descriptor;

import java.util.List;

/// The options that ALTER FUNCTION can change.
///
/// @param rows the estimated size of a set; 0 for a routine that returns none
/// @param settings the SET clauses
public record RoutineOptions(
    Volatility volatility,
    boolean strict,
    boolean securityDefiner,
    boolean leakproof,
    Parallel parallel,
    double cost,
    double rows,
    List<DefaultSetting> settings) {
  /// For how long the same arguments give the same result.
  public enum Volatility {
    VOLATILE,
    STABLE,
    IMMUTABLE
  }

  /// Only shown: a routine always runs on the node of its session.
  public enum Parallel {
    UNSAFE,
    RESTRICTED,
    SAFE
  }

  public RoutineOptions {
    settings = List.copyOf(settings);
  }

  /// Returns the defaults of CREATE FUNCTION.
  public static RoutineOptions initial(boolean returnsSet) {
    return new RoutineOptions(
        Volatility.VOLATILE,
        false,
        false,
        false,
        Parallel.UNSAFE,
        100,
        returnsSet ? 1000 : 0,
        List.of());
  }
}
