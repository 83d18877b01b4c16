package io.massifdb.planner.cost;

/// The cost of a plan, in the unit of [JoinCosts].
///
/// @param startup the cost until the first row is delivered
/// @param total the cost until the last row is delivered
public record Cost(double startup, double total) {
  static Cost blocking(double total) {
    return new Cost(total, total);
  }

  /// The cost until a share of the rows is delivered.
  public double until(double share) {
    return startup + (total - startup) * Math.min(1, share);
  }

  /// @param once work before the first row
  /// @param spread work that is spread evenly over the rows
  Cost plus(double once, double spread) {
    return new Cost(startup + once, total + once + spread);
  }
}
