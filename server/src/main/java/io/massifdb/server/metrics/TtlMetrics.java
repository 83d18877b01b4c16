package io.massifdb.server.metrics;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.sqlengine.ttl.TtlCounters;
import io.massifdb.systemcatalog.state.TtlStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/// The cluster's tables whose rows expire, which every node reports alike, and the work of this
/// node's TTL jobs. Every role may see these figures, so they name no table.
public record TtlMetrics(TtlCounters counters, Supplier<Optional<List<TtlStatus>>> statuses)
    implements MetricSource {
  @Override
  public void report(Scrape scrape) {
    scrape.counter(
        "massif_ttl_rows_read_total",
        "Rows and index entries that TTL jobs on this node have read to find expired rows",
        counters.read());
    scrape.counter(
        "massif_ttl_rows_deleted_total",
        "Expired rows that TTL jobs on this node have deleted",
        counters.deleted());
    statuses.get().ifPresent(it -> report(it, scrape));
  }

  private static void report(List<TtlStatus> tables, Scrape scrape) {
    Map<List<String>, Double> byState = new LinkedHashMap<>();
    for (TtlStatus.State state : TtlStatus.State.values()) {
      byState.put(
          List.of(state.text()),
          (double) tables.stream().filter(it -> it.state() == state).count());
    }
    scrape.labelledGauges(
        "massif_ttl_tables", "Tables of the cluster that have a TTL", List.of("state"), byState);
    scrape.gauge(
        "massif_ttl_tables_failing",
        "Tables whose last TTL job has failed, unless they are paused or subscribed",
        tables.stream().filter(TtlStatus::isFailing).count());
    scrape.gauge(
        "massif_ttl_lag_seconds",
        "The longest time for which a table has been behind the schedule of its TTL",
        tables.stream()
                .mapToLong(it -> Objects.requireNonNullElse(it.lagMillis(), 0L))
                .max()
                .orElse(0)
            / 1000.0);
  }
}
