package io.massifdb.kvapi;

/// A read's response to another transaction's lock or intent: wait, fail at once, or skip the row.
public enum WaitPolicy {
  WAIT,
  NO_WAIT,
  SKIP_LOCKED
}
