package io.massifdb.kvapi.admission;

import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Waits;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.trace.Span;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * What a session waits for now, how long it has waited in all, and who was in its way. The threads
 * of its statements find it through {@link Work#waits}.
 *
 * <p>The totals only grow. Of waits that overlap the longest counts, so between two readings the
 * totals together grow by no more than the time that has passed. Thread-safe.
 */
public final class WaitAccount {
  private static final List<WaitEvent> EVENTS = List.of(WaitEvent.values());
  private static final int KEYS_MAX = 8;

  /** Of work that belongs to no session; it keeps nothing. */
  static final WaitAccount NOBODY = new WaitAccount(false);

  private final boolean keeps;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<WaitEvent, int[]> threads = new EnumMap<>(WaitEvent.class);
  private volatile long lockNanos;
  private volatile long consensusNanos;
  private volatile long oracleNanos;
  private volatile @Nullable TableWait tables;
  private volatile @Nullable LongWait longWait;

  /** Null until the statement meets somebody. */
  private volatile @Nullable Met met;

  /**
   * A wait for a lock that has outlasted a request, and goes on in the next one.
   *
   * @param sinceMillis by the wall clock
   */
  public record LongWait(Contention contention, long sinceMillis) {}

  /**
   * Who was in the way.
   *
   * @param waits one for each key, of the first few
   * @param refused the last wait that ended without the lock
   * @param changed the last row that was found changed
   */
  public record Met(
      List<Contention> waits, @Nullable Contention refused, @Nullable Contention changed) {
    private static final Met NOBODY = new Met(List.of(), null, null);

    private Met with(Contention next) {
      if (next.kind() == Contention.Kind.CHANGED) {
        return new Met(waits, refused, next);
      }
      List<Contention> all = new ArrayList<>(waits);
      long before = 0;
      for (Contention earlier : waits) {
        if (earlier.key().equals(next.key())) {
          before = earlier.nanos();
          all.remove(earlier);
        }
      }
      Contention sum =
          new Contention(
              next.kind(), next.key(), next.other(), next.shared(), before + next.nanos());
      if (all.size() < KEYS_MAX) {
        all.add(sum);
      }
      if (sum.kind() == Contention.Kind.GAVE_UP) {
        return new Met(all, sum, changed);
      }
      return new Met(
          all, refused != null && refused.key().equals(sum.key()) ? null : refused, changed);
    }
  }

  public WaitAccount() {
    this(true);
  }

  private WaitAccount(boolean keeps) {
    this.keeps = keeps;
    EVENTS.forEach(event -> threads.put(event, new int[1]));
  }

  // ---- time

  /** For locks on rows and tables, and advisory ones. */
  public long lockNanos() {
    return lockNanos;
  }

  public long consensusNanos() {
    return consensusNanos;
  }

  public long oracleNanos() {
    return oracleNanos;
  }

  /** A thread begins to wait; it must pass the result to {@link #end}. */
  public long begin(WaitEvent event) {
    if (!keeps) {
      return 0;
    }
    lock.lock();
    try {
      threads(event)[0]++;
      return total();
    } finally {
      lock.unlock();
    }
  }

  /** The wait is over, and so much of it was spent on each cause. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // under the lock
  public void end(WaitEvent event, long begun, Waits spent) {
    if (!keeps) {
      return;
    }
    lock.lock();
    try {
      threads(event)[0]--;
      long sum = spent.lockNanos() + spent.consensusNanos() + spent.oracleNanos();
      long fresh = sum - (total() - begun);
      if (fresh > 0) {
        double share = (double) fresh / sum;
        lockNanos += (long) (spent.lockNanos() * share);
        consensusNanos += (long) (spent.consensusNanos() * share);
        oracleNanos += (long) (spent.oracleNanos() * share);
      }
    } finally {
      lock.unlock();
    }
  }

  private int[] threads(WaitEvent event) {
    return Objects.requireNonNull(threads.get(event));
  }

  private long total() {
    return lockNanos + consensusNanos + oracleNanos;
  }

  /** A wait that is shown until the scope is closed, and not counted. */
  public Work.Scope during(WaitEvent event) {
    long begun = begin(event);
    return () -> end(event, begun, Waits.NONE);
  }

  /** A wait for tables, until the scope is closed. */
  public Work.Scope forTables(TableWait.Kind kind, Set<Long> wanted, long version, Clock clock) {
    if (!keeps || wanted.isEmpty()) {
      return during(WaitEvent.SCHEMA_CHANGE);
    }
    long since = clock.monotonicNanos();
    long begun = begin(WaitEvent.SCHEMA_CHANGE);
    tables = new TableWait(kind, wanted, version, clock.wallMillis());
    Span span = Span.current().detached("table wait");
    return () -> {
      span.close();
      tables = null;
      end(WaitEvent.SCHEMA_CHANGE, begun, new Waits(clock.monotonicNanos() - since, 0, 0));
    };
  }

  // ---- the present

  /** Null while no thread waits. */
  public @Nullable WaitEvent event() {
    lock.lock();
    try {
      return EVENTS.stream().filter(event -> threads(event)[0] > 0).findFirst().orElse(null);
    } finally {
      lock.unlock();
    }
  }

  public @Nullable TableWait tableWait() {
    return tables;
  }

  public @Nullable LongWait longWait() {
    return longWait;
  }

  /** A range has kept a request waiting for as long as it does, and the request goes again. */
  public void waitsOn(Contention contention, long nowMillis) {
    LongWait before = longWait;
    if (keeps) {
      longWait =
          new LongWait(
              contention,
              before != null && before.contention.key().equals(contention.key())
                  ? before.sinceMillis
                  : nowMillis - contention.nanos() / 1_000_000);
    }
  }

  public void endLongWait() {
    longWait = null;
  }

  // ---- who was in the way

  public void met(Contention contention) {
    if (!keeps) {
      return;
    }
    lock.lock();
    try {
      met = Objects.requireNonNullElse(met, Met.NOBODY).with(contention);
    } finally {
      lock.unlock();
    }
  }

  /** Since the last call; null if nobody was in the way. */
  public @Nullable Met takeMet() {
    if (met == null) {
      return null;
    }
    lock.lock();
    try {
      Met taken = met;
      met = null;
      longWait = null;
      return taken;
    } finally {
      lock.unlock();
    }
  }
}
