package io.massifdb.changefeed.slot;

import io.massifdb.cluster.holds.HoldLostException;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.systemcatalog.state.SlotStatus;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One session's exclusive use of a slot. A background task renews it every second, and stores the
/// position with each renewal. Each write checks the holder's token, so a replaced holder cannot
/// move the slot, whatever its clock says. The position is stored before the hold on history is
/// advanced.
///
/// The session's thread calls the public methods.
public final class SlotLease implements AutoCloseable {
  static final Duration RENEWAL = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(SlotLease.class);
  private static final Duration TERM = Duration.ofSeconds(5);

  /// Longer, because no session waits to take over a temporary slot, and it should survive a leader
  /// election.
  private static final Duration TEMPORARY_TERM = Duration.ofSeconds(30);

  private final Slots slots;
  private final Slot taken;
  private final long token;
  private final int processId;
  private final ReentrantLock writing = new ReentrantLock();
  private final PeriodicTask renewals;
  private volatile boolean closed;
  private volatile boolean temporary;
  private volatile SlotPosition position;
  private volatile SlotPosition stored;
  private volatile SlotStatus.@Nullable Sender sender;
  private volatile long validUntilNanos;
  private volatile @Nullable SqlException broken;

  private SlotLease(Slots slots, Slot taken, long token, int processId) {
    this.slots = slots;
    this.taken = taken;
    this.token = token;
    this.processId = processId;
    this.temporary = taken.temporary();
    this.position = taken.position();
    this.stored = position;
    this.renewals =
        new PeriodicTask(
            "slot-lease",
            slots.clock,
            () -> RENEWAL,
            this::renew,
            e -> LOG.debug("the lease of a replication slot was not renewed", e));
  }

  /// Takes the lease. Returns null if the stored entry is no longer `expected`.
  static @Nullable SlotLease take(Slots slots, @Nullable Slot expected, Slot slot, int processId) {
    SlotLease lease = new SlotLease(slots, slot, slots.now().value(), processId);
    if (!lease.write(expected, true)) {
      return null;
    }
    lease.renewals.startOn(slots.scheduler::spawn);
    return lease;
  }

  public long databaseId() {
    return taken.databaseId();
  }

  public SlotPosition position() {
    return position;
  }

  /// Notes that the client has every transaction that commits before this position.
  public void confirm(long lsn) {
    position = position.confirmed(lsn);
  }

  public void quiet(long lsn, String publications) {
    position = position.quiet(lsn, publications);
  }

  /// Sets the state that `pg_stat_replication` shows from the next renewal on; null when not
  /// streaming.
  public void show(SlotStatus.@Nullable Sender state) {
    sender = state;
  }

  public void makePermanent() {
    temporary = false;
    store();
  }

  /// Makes the position durable now.
  public void store() {
    store(true);
    advanceHold();
    requireIntact();
  }

  /// Throws 55000 if the slot is lost.
  public void requireHistory() {
    try {
      var _ = slots.holds.check(taken.holdName(), taken.holdName());
    } catch (HoldLostException _) {
      throw lost();
    }
  }

  /// Throws if the slot was lost or taken over since this lease began.
  public void requireIntact() {
    SqlException why = broken;
    if (why != null) {
      throw why;
    }
  }

  /// Returns false if renewals have failed for so long that another session may hold the slot.
  public boolean isCurrent() {
    return slots.clock.monotonicNanos() < validUntilNanos;
  }

  public void drop() {
    closed = true;
    renewals.close();
    writing.lock();
    try {
      while (!slots.remove(own())) {
        // A renewal whose reply was lost changed the entry; retry.
      }
    } finally {
      writing.unlock();
    }
  }

  /// Stores the position and frees the slot, or drops a temporary one. Never fails.
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    renewals.close();
    if (slots.isClosed()) {
      return;
    }
    try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
      if (temporary) {
        drop();
      } else {
        store(false);
        advanceHold();
      }
    } catch (RuntimeException e) {
      LOG.debug("could not release a replication slot; its lease will expire", e);
    }
  }

  private void renew() {
    try {
      if (!slots.isClosed()) {
        store(true);
        advanceHold();
      }
    } catch (RuntimeException e) {
      if (broken != null) {
        renewals.close();
      }
      throw e;
    } finally {
      if (slots.isClosed()) {
        renewals.close();
      }
    }
  }

  private void store(boolean keep) {
    writing.lock();
    try {
      while (!(keep && closed) && !write(own(), keep)) {
        // A renewal whose reply was lost changed the entry; retry.
      }
    } finally {
      writing.unlock();
    }
  }

  private boolean write(@Nullable Slot expected, boolean keep) {
    long began = slots.clock.monotonicNanos();
    Duration term = temporary ? TEMPORARY_TERM : TERM;
    Slot next =
        new Slot(
            taken.name(),
            taken.id(),
            taken.databaseId(),
            temporary,
            position,
            keep
                ? new Slot.Holder(token, processId, slots.now().millis() + term.toMillis(), sender)
                : null);
    if (!slots.replace(expected, next)) {
      return false;
    }
    stored = next.position();
    validUntilNanos = began + term.minus(RENEWAL).toNanos();
    return true;
  }

  private void advanceHold() {
    try {
      var _ =
          slots.holds.advance(
              taken.holdName(), taken.holdName(), stored.neededAfter(), slots.bound());
    } catch (HoldLostException _) {
      // While the slot is being created, its hold is not there yet.
      if (slots.holds.find(taken.holdName()).filter(it -> it.lost()).isPresent()) {
        broken = lost();
      }
    }
  }

  /// Returns the stored entry. Throws if it no longer names this holder.
  private Slot own() {
    Slot slot = slots.find(taken.name());
    Slot.Holder holder = slot == null ? null : slot.holder();
    if (slot != null && holder != null && holder.token() == token) {
      return slot;
    }
    SqlException replaced =
        new SqlException(
            SqlState.OBJECT_IN_USE,
            "replication slot \""
                + taken.name()
                + "\" was taken over or dropped by another session");
    broken = replaced;
    throw replaced;
  }

  private SqlException lost() {
    return new SqlException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "can no longer get changes from replication slot \"" + taken.name() + "\"",
        "The slot fell further behind than the cluster setting replication.max_slot_lag allows.",
        "Drop the slot, create it again and take a new snapshot.");
  }
}
