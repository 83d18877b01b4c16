package io.massifdb.sqlengine.statement.telemetry;

/// A query id as a logger argument. JSON logs write it as a string, since many readers round 64-bit
/// numbers.
public record QueryId(long value) {
  @Override
  public String toString() {
    return Long.toString(value);
  }
}
