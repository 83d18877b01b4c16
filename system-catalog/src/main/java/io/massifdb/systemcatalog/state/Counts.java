package io.massifdb.systemcatalog.state;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The [Counter]s of databases, tables and indexes by oid, added up over nodes. Not thread-safe.
public final class Counts {
  private static final int COUNTERS = Counter.values().length;

  private final Map<Long, long[]> byOid = new HashMap<>();

  public void add(long oid, Counter counter, long value) {
    long[] values = byOid.computeIfAbsent(oid, _ -> new long[COUNTERS]);
    long known = values[counter.number()];
    values[counter.number()] = counter.isTimestamp() ? Math.max(known, value) : known + value;
  }

  public void clear() {
    byOid.clear();
  }

  public long get(long oid, Counter counter) {
    long[] values = byOid.get(oid);
    return values == null ? 0 : values[counter.number()];
  }

  /// Null for never.
  public @Nullable Long moment(long oid, Counter counter) {
    long micros = get(oid, counter);
    return micros == 0 ? null : (Long) micros;
  }
}
