package io.massifdb.distribution.append;

import io.massifdb.benchmarks.client.Stalls;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/// Counts the transactions that succeeded, and the errors by SQLSTATE. Thread-safe.
final class Successes {
  private final Stalls stalls = new Stalls();
  private final Map<String, AtomicLong> errors = new ConcurrentSkipListMap<>();
  private final AtomicLong count = new AtomicLong();

  void succeeded() {
    count.incrementAndGet();
    stalls.end();
  }

  void failed(String state) {
    errors.computeIfAbsent(state, _ -> new AtomicLong()).incrementAndGet();
  }

  Stalls stalls() {
    return stalls;
  }

  long count() {
    return count.get();
  }

  Map<String, AtomicLong> errors() {
    return errors;
  }
}
