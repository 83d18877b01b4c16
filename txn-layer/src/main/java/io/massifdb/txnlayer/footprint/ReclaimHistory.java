package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Records the spans for which new leaseholders have asked this gateway to list its row locks. A
/// grant that was in flight at that time is missing from the list, and must be requested again. An
/// entry stays in memory only while an earlier [Moment] is referenced. Thread-safe.
public final class ReclaimHistory {
  private final ReentrantLock lock = new ReentrantLock();
  private volatile Moment last = new Moment();

  private record Reclaim(KeySpan span, Moment after) {}

  /// A point in this history. Take it before requesting a lock, and check it after recording the
  /// grant.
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

  /// Must be called before the locks are listed.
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
