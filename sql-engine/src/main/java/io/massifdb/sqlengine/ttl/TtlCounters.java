package io.massifdb.sqlengine.ttl;

import java.util.concurrent.atomic.LongAdder;

/// What the TTL jobs on this node have done since it started. Thread-safe.
public final class TtlCounters {
  private final LongAdder read = new LongAdder();
  private final LongAdder deleted = new LongAdder();

  void addRead(long rows) {
    read.add(rows);
  }

  void addDeleted(long rows) {
    deleted.add(rows);
  }

  public long read() {
    return read.sum();
  }

  public long deleted() {
    return deleted.sum();
  }
}
