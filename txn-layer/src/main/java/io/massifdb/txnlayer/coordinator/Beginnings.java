package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Transactions that begin with a request to a range, which draws B and may hold a lock under it
 * before this gateway hears of it. Who asks for such a holder meanwhile must not be told that it
 * has ended. Its B is younger than every transaction that had begun here when the request was sent;
 * what began and ended here since is remembered, so that the ended are not taken for it.
 * Thread-safe; guarded by {@code lock}.
 */
final class Beginnings {
  private final ReentrantLock lock = new ReentrantLock();

  /** For each request on its way the youngest transaction that had begun before, counted. */
  private final TreeMap<TransactionId, Integer> sentAfter = new TreeMap<>();

  private final TreeSet<TransactionId> endedSince = new TreeSet<>();
  private TransactionId youngest = new TransactionId(Timestamp.ZERO);

  /** A request on its way, until it is closed: after its transaction was registered, if it was. */
  interface OnItsWay extends AutoCloseable {
    @Override
    void close();
  }

  OnItsWay send() {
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
      if (isYoungEnough(id)) {
        endedSince.add(id);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Of an id that is not registered: may it be one whose answer is still on its way? */
  boolean mayHold(TransactionId id) {
    lock.lock();
    try {
      return isYoungEnough(id) && !endedSince.contains(id);
    } finally {
      lock.unlock();
    }
  }

  private boolean isYoungEnough(TransactionId id) {
    return !sentAfter.isEmpty() && id.compareTo(sentAfter.firstKey()) > 0;
  }
}
