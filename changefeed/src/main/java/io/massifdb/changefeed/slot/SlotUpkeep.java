package io.massifdb.changefeed.slot;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.cluster.holds.Hold;
import io.massifdb.cluster.meta.LeaderTask;
import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.systemcatalog.state.SlotStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Maintains the slots, on the node that leads the system range. It removes the slots of dead
/// sessions and dropped databases, applies a changed lag limit to idle slots, and collects the
/// metrics. It reads nothing until a publication exists or this node has seen a slot.
public final class SlotUpkeep implements MetricSource, AutoCloseable {
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /// A younger slot may belong to a database that this node has not heard of yet.
  private static final long CATALOG_DELAY_MILLIS = 60_000;

  private final Slots slots;
  private final Supplier<CatalogSnapshot> catalog;
  private final LeaseView lease;
  private final LeaderTask rounds;
  private volatile List<SlotStatus> last = List.of();

  public SlotUpkeep(Slots slots, Supplier<CatalogSnapshot> catalog, LeaseView lease) {
    this.slots = slots;
    this.catalog = catalog;
    this.lease = lease;
    this.rounds = new LeaderTask("replication-slots", slots.clock, lease, PAUSE, this::round);
  }

  public void start(Scheduler scheduler) {
    rounds.start(scheduler);
  }

  @Override
  public void close() {
    rounds.close();
    slots.close();
  }

  @Override
  public void report(Scrape scrape) {
    List<SlotStatus> shown = lease.leaseTerm(RangeId.SYSTEM).isPresent() ? last : List.of();
    List<SlotStatus> usable = shown.stream().filter(it -> !it.lost()).toList();
    scrape.gauge(
        "massif_replication_slots",
        "Replication slots of the cluster; only the node that leads the system range counts them",
        (long) shown.size());
    scrape.gauge(
        "massif_replication_slots_lost",
        "Those of massif_replication_slots that fell too far behind to be read",
        (long) (shown.size() - usable.size()));
    scrape.gauge(
        "massif_replication_slot_lag_seconds",
        "How far the slowest of massif_replication_slots is behind, without the lost ones",
        usable.stream().mapToLong(SlotStatus::lagMillis).max().orElse(0) / 1000.0);
    scrape.gauge(
        "massif_replication_slot_lag_ratio",
        "That lag as a share of replication.max_slot_lag, at which the slot is lost",
        usable.stream()
            .mapToDouble(it -> (double) it.lagMillis() / (it.lagMillis() + it.remainingMillis()))
            .max()
            .orElse(0));
  }

  private void round() {
    CatalogSnapshot known = catalog.get();
    if (!slots.isUsed() && known.databases().stream().allMatch(it -> it.publications().isEmpty())) {
      return;
    }
    // Holds first: a slot's entry is written before its hold, so no new hold looks like an orphan.
    Map<String, Hold> holds = slots.holdsByName();
    List<Slot> all = slots.all();
    Timestamp now = slots.now();
    boolean overdue = false;
    for (Slot slot : all) {
      Hold hold = holds.remove(slot.holdName());
      overdue |= hold != null && !hold.lost() && hold.endMillis() < now.millis();
      boolean orphaned =
          known.database(slot.databaseId()).isEmpty()
              && now.millis() - new Timestamp(slot.id()).millis() > CATALOG_DELAY_MILLIS;
      if (orphaned || slot.isAbandonedAt(now)) {
        slots.remove(slot);
      } else if (hold != null && !hold.lost() && !hold.bound().equals(slots.bound())) {
        var _ = slots.holds.advance(hold.name(), hold.owner(), hold.at(), slots.bound());
      }
    }
    if (overdue) {
      var _ =
          slots.holds.kept(
              now, PAUSE); // marks them lost now instead of at the next garbage collection
    }
    holds.values().stream()
        .filter(it -> it.name().startsWith(Slot.HOLD_PREFIX))
        .forEach(it -> slots.holds.release(it.name(), it.owner()));
    last = all.isEmpty() ? List.of() : slots.status();
  }
}
