package io.massifdb.expression.call;

/// Port to advisory locks, whose keys applications choose.
public interface AdvisoryLocks {
  /// A lock key: one 64-bit number or a pair of 32-bit numbers. The two kinds never conflict.
  record Name(boolean pair, long value) {}

  /// Takes a lock.
  ///
  /// @param session held until it is given back or the session ends; else until the transaction
  ///   ends
  /// @param wait false: give up at once when somebody else has it
  /// @return whether it was taken
  boolean lock(Name name, boolean shared, boolean session, boolean wait);

  /// Releases a session-level lock. Warns and returns false if the session does not hold it.
  boolean unlock(Name name, boolean shared);

  void unlockAll();
}
