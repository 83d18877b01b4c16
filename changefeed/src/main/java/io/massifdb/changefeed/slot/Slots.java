package io.massifdb.changefeed.slot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.massifdb.cluster.holds.Hold;
import io.massifdb.cluster.holds.HoldBound;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.systemcatalog.state.SlotStatus;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The replication slots of the cluster. A slot is an entry in the system range and a hold on
/// history at its position. A slot is lost when its hold exceeds its bound; no other state records
/// that. Every change to an entry is a compare-and-set. Thread-safe.
public final class Slots implements AutoCloseable {
  private static final Pattern NAME = Pattern.compile("[a-z0-9_]{1,63}");
  private static final Backoff POLL = Backoff.constant("replication-slot", Duration.ofMillis(50));

  final MetaEntries entries;
  final Holds holds;
  final Clock clock;
  final Scheduler scheduler;
  private final long systemId;
  private final TransactionCoordinator transactions;
  private final ClusterSettings settings;
  private volatile boolean used;
  private volatile boolean closed;

  public Slots(
      String clusterId,
      MetaEntries entries,
      Holds holds,
      TransactionCoordinator transactions,
      ClusterSettings settings,
      Clock clock,
      Scheduler scheduler) {
    this.systemId =
        java.util.UUID.nameUUIDFromBytes(clusterId.getBytes(UTF_8)).getMostSignificantBits() >>> 1;
    this.entries = entries;
    this.holds = holds;
    this.transactions = transactions;
    this.settings = settings;
    this.clock = clock;
    this.scheduler = scheduler;
  }

  /// Creates a slot that receives every change from now on. It is temporary until
  /// [SlotLease#makePermanent], so that a creation which fails halfway leaves nothing behind.
  public SlotLease create(String name, long databaseId, int processId) {
    requireValid(name);
    Timestamp now = now();
    for (Slot other : all()) {
      if (other.isAbandonedAt(now)) {
        remove(other);
      }
    }
    List<Slot> others = all();
    if (others.stream().anyMatch(it -> it.name().equals(name))) {
      throw duplicate(name);
    }
    if (others.size() >= settings.get(ReplicationSettings.MAX_SLOTS)) {
      throw new SqlException(
              SqlState.CONFIGURATION_LIMIT_EXCEEDED, "all replication slots are in use")
          .withHint("Drop one, or raise the cluster setting replication.max_slots.");
    }
    Slot slot = new Slot(name, now.value(), databaseId, true, SlotPosition.at(Lsn.of(now)), null);
    SlotLease lease = SlotLease.take(this, null, slot, processId);
    if (lease == null) {
      throw duplicate(name);
    }
    try {
      holds.create(
          new Hold(slot.holdName(), slot.holdName(), List.of(Holds.EVERYTHING), now, bound()));
      return lease;
    } catch (RuntimeException e) {
      lease.close();
      throw e;
    }
  }

  /// Takes a slot for one session. If its holder has died, waits for the lease to expire.
  ///
  /// @param wait whether to also wait for a live holder
  /// @throws SqlException 42704 if there is no such slot, 55006 if another session holds it
  public SlotLease acquire(String name, int processId, boolean wait, Runnable cancelled) {
    used = true;
    long renewalsFrom = clock.monotonicNanos() + SlotLease.RENEWAL.toNanos();
    long expiry = Long.MAX_VALUE;
    while (true) {
      Slot slot = find(name);
      Timestamp now = now();
      if (slot == null || slot.isAbandonedAt(now)) {
        throw new SqlException(
            SqlState.UNDEFINED_OBJECT, "replication slot \"" + name + "\" does not exist");
      }
      Slot.Holder holder = slot.holderAt(now);
      if (holder == null) {
        SlotLease lease = SlotLease.take(this, slot, slot, processId);
        if (lease != null) {
          return lease;
        }
      } else if (!wait
          && holder.expiresMillis() > expiry
          && clock.monotonicNanos() > renewalsFrom) {
        // Fail only after seeing a renewal: a client may reconnect before its old session has
        // ended.
        throw new SqlException(
            SqlState.OBJECT_IN_USE,
            "replication slot \"%s\" is active for PID %d".formatted(name, holder.processId()));
      } else {
        expiry = Math.min(expiry, holder.expiresMillis());
      }
      cancelled.run();
      if (!POLL.tryPause(clock)) {
        throw new SqlException(SqlState.QUERY_CANCELED, "canceling statement due to user request");
      }
    }
  }

  /// Returns the id by which a client distinguishes this cluster from others.
  public long systemId() {
    return systemId;
  }

  public List<SlotStatus> status() {
    List<Slot> slots = all();
    if (slots.isEmpty()) {
      return List.of();
    }
    Map<String, Hold> held = holdsByName();
    Timestamp now = now();
    long lagMax = settings.get(ReplicationSettings.MAX_LAG).toMillis();
    List<SlotStatus> shown = new ArrayList<>();
    for (Slot slot : slots) {
      if (slot.isAbandonedAt(now)) {
        continue;
      }
      Hold hold = held.get(slot.holdName());
      Slot.Holder holder = slot.holderAt(now);
      long confirmed = slot.position().confirmedLsn();
      long lag = Math.max(0, now.millis() - slot.position().neededAfter().millis());
      shown.add(
          new SlotStatus(
              slot.name(),
              slot.databaseId(),
              slot.temporary(),
              hold == null
                  ? holder == null
                  : hold.lost(), // without a hold, a holder may be creating or dropping the slot
              confirmed - Lsn.ROWS_REACH,
              confirmed,
              lag,
              Math.max(0, lagMax - lag),
              holder == null ? 0 : holder.processId(),
              holder == null ? null : holder.sender()));
    }
    return Collections.unmodifiableList(shown);
  }

  /// Ends the renewal of this node's leases.
  @Override
  public void close() {
    closed = true;
  }

  boolean isClosed() {
    return closed;
  }

  /// Whether this node has seen a slot since it started.
  boolean isUsed() {
    return used;
  }

  Timestamp now() {
    return transactions.now();
  }

  HoldBound bound() {
    return HoldBound.ofAge(settings.get(ReplicationSettings.MAX_LAG));
  }

  Map<String, Hold> holdsByName() {
    Map<String, Hold> held = new TreeMap<>();
    holds.all().forEach(hold -> held.put(hold.name(), hold));
    return held;
  }

  @Nullable Slot find(String name) {
    byte[] stored = entries.get(Slot.key(name));
    return stored == null ? null : Slot.decode(stored);
  }

  List<Slot> all() {
    List<Slot> slots =
        entries.scan(Slot.PREFIX).stream()
            .map(it -> Slot.decode(requireNonNull(it.value())))
            .toList();
    if (!slots.isEmpty()) {
      used = true;
    }
    return slots;
  }

  /// False if the entry is not the expected one; null expects none.
  boolean replace(@Nullable Slot expected, Slot slot) {
    used = true;
    return entries.compareAndSet(
        Slot.key(slot.name()), expected == null ? null : expected.encode(), slot.encode());
  }

  /// Removes the entry before the hold, so that a holder that renewed in the meantime keeps its
  /// history.
  boolean remove(Slot slot) {
    boolean removed = entries.compareAndRemove(Slot.key(slot.name()), slot.encode());
    if (removed) {
      holds.release(slot.holdName(), slot.holdName());
    }
    return removed;
  }

  private static void requireValid(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new SqlException(
              SqlState.INVALID_NAME, "replication slot name \"" + name + "\" is not valid")
          .withHint("A name has 1 to 63 lower case letters, digits and underscores.");
    }
  }

  private static SqlException duplicate(String name) {
    return new SqlException(
        SqlState.DUPLICATE_OBJECT, "replication slot \"" + name + "\" already exists");
  }
}
