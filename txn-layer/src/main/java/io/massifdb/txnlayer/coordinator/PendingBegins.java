package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;

/// Tracks the requests in flight that ask a leaseholder to allocate a transaction's begin timestamp
/// (ADR 0027).
///
/// The leaseholder may grant a lock under that id before this gateway learns the id, so the gateway
/// must not report every unknown id as ended. Such an id is newer than all transactions that had
/// begun here when the request was sent. Transactions that have ended since are remembered, so that
/// they are not mistaken for it. Thread-safe; guarded by `lock`.
final class PendingBegins {
  private final ReentrantLock lock = new ReentrantLock();

  /// Counts the requests in flight by the newest transaction that had begun when each was sent.
  private final TreeMap<TransactionId, Integer> sentAfter = new TreeMap<>();

  private final TreeSet<TransactionId> endedSince = new TreeSet<>();
  private TransactionId youngest = new TransactionId(Timestamp.ZERO);

  /// A request in flight. Close it after registering its transaction, if one began.
  interface InFlight extends AutoCloseable {
    @Override
    void close();
  }

  InFlight send() {
    lock.lock();
    try {
      TransactionId before = youngest;
      sentAfter.merge(before, 1, Integer::sum);
      return () -> arrived(before);
    } finally {
      lock.unlock();
    }
  }

  private void arrived(TransactionId before) {
    lock.lock();
    try {
      sentAfter.computeIfPresent(before, (_, count) -> count == 1 ? null : count - 1);
      if (sentAfter.isEmpty()) {
        endedSince.clear();
      } else {
        endedSince.headSet(sentAfter.firstKey(), true).clear();
      }
    } finally {
      lock.unlock();
    }
  }

  void begun(TransactionId id) {
    lock.lock();
    try {
      if (id.compareTo(youngest) > 0) {
        youngest = id;
      }
    } finally {
      lock.unlock();
    }
  }

  void ended(TransactionId id) {
    lock.lock();
    try {
      if (isNewEnough(id)) {
        endedSince.add(id);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Returns whether an unregistered id may belong to a request that is still in flight.
  boolean mayHold(TransactionId id) {
    lock.lock();
    try {
      return isNewEnough(id) && !endedSince.contains(id);
    } finally {
      lock.unlock();
    }
  }

  private boolean isNewEnough(TransactionId id) {
    return !sentAfter.isEmpty() && id.compareTo(sentAfter.firstKey()) > 0;
  }
}
