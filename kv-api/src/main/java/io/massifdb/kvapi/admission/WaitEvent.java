package io.massifdb.kvapi.admission;

/// The reason why a statement waits, as far as its own node can tell. If several apply, the first
/// is shown.
public enum WaitEvent {
  ADMISSION("IPC", "Admission"),
  ORACLE("IPC", "TimestampOracle"),
  RANGE_WRITE("IPC", "RangeWrite"),
  RANGE_READ("IPC", "RangeRead"),
  SCHEMA_CHANGE("IPC", "SchemaChange"),
  RETRY_BACKOFF("Timeout", "RetryBackoff"),
  SLEEP("Timeout", "PgSleep");

  private final String type;
  private final String event;

  WaitEvent(String type, String event) {
    this.type = type;
    this.event = event;
  }

  /// Returns the value for `pg_stat_activity.wait_event_type`.
  public String type() {
    return type;
  }

  public String event() {
    return event;
  }
}
