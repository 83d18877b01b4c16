package io.massifdb.kvapi;

/// What a read does at another transaction's lock or intent: wait, fail at once, or skip the row.
public enum WaitPolicy {
  WAIT,
  NO_WAIT,
  SKIP_LOCKED
}
