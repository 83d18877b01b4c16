package io.massifdb.planner.cost;

/// What a plan costs, in the unit of [JoinCosts].
///
/// @param startup until the first row is delivered
/// @param total until the last one is
public record Cost(double startup, double total) {
  /// The cost of a plan that does all its work before it delivers a row.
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
