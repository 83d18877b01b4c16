package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.concurrency.LockTable.Holder;
import io.massifdb.rangestore.concurrency.LockTable.Holding;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/// Shared speculative locks on the keys between the rows of a scan (ADR 0062). Nothing relies on
/// them, so the oldest make room for new ones. Not thread-safe.
final class GapLocks {
  /// Each write to the range looks at all of them.
  private static final int LOCKS_MAX = 128;

  private final SequencedSet<Lock> locks = new LinkedHashSet<>();

  private record Lock(TransactionId transaction, NodeId gateway, KeySpan span) {}

  void add(TransactionId transaction, NodeId gateway, KeySpan span) {
    if (locks.add(new Lock(transaction, gateway, span)) && locks.size() > LOCKS_MAX) {
      locks.removeFirst();
    }
  }

  /// Returns those to whom the writer of a key gives way. A writer that has scanned the key itself
  /// gives way to none, since two such writers would only wait for each other.
  List<Holder> before(TransactionId writer, Key key) {
    if (locks.isEmpty()) {
      return List.of();
    }
    List<Holder> holders =
        locks.stream()
            .filter(it -> it.span.contains(key))
            .map(it ->
                new Holder(
                    it.transaction,
                    LockStrength.SPECULATIVE_SHARED,
                    new Holding(it.gateway, false),
                    null))
            .toList();
    return holders.stream().anyMatch(it -> it.transaction().equals(writer)) ? List.of() : holders;
  }

  /// Returns whether the transaction had any.
  boolean drop(TransactionId transaction) {
    return locks.removeIf(it -> it.transaction.equals(transaction));
  }

  void clear() {
    locks.clear();
  }
}
