package io.massifdb.rangestore.changes;

import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/// The change logs of a store. They share its memory equally, and one that nobody reads is closed.
/// While there is none, nothing runs. Thread-safe.
public final class ChangeLogs {
  private static final Duration IDLE_MAX = Duration.ofMinutes(2);
  private static final Duration ROUND = Duration.ofSeconds(10);

  private final Map<ChangeLog, Long> readNanos = new ConcurrentHashMap<>();
  private final AtomicBoolean watching = new AtomicBoolean();
  private final Clock clock;
  private final LongSupplier bytesMax;

  public ChangeLogs(Clock clock, LongSupplier bytesMax) {
    this.clock = clock;
    this.bytesMax = bytesMax;
  }

  public ChangeLog open() {
    ChangeLog log = new ChangeLog(() -> bytesMax.getAsLong() / Math.max(1, readNanos.size()));
    readNanos.put(log, clock.monotonicNanos());
    watch();
    return log;
  }

  /// Keeps the log open.
  public void noteRead(ChangeLog log) {
    readNanos.replace(log, clock.monotonicNanos());
  }

  private void watch() {
    if (!readNanos.isEmpty() && watching.compareAndSet(false, true)) {
      var _ = clock.schedule(ROUND, this::round);
    }
  }

  private void round() {
    long now = clock.monotonicNanos();
    readNanos.forEach((log, read) -> {
      if (now - read > IDLE_MAX.toNanos()) {
        readNanos.remove(log);
        log.close();
      }
    });
    readNanos.keySet().forEach(ChangeLog::trim);
    watching.set(false);
    watch();
  }
}
