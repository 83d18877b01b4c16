package io.massifdb.kvapi.admission;

import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Waits;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.trace.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongSupplier;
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
  private static final Comparator<Contention> BY_TIME = Comparator.comparingLong(Contention::nanos);

  /** A later holder of a key gets the blame for the whole wait once it has held for so long. */
  private static final long TAKES_OVER_NANOS = 1_000_000_000;

  /** Of work that belongs to no session; it keeps nothing. */
  static final WaitAccount NOBODY = new WaitAccount(false);

  private final boolean keeps;
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicIntegerArray threads = new AtomicIntegerArray(EVENTS.size());
  private volatile long lockNanos;
  private volatile long consensusNanos;
  private volatile long oracleNanos;
  private volatile long totalNanos;
  private volatile @Nullable TableWait tables;
  private volatile LongSupplier tablesWaited = () -> 0;
  private volatile @Nullable Function<TableWait, Work.Scope> tableWatcher;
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
   * @param waits one for each key, of the longest few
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
      Contention whole = next;
      for (Contention earlier : waits) {
        if (earlier.key().equals(next.key())) {
          all.remove(earlier);
          boolean takesOver =
              next.other() != null && next.nanos() >= Math.min(earlier.nanos(), TAKES_OVER_NANOS);
          whole = (takesOver ? next : earlier).lasting(earlier.nanos() + next.nanos());
        }
      }
      all.add(whole);
      if (all.size() > KEYS_MAX) {
        all.remove(Collections.min(all, BY_TIME));
      }
      if (next.kind() == Contention.Kind.GAVE_UP) {
        return new Met(all, next.lasting(whole.nanos()), changed);
      }
      return new Met(
          all, refused != null && refused.key().equals(next.key()) ? null : refused, changed);
    }

    public @Nullable Contention longest() {
      return waits.stream().max(BY_TIME).orElse(null);
    }
  }

  public WaitAccount() {
    this(true);
  }

  private WaitAccount(boolean keeps) {
    this.keeps = keeps;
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
    threads.incrementAndGet(slot(event));
    return totalNanos;
  }

  /** The wait is over, and so much of it was spent on each cause. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // under the lock
  public void end(WaitEvent event, long begun, Waits spent) {
    if (!keeps) {
      return;
    }
    threads.decrementAndGet(slot(event));
    long sum = spent.lockNanos() + spent.consensusNanos() + spent.oracleNanos();
    if (sum == 0) {
      return;
    }
    lock.lock();
    try {
      long fresh = sum - (totalNanos - begun);
      if (fresh > 0) {
        double share = (double) fresh / sum;
        lockNanos += (long) (spent.lockNanos() * share);
        consensusNanos += (long) (spent.consensusNanos() * share);
        oracleNanos += (long) (spent.oracleNanos() * share);
        totalNanos = lockNanos + consensusNanos + oracleNanos;
      }
    } finally {
      lock.unlock();
    }
  }

  @SuppressWarnings("EnumOrdinal") // an index that never leaves this object
  private static int slot(WaitEvent event) {
    return event.ordinal();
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
    TableWait wait = new TableWait(kind, wanted, version, clock.wallMillis());
    tablesWaited = () -> clock.monotonicNanos() - since;
    tables = wait;
    Function<TableWait, Work.Scope> watcher = tableWatcher;
    Work.Scope watched = watcher == null ? () -> {} : watcher.apply(wait);
    Span span = Span.current().detached("table wait");
    return () -> {
      span.close();
      watched.close();
      tables = null;
      end(WaitEvent.SCHEMA_CHANGE, begun, new Waits(clock.monotonicNanos() - since, 0, 0));
    };
  }

  /** The watcher is told of each wait for tables; what it returns is closed at the wait's end. */
  public void watchTables(Function<TableWait, Work.Scope> watcher) {
    tableWatcher = watcher;
  }

  // ---- the present

  /** Null while no thread waits. */
  public @Nullable WaitEvent event() {
    return EVENTS.stream().filter(event -> threads.get(slot(event)) > 0).findFirst().orElse(null);
  }

  public @Nullable TableWait tableWait() {
    return tables;
  }

  /** How long the present wait for tables has lasted; 0 if there is none. */
  public long tableWaitNanos() {
    return tables == null ? 0 : tablesWaited.getAsLong();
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

  /** Whether a row lock was waited for since the last {@link #takeMet}. */
  public boolean hasWaitedForRow() {
    Met known = met;
    return known != null && !known.waits().isEmpty();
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
