package io.massifdb.sqlengine.transaction.usage;

import io.massifdb.systemcatalog.state.Counter;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/// This node's counts for one database, table or index. Thread-safe.
final class Counters {
  private static final List<Counter> ALL = List.of(Counter.values());

  final long oid;

  /// The table of an index; otherwise the same as [#oid].
  final long tableId;

  /// Null if these are the counters of a database.
  final @Nullable Counters database;

  private final AtomicLongArray values = new AtomicLongArray(ALL.size());

  private final AtomicLong datedScans = new AtomicLong();

  // Confined to the sweeping thread.
  private long sumAtSweep;
  private int quietSweeps;

  Counters(long oid, long tableId, @Nullable Counters database) {
    this.oid = oid;
    this.tableId = tableId;
    this.database = database;
  }

  void add(Counter counter, long amount) {
    values.addAndGet(counter.number(), amount);
  }

  void set(Counter counter, long value) {
    values.set(counter.number(), value);
  }

  long get(Counter counter) {
    return values.get(counter.number());
  }

  /// Dates the scans since the last call, so that no scan has to read the clock.
  void dateScans(long nowMicros) {
    long scans = get(Counter.SCANS);
    if (datedScans.getAndSet(scans) != scans && scans != 0) {
      set(Counter.LAST_SCAN, nowMicros);
    }
  }

  void reset() {
    datedScans.set(0);
    ALL.forEach(counter -> set(counter, 0));
  }

  /// Adds the counters that are not zero.
  void addTo(List<Figure> figures) {
    for (Counter counter : ALL) {
      long value = get(counter);
      if (value != 0) {
        figures.add(new Figure(oid, counter, value));
      }
    }
  }

  /// Returns for how many consecutive calls the counters have not changed.
  int quietSweeps() {
    long sum = ALL.stream().mapToLong(this::get).sum();
    quietSweeps = sum == sumAtSweep ? quietSweeps + 1 : 0;
    sumAtSweep = sum;
    return quietSweeps;
  }
}
