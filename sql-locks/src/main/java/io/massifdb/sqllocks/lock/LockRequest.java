package io.massifdb.sqllocks.lock;

/// A lock in one mode.
public record LockRequest(LockName name, LockMode mode) {
  public boolean conflictsWith(LockRequest other) {
    return name.equals(other.name) && mode.conflictsWith(other.mode);
  }

  /// Whether gateways may hold a conflicting lock that no queue shows.
  boolean needsBarrier() {
    return name.hasFastPath() && mode.isStrong();
  }
}
