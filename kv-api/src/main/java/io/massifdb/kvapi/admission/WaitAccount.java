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
import org.jspecify.annotations.Nullable;

/// Tracks what a session is waiting for, its total wait times, and the transactions that blocked
/// it. The threads of its statements find it through [Work#waits].
///
/// The totals only grow. Among overlapping waits only the longest counts, so the sum of the totals
/// never grows faster than real time. Thread-safe.
public final class WaitAccount {
  private static final List<WaitEvent> EVENTS = List.of(WaitEvent.values());
  private static final int KEYS_MAX = 8;
  private static final Comparator<Contention> BY_TIME = Comparator.comparingLong(Contention::nanos);

  /// A later holder of a key is blamed for the whole wait once it has blocked for this long.
  private static final long TAKES_OVER_NANOS = 1_000_000_000;

  /// The account of work that belongs to no session. It records nothing.
  static final WaitAccount NOBODY = new WaitAccount(false);

  private final boolean keeps;
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicIntegerArray threads = new AtomicIntegerArray(EVENTS.size());
  private volatile long lockNanos;
  private volatile long consensusNanos;
  private volatile long oracleNanos;
  private volatile long totalNanos;
  private volatile @Nullable TableWait tables;
  private volatile @Nullable Function<TableWait, Work.Scope> tableWatcher;
  private volatile @Nullable LongWait longWait;

  /// Null until the statement conflicts with another transaction.
  private volatile @Nullable Conflicts met;

  /// A lock wait that outlasted one request and continues in the next.
  ///
  /// @param sinceMillis the wall-clock time at which the wait began
  public record LongWait(Contention contention, long sinceMillis) {}

  /// The conflicts that a statement has had.
  ///
  /// @param waits the longest few waits, one per key
  /// @param refused the last wait that ended without the lock
  /// @param changed the last row that was found changed
  public record Conflicts(
      List<Contention> waits, @Nullable Contention refused, @Nullable Contention changed) {
    private static final Conflicts NOBODY = new Conflicts(List.of(), null, null);

    private Conflicts with(Contention next) {
      if (next.kind() == Contention.Kind.CHANGED) {
        return new Conflicts(waits, refused, next);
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
        return new Conflicts(all, next.lasting(whole.nanos()), changed);
      }
      return new Conflicts(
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

  /// Returns the time spent waiting for row, table and advisory locks.
  public long lockNanos() {
    return lockNanos;
  }

  public long consensusNanos() {
    return consensusNanos;
  }

  public long oracleNanos() {
    return oracleNanos;
  }

  /// A thread begins to wait; it must pass the result to [#end].
  public long begin(WaitEvent event) {
    if (!keeps) {
      return 0;
    }
    threads.incrementAndGet(slot(event));
    return totalNanos;
  }

  /// Ends a wait. `spent` divides its duration among the causes.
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

  /// Shows the event until the scope is closed, without adding to the totals.
  public Work.Scope during(WaitEvent event) {
    long begun = begin(event);
    return () -> end(event, begun, Waits.NONE);
  }

  /// Records a wait for tables that lasts until the scope is closed.
  public Work.Scope forTables(TableWait.Kind kind, Set<Long> wanted, Clock clock) {
    if (!keeps || wanted.isEmpty()) {
      return during(WaitEvent.SCHEMA_CHANGE);
    }
    long since = clock.monotonicNanos();
    long begun = begin(WaitEvent.SCHEMA_CHANGE);
    TableWait wait = new TableWait(kind, wanted, clock.wallMillis());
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

  /// Calls the watcher for each wait for tables, and closes its result when the wait ends.
  public void watchTables(Function<TableWait, Work.Scope> watcher) {
    tableWatcher = watcher;
  }

  // ---- current waits

  /// Null while no thread waits.
  public @Nullable WaitEvent event() {
    return EVENTS.stream().filter(event -> threads.get(slot(event)) > 0).findFirst().orElse(null);
  }

  public @Nullable TableWait tableWait() {
    return tables;
  }

  public @Nullable LongWait longWait() {
    return longWait;
  }

  /// Records that a request has waited at a range for the maximum time and is being resent.
  public void continueLongWait(Contention contention, long nowMillis) {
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

  // ---- blocking transactions

  public void recordConflict(Contention contention) {
    if (!keeps) {
      return;
    }
    lock.lock();
    try {
      met = Objects.requireNonNullElse(met, Conflicts.NOBODY).with(contention);
    } finally {
      lock.unlock();
    }
  }

  /// Whether the session has waited for a row lock since the last [#takeConflicts].
  public boolean hasWaitedForRow() {
    Conflicts known = met;
    return known != null && !known.waits().isEmpty();
  }

  /// Returns and clears the conflicts since the last call, or null if there were none.
  public @Nullable Conflicts takeConflicts() {
    if (met == null) {
      return null;
    }
    lock.lock();
    try {
      Conflicts taken = met;
      met = null;
      longWait = null;
      return taken;
    } finally {
      lock.unlock();
    }
  }
}
