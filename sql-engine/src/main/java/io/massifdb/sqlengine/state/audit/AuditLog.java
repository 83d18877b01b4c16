package io.massifdb.sqlengine.state.audit;

/// Where a node records security events. Thread-safe.
public interface AuditLog extends AutoCloseable {
  AuditLog OFF = _ -> {};

  /// Appends the event with the current time. May wait for the disk; never throws.
  void record(AuditEvent event);

  @Override
  default void close() {}
}
