package io.massifdb.sqlengine.statistics;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps statistics up to date in the background. Thread-safe. */
public final class StatisticsCollection {
  private static final Logger LOG = LoggerFactory.getLogger(StatisticsCollection.class);
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  /** A node that starts plans without statistics until it has read them. */
  private static final Duration FIRST = Duration.ofSeconds(1);

  private final StatisticsStore store;
  private final TableSampler sampler;
  private final CatalogStore catalog;
  private final Clock clock;
  private volatile boolean closed;

  public StatisticsCollection(
      StatisticsStore store, TableSampler sampler, CatalogStore catalog, Clock clock) {
    this.store = store;
    this.sampler = sampler;
    this.catalog = catalog;
    this.clock = clock;
  }

  public void start(Scheduler scheduler) {
    scheduler.spawnBackground("statistics", this::run);
  }

  public void close() {
    closed = true;
  }

  private void run() {
    boolean known = false;
    while (!closed) {
      try {
        clock.sleep(known ? INTERVAL : FIRST);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return;
      }
      try {
        store.refresh();
        known = true;
        store.due().forEach(this::collect);
      } catch (RuntimeException e) {
        LOG.debug("statistics not refreshed", e);
      }
    }
  }

  private void collect(long tableId) {
    var table = catalog.latest().table(tableId);
    if (table.isEmpty() || closed) {
      store.forget(tableId);
      return;
    }
    store.put(tableId, sampler.sample(table.get(), () -> {}));
  }
}
