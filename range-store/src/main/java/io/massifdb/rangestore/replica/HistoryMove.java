package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.HistoryScan;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.mvcc.VersionMove;
import java.time.Duration;

/// Moves a range's dead versions from DATA to HISTORY, in small commands that each raise the
/// history threshold too. No read changes its answer, so the move takes no latches.
///
/// A move is due when dead versions have cost scans about as much as the last move cost. A range
/// whose rows are only updated and read by key never moves anything. Neither does one with a
/// replica on a scarce disk, since a moved version takes its space twice until a compaction. Runs
/// on the leaseholder; one thread at a time calls it.
public final class HistoryMove {
  private static final int VISITED_PER_COMMAND = 5_000;

  private final Replica replica;
  private final Sweeper sweeper;

  /// The entries that the last move looked at and left in DATA.
  private long lastCost;

  /// The dead steps that the planned move will remove; 0 if none is planned.
  private long plannedSteps;

  private long plannedNanos;

  HistoryMove(Replica replica, Sweeper sweeper) {
    this.replica = replica;
    this.sweeper = sweeper;
  }

  /// Plans a move when it pays off. It is due once the dead versions that caused it are `age` old.
  public boolean isDue(long deadStepsMin, Duration age) {
    long now = replica.services().clock().monotonicNanos();
    long steps = replica.history().deadSteps();
    if (plannedSteps == 0 && steps >= Math.max(deadStepsMin, lastCost / 2)) {
      plannedSteps = steps;
      plannedNanos = now;
    }
    return plannedSteps > 0
        && now - plannedNanos >= age.toNanos()
        && replica.isLeaseholder()
        && hasRoom();
  }

  private boolean hasRoom() {
    return !replica.services().disks().isScarce(replica.state().descriptor());
  }

  /// Moves what was dead at the horizon, and returns how many versions that were.
  public long run(Timestamp horizon, int versionsPerCommand) throws InterruptedException {
    LeaseState lease = replica.leaseStates().current(replica.settings().proposalWait());
    if (lease == null) {
      return 0;
    }
    try (Sweeper.Sweep sweep = sweeper.tryBegin()) {
      return sweep == null ? 0 : run(sweep, lease, horizon, versionsPerCommand);
    }
  }

  private long run(Sweeper.Sweep sweep, LeaseState lease, Timestamp horizon, int versionsPerCommand)
      throws InterruptedException {
    RangeDescriptor range = replica.state().descriptor();
    long moved = 0;
    long visited = 0;
    for (KeySpan rest = range.span(); rest != null; ) {
      MvccWriter writer = new MvccWriter();
      HistoryScan.Progress progress = plan(rest, horizon, versionsPerCommand, writer);
      if (progress.moved() > 0) {
        replica.history().raise(horizon, writer.batch());
        if (!sweep.apply(lease, range.epoch(), writer)) {
          return moved;
        }
      }
      moved += progress.moved();
      visited += progress.visited();
      rest = progress.rest();
      if (rest != null && !(sweep.pause() && hasRoom())) {
        return moved;
      }
    }
    lastCost = visited - moved;
    replica.history().addDeadSteps(-plannedSteps);
    plannedSteps = 0;
    return moved;
  }

  /// Gives the writer the span's next step. Replicas get only its description, and compute it.
  private HistoryScan.Progress plan(
      KeySpan span, Timestamp horizon, int versionsMax, MvccWriter writer) {
    try (Engine.Snapshot snapshot = replica.services().engine().snapshot()) {
      HistoryScan.Progress progress =
          HistoryScan.next(
              snapshot, span, horizon, versionsMax, VISITED_PER_COMMAND, HistoryScan.STRETCH_ROWS);
      VersionMove move = progress.move();
      if (move != null) {
        writer.derive(move);
      }
      return progress;
    }
  }
}
