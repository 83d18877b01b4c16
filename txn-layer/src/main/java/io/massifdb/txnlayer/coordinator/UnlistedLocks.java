package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.footprint.LossMark;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The row locks that must last until the commit, but are too many for [HeldLocks] to list. They
/// can be neither reclaimed nor confirmed one by one, so the commit rules out both ways to lose
/// them (ADR 0128):
///
/// - A lease began without a handover, and its leaseholder asked this gateway for the locks there.
/// - A leaseholder went on without this gateway's answer, and raised its [LossMark] first.
///
/// Confined to the transaction's thread, except [#reclaimed].
final class UnlistedLocks {
  /// The span from the first locked key to the last, by index.
  private final Map<Key, KeySpan> spans = new ConcurrentHashMap<>();

  private volatile boolean lost;

  void add(Key key) {
    spans.merge(Keys.indexPrefix(key), KeySpan.of(key), KeySpan::hull);
  }

  Collection<KeySpan> spans() {
    return spans.values();
  }

  boolean isEmpty() {
    return spans.isEmpty();
  }

  /// Called when the transaction no longer relies on any of these locks.
  void clear() {
    spans.clear();
    lost = false;
  }

  /// Called when a new leaseholder asks for the locks in its range.
  void reclaimed(KeySpan range) {
    if (spans.values().stream().anyMatch(range::overlaps)) {
      lost = true;
    }
  }

  /// Throws unless all these locks were held until now.
  void confirm(Gateway gateway, TransactionId id) {
    if (lost || id.begin().value() <= mark(gateway)) {
      throw Refusals.exception(Answer.Refused.LOCK_LOST);
    }
  }

  private static long mark(Gateway gateway) {
    try {
      return new LossMark(gateway.sender(), gateway.self(), gateway.limits().requestBudget())
          .read();
    } catch (TimestampUnavailableException e) {
      throw new TransactionUnavailableException(
          "the transaction's row locks cannot be confirmed: " + e.getMessage());
    }
  }
}
