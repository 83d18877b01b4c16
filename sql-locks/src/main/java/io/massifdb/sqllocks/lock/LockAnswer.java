package io.massifdb.sqllocks.lock;

import java.util.List;

/// The answer to a [LockCall]: a list of owners for each of its entries.
record LockAnswer(List<List<LockAnswer.Owner>> entries) {
  /// @param identity the owner's id in the waits-for graph, or 0 if it has none
  record Owner(int number, long identity) {}
}
