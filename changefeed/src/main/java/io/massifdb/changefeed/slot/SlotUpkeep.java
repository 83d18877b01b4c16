package io.massifdb.changefeed.slot;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.cluster.holds.Hold;
import io.massifdb.cluster.meta.LeaderTask;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Maintains the slots, on the node that leads the system range. It removes the slots of dead
/// sessions and dropped databases, and applies a changed lag limit to idle slots. It reads nothing
/// until a publication exists or this node has seen a slot.
public final class SlotUpkeep implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final Slots slots;
  private final Supplier<CatalogSnapshot> catalog;
  private final Supplier<CatalogSnapshot> newest;
  private final LeaderTask rounds;

  /// @param catalog this node's catalog, which is empty at its start and may be outdated later
  /// @param newest reads a catalog that includes every commit that ended before the call
  public SlotUpkeep(
      Slots slots,
      Supplier<CatalogSnapshot> catalog,
      Supplier<CatalogSnapshot> newest,
      LeaseView lease) {
    this.slots = slots;
    this.catalog = catalog;
    this.newest = newest;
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

  void round() {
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
      // The slot was read first, so the newest catalog lacks its database only if that was dropped.
      boolean orphaned =
          known.database(slot.databaseId()).isEmpty()
              && newest.get().database(slot.databaseId()).isEmpty();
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
  }
}
