package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The spans in which new leaseholders have asked this gateway for its row locks. A grant that was
 * on its way then is missing from the answer. An entry lasts only as long as an earlier moment is
 * in use. Thread-safe.
 */
final class ReclaimHistory {
  private final ReentrantLock lock = new ReentrantLock();
  private volatile Moment last = new Moment();

  private record Reclaim(KeySpan span, Moment after) {}

  /** To be taken before a lock is asked for, and consulted after its grant has been listed. */
  static final class Moment {
    private volatile @Nullable Reclaim next;

    boolean precedesReclaimOf(Key key) {
      for (Reclaim each = next; each != null; each = each.after.next) {
        if (each.span.contains(key)) {
          return true;
        }
      }
      return false;
    }
  }

  Moment now() {
    return last;
  }

  /** To be called before the locks are collected. */
  void add(KeySpan span) {
    lock.lock();
    try {
      Moment after = new Moment();
      last.next = new Reclaim(span, after);
      last = after;
    } finally {
      lock.unlock();
    }
  }
}
