package io.massifdb.server.metrics;

import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stored state of the cluster that this node reads in the background, because a scrape must not
/// wait for a quorum. Every node reads for itself, so its figures depend neither on which node
/// leads nor on what it saw before a restart. Thread-safe.
public final class Polled<T> implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Polled.class);
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final Duration WATCHED_INTERVAL = Duration.ofSeconds(1);

  /// A node that has lost the quorum reports nothing, rather than figures that stand still.
  private static final Duration VALID = Duration.ofSeconds(45);

  private final Clock clock;
  private final Supplier<T> reader;
  private final PeriodicTask task;
  private volatile @Nullable Reading<T> latest;

  private record Reading<T>(T value, long beganNanos) {}

  /// @param reader blocks, and throws if it reaches no quorum
  public Polled(String name, Clock clock, Supplier<T> reader) {
    this.clock = clock;
    this.reader = reader;
    this.task =
        new PeriodicTask(
            name,
            clock,
            () -> INTERVAL,
            this::read,
            e -> LOG.debug("not read for now: {}", name, e));
  }

  public void start(Scheduler scheduler) {
    task.startInBackground(scheduler);
  }

  /// Reads the state on the calling thread.
  public void read() {
    long began = clock.monotonicNanos();
    latest = new Reading<>(reader.get(), began);
  }

  /// Empty before the first reading, and once the last one is too old.
  public Optional<T> current() {
    return notOlderThan(VALID);
  }

  /// As [#current], for a person who looks on: the next reading begins at once.
  public Optional<T> watched() {
    if (notOlderThan(WATCHED_INTERVAL).isEmpty()) {
      task.wake();
    }
    return current();
  }

  private Optional<T> notOlderThan(Duration age) {
    return Optional.ofNullable(latest)
        .filter(it -> clock.monotonicNanos() - it.beganNanos() <= age.toNanos())
        .map(Reading::value);
  }

  @Override
  public void close() {
    task.close();
  }
}
