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
import io.massifdb.rangestore.replication.ReplicaGroup;
import io.massifdb.rangestore.services.ReplicaSettings;
import io.massifdb.rangestore.services.StoreServices;
import io.massifdb.rangestore.state.Applier;
import io.massifdb.rangestore.state.LeftLocks;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Makes the {@link Tenure} of each lease (R7): after an entry of the own term was applied and the
 * older leases have ended (the group says so by showing its lease term), draws the low-water mark M
 * from the oracle. The system range, above which the oracle lives, takes the durable end of the
 * oracle's window instead: no cycle.
 */
public final class TenureKeeper {
  private final ReentrantLock lock = new ReentrantLock();
  private final StoreServices services;
  private final ReplicaSettings settings;
  private final ReplicaGroup group;
  private final Applier applier;
  private final ConcurrencyControl concurrency;
  private volatile @Nullable Tenure tenure;

  public TenureKeeper(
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

  /**
   * The tenure of the lease that is valid now, or null when this replica holds none.
   *
   * @throws io.massifdb.kvapi.port.TimestampUnavailableException when M could not be drawn
   */
  public @Nullable Tenure current(Duration budget) {
    OptionalLong term = group.leaseTerm();
    if (term.isEmpty()) {
      return null;
    }
    Tenure present = tenure;
    return present != null && present.term() == term.getAsLong() ? present : begin(budget);
  }

  /** The same if it has begun already; draws nothing. */
  public @Nullable Tenure present() {
    Tenure present = tenure;
    return present != null && holds(present) ? present : null;
  }

  /** Locks go with the lease, unless the next one has begun here already. */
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

  public boolean holds(Tenure checked) {
    OptionalLong term = group.leaseTerm();
    return term.isPresent() && term.getAsLong() == checked.term();
  }

  private @Nullable Tenure begin(Duration budget) {
    Bundle.leave(); // another thread may hold the lock while it waits for the oracle

    lock.lock();
    try {
      OptionalLong term = group.leaseTerm();
      if (term.isEmpty()) {
        return null;
      }
      Tenure present = tenure;
      if (present != null && present.term() == term.getAsLong()) {
        return present;
      }
      Timestamp mark = Timestamp.max(lowWaterMark(budget), applier.newestApplied());
      Tenure begun =
          new Tenure(
              term.getAsLong(),
              new TimestampCache(settings.timestampCacheEntries(), mark),
              new RecentWrites(mark),
              new RecordLiveness(services.clock(), settings.recordTimeout()),
              new ClosingTracker(applier.closed()),
              new HoldFence(mark));
      List<HeldLock> locks = locksBefore(begun.term(), mark);
      services.statuses().inheritLosses();
      if (!holds(begun)) {
        return null;
      }
      concurrency.beginLease(locks);
      tenure = begun;
      return begun;
    } finally {
      lock.unlock();
    }
  }

  private List<HeldLock> locksBefore(long term, Timestamp mark) {
    List<HeldLock> left = LeftLocks.before(term, services.engine(), group.range());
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
      return services.timestamps().draw(budget);
    }
    byte[] end = services.engine().get(Family.META, Keys.ORACLE_WINDOW.bytes());
    return end == null ? Timestamp.ZERO : new Timestamp(ByteBuffer.wrap(end).getLong());
  }
}
