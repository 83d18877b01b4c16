package io.massifdb.rangestore.loop;

/// Stops the node after a fatal error of the store (failed fsync, corrupt log, broken invariant).
/// Called once.
@FunctionalInterface
public interface StoreFailure {
  void failed(String message, Throwable cause);
}
