package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The spans in which new leaseholders have asked this gateway for its row locks. A grant that was
 * on its way then is missing from the answer. An entry lasts only as long as an earlier moment is
 * in use. Thread-safe.
 */
public final class ReclaimHistory {
  private final ReentrantLock lock = new ReentrantLock();
  private volatile Moment last = new Moment();

  private record Reclaim(KeySpan span, Moment after) {}

  /** To be taken before a lock is asked for, and consulted after its grant has been listed. */
  public static final class Moment {
    private volatile @Nullable Reclaim next;

    public boolean precedesReclaimOf(Key key) {
      for (Reclaim each = next; each != null; each = each.after.next) {
        if (each.span.contains(key)) {
          return true;
        }
      }
      return false;
    }
  }

  public Moment now() {
    return last;
  }

  /** To be called before the locks are collected. */
  public void add(KeySpan span) {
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
