package io.massifdb.execution.operator.apply;

/// Thrown when a trial reaches something that only a real run may do.
public final class TrialEnded extends RuntimeException {
  public TrialEnded() {
    super(null, null, false, false);
  }
}
