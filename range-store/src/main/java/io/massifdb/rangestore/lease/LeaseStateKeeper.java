package io.massifdb.rangestore.lease;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Bundle;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.changes.HoldFence;
import io.massifdb.rangestore.concurrency.ConcurrencyControl;
import io.massifdb.rangestore.concurrency.HeldLock;
import io.massifdb.rangestore.concurrency.PreparedLock;
import io.massifdb.rangestore.replication.ReplicaGroup;
import io.massifdb.rangestore.services.ReplicaSettings;
import io.massifdb.rangestore.services.StoreServices;
import io.massifdb.rangestore.state.Applier;
import io.massifdb.rangestore.state.HandedOverLocks;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Creates the [LeaseState] of each lease (R7). The group shows its lease term once an entry of
/// that term is applied and older leases have ended. Then the low-water mark M is allocated from
/// the oracle. The oracle depends on the system range, so that range uses the durable end of the
/// oracle's window instead.
public final class LeaseStateKeeper {
  private final ReentrantLock lock = new ReentrantLock();
  private final StoreServices services;
  private final ReplicaSettings settings;
  private final ReplicaGroup group;
  private final Applier applier;
  private final ConcurrencyControl concurrency;
  private volatile @Nullable LeaseState lease;

  public LeaseStateKeeper(
      StoreServices services,
      ReplicaSettings settings,
      ReplicaGroup group,
      Applier applier,
      ConcurrencyControl concurrency) {
    this.services = services;
    this.settings = settings;
    this.group = group;
    this.applier = applier;
    this.concurrency = concurrency;
  }

  /// Returns the state of the valid lease, creating it if needed, or null if this replica has no
  /// lease.
  ///
  /// @throws io.massifdb.kvapi.port.TimestampUnavailableException if M could not be allocated
  public @Nullable LeaseState current(Duration budget) {
    OptionalLong term = group.leaseTerm();
    if (term.isEmpty()) {
      return null;
    }
    LeaseState present = lease;
    return present != null && present.term() == term.getAsLong() ? present : begin(budget);
  }

  /// Like [#current], but returns null instead of creating the state.
  public @Nullable LeaseState present() {
    LeaseState present = lease;
    return present != null && holds(present) ? present : null;
  }

  /// Drops the locks of a lost lease, unless a new one has already begun here.
  public void forgetLocks() {
    lock.lock();
    try {
      if (present() == null) {
        concurrency.clearLocks();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Returns the timestamp cache of the last lease here, which stays after the lease has moved.
  public Optional<TimestampCache> lastCache() {
    return Optional.ofNullable(lease).map(LeaseState::cache);
  }

  public boolean holds(LeaseState checked) {
    OptionalLong term = group.leaseTerm();
    return term.isPresent() && term.getAsLong() == checked.term();
  }

  private @Nullable LeaseState begin(Duration budget) {
    Bundle.leave(); // another thread may hold the lock while it waits for the oracle

    lock.lock();
    try {
      OptionalLong term = group.leaseTerm();
      if (term.isEmpty()) {
        return null;
      }
      LeaseState present = lease;
      if (present != null && present.term() == term.getAsLong()) {
        return present;
      }
      Timestamp mark = Timestamp.max(lowWaterMark(budget), applier.newestApplied());
      LeaseState begun =
          new LeaseState(
              term.getAsLong(),
              mark,
              new TimestampCache(settings.timestampCacheEntries(), mark),
              new RecentWrites(mark, applier.caches().check()),
              new RecordLiveness(services.clock(), settings.recordTimeout()),
              new ClosingTracker(applier.closed()),
              new HoldFence(mark),
              new CounterWindows());
      List<HeldLock> locks = locksBefore(begun.term(), mark);
      services.statuses().inheritLosses();
      if (!holds(begun)) {
        return null;
      }
      applier.caches().addOfLease(begun.term(), begun.written());
      concurrency.beginLease(
          locks, PreparedLock.storedIn(services.engine(), applier.state().descriptor().span()));
      lease = begun;
      return begun;
    } finally {
      lock.unlock();
    }
  }

  private List<HeldLock> locksBefore(long term, Timestamp mark) {
    List<HeldLock> left = HandedOverLocks.before(term, services.engine(), group.range());
    if (left != null) {
      return left;
    }
    KeySpan span = applier.state().descriptor().span();
    if (span.end().compareTo(Keys.TABLES_START) <= 0) {
      return List.of();
    }
    return services.statuses().locksIn(span, mark).stream()
        .map(it -> new HeldLock(it.transaction(), it.key(), it.strength(), it.gateway()))
        .toList();
  }

  private Timestamp lowWaterMark(Duration budget) {
    if (!group.range().equals(RangeId.SYSTEM)) {
      return services.timestamps().allocate(budget);
    }
    byte[] end = services.engine().get(Family.META, Keys.ORACLE_WINDOW.bytes());
    return end == null ? Timestamp.ZERO : new Timestamp(ByteBuffer.wrap(end).getLong());
  }
}
