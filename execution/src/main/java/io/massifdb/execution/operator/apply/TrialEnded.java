package io.massifdb.execution.operator.apply;

/// A trial has come to something that only the real run may do.
public final class TrialEnded extends RuntimeException {
  public TrialEnded() {
    super(null, null, false, false);
  }
}
