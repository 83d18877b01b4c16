package io.massifdb.systemcatalog.state;

/// A summary of durations, in milliseconds. Without any, all of it is 0.
public record Timing(long count, double total, double min, double max, double squares) {
  public Timing plus(Timing other) {
    return new Timing(
        count + other.count,
        total + other.total,
        count == 0 ? other.min : other.count == 0 ? min : Math.min(min, other.min),
        Math.max(max, other.max),
        squares + other.squares);
  }

  public double mean() {
    return count == 0 ? 0 : total / count;
  }

  /// The population standard deviation, as in PostgreSQL.
  public double deviation() {
    return count < 2 ? 0 : Math.sqrt(Math.max(0, squares / count - mean() * mean()));
  }
}
