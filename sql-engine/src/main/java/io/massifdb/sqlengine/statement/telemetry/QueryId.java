package io.massifdb.sqlengine.statement.telemetry;

/** As an argument of a logger. JSON gets it as a string, since many readers round 64 bits. */
public record QueryId(long value) {
  @Override
  public String toString() {
    return Long.toString(value);
  }
}
