package io.massifdb.ddl.lock;

import java.util.List;

/// The owners that a [LockCall] has asked for.
record LockAnswer(List<List<LockAnswer.Owner>> entries) {
  /// @param identity its name at the deadlock detector; 0 if it has none
  record Owner(int number, long identity) {}
}
