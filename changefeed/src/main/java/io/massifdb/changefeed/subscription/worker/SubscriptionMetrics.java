package io.massifdb.changefeed.subscription.worker;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.systemcatalog.state.SubscriptionStatus;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/// The metrics of the subscriptions whose jobs run on this node. Thread-safe.
public final class SubscriptionMetrics implements MetricSource {
  private final Clock clock;
  private final Queue<Monitor> running = new ConcurrentLinkedQueue<>();
  private final AtomicLong errors = new AtomicLong();
  private final AtomicLong rows = new AtomicLong();
  private final AtomicLong missingUpdates = new AtomicLong();

  public SubscriptionMetrics(Clock clock) {
    this.clock = clock;
  }

  void add(Monitor monitor) {
    running.add(monitor);
  }

  void remove(Monitor monitor) {
    running.remove(monitor);
  }

  void failed() {
    errors.incrementAndGet();
  }

  void wrote(long count) {
    rows.addAndGet(count);
  }

  void leftOutUpdates(long count) {
    missingUpdates.addAndGet(count);
  }

  @Override
  public void report(Scrape scrape) {
    long now = clock.wallMillis() * 1000;
    List<SubscriptionStatus.Worker> workers =
        running.stream()
            .map(it -> it.report(now).shown(now, true, /* awaitsCopies= */ false))
            .toList();
    scrape.gauge(
        "massif_subscriptions", "Subscriptions whose job runs on this node", (long) workers.size());
    scrape.gauge(
        "massif_subscriptions_failing",
        "Those of massif_subscriptions that have not got past their last error",
        workers.stream().filter(it -> it.failure() != null).count());
    scrape.gauge(
        "massif_subscription_lag_seconds",
        "How far the slowest of massif_subscriptions is behind its publisher, after its first copy",
        workers.stream()
                .mapToLong(it -> Objects.requireNonNullElse(it.lagMicros(), 0L))
                .max()
                .orElse(0)
            / 1e6);
    scrape.gauge(
        "massif_subscription_tables_waiting",
        "Tables of massif_subscriptions that await their first copy",
        running.stream().mapToLong(Monitor::awaitedCopies).sum());
    scrape.counter(
        "massif_subscription_missing_updates_total",
        "Updates that subscriptions on this node left out, since a table with a BEFORE trigger"
            + " lacked the row",
        missingUpdates.get());
    scrape.counter(
        "massif_subscription_errors_total", "Errors of subscriptions on this node", errors.get());
    scrape.counter(
        "massif_subscription_rows_total",
        "Rows and changes that subscriptions have received and committed on this node",
        rows.get());
  }
}
