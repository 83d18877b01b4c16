package io.massifdb.server.metrics;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.systemcatalog.state.SlotStatus;
import java.util.List;

/// The cluster's replication slots in sum. Every role may see these figures. Lost slots count only
/// in `total` and `lost`.
///
/// @param lagRatio the greatest lag as a share of the lag at which a slot is lost
public record SlotCounts(long total, long inactive, long lost, long lagMillis, double lagRatio)
    implements MetricSource {
  public static SlotCounts of(List<SlotStatus> slots) {
    List<SlotStatus> usable = slots.stream().filter(it -> !it.lost()).toList();
    return new SlotCounts(
        slots.size(),
        usable.stream().filter(it -> it.processId() == 0).count(),
        slots.size() - usable.size(),
        usable.stream().mapToLong(SlotStatus::lagMillis).max().orElse(0),
        usable.stream()
            .mapToDouble(it -> (double) it.lagMillis() / (it.lagMillis() + it.remainingMillis()))
            .max()
            .orElse(0));
  }

  @Override
  public void report(Scrape scrape) {
    scrape.gauge(
        "massif_replication_slots",
        "Replication slots of the cluster; only the node that leads the system range counts them",
        total);
    scrape.gauge(
        "massif_replication_slots_inactive",
        "Those of massif_replication_slots that no session reads, without the lost ones",
        inactive);
    scrape.gauge(
        "massif_replication_slots_lost",
        "Those of massif_replication_slots that fell too far behind to be read",
        lost);
    scrape.gauge(
        "massif_replication_slot_lag_seconds",
        "How far the slowest of massif_replication_slots is behind, without the lost ones",
        lagMillis / 1000.0);
    scrape.gauge(
        "massif_replication_slot_lag_ratio",
        "That lag as a share of replication.max_slot_lag, at which the slot is lost",
        lagRatio);
  }
}
