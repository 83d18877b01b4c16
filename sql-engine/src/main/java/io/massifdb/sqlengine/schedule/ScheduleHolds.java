package io.massifdb.sqlengine.schedule;

import io.massifdb.cluster.holds.Hold;
import io.massifdb.cluster.holds.HoldBound;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.ddl.backup.BackupNames;
import io.massifdb.ddl.schedule.Schedule;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.backup.BackupHolds;
import java.time.Duration;

/**
 * A schedule's hold on the history since its newest backup, which its next incremental one needs.
 * Only a backup that succeeds prolongs it, so a schedule that fails or is paused keeps a bounded
 * amount. A hold of its own is safe from other backups into the same collection.
 */
final class ScheduleHolds {
  /** A job holds the history for so long after its end, for the schedule to take over. */
  static final Duration HAND_OVER = Duration.ofMinutes(10);

  private static final Duration SLACK = Duration.ofHours(1);
  private static final Duration LENGTH_MAX = Duration.ofDays(30);

  private final Holds holds;

  ScheduleHolds(Holds holds) {
    this.holds = holds;
  }

  /** Until the second run from now, so that one may fail. May be repeated. */
  void keepAfter(Schedule schedule, String backup, long nowMillis) {
    if (schedule.timing().full() == null) {
      return;
    }
    Recurrence runs = Recurrence.parse(schedule.timing().recurring());
    long until = runs.after(runs.after(nowMillis)) + SLACK.toMillis();
    HoldBound bound =
        HoldBound.until(Timestamp.ofMillis(Math.min(until, nowMillis + LENGTH_MAX.toMillis())));
    String name = name(schedule.id());
    Timestamp end = BackupNames.end(backup);
    try {
      if (holds.find(name).filter(hold -> !hold.lost()).isPresent()) {
        var _ = holds.advance(name, name, end, bound);
      } else {
        holds.release(name, name);
        holds.create(new Hold(name, name, BackupHolds.spans(schedule.task().scope()), end, bound));
      }
    } catch (RuntimeException e) {
      // Without the hold the next backup is a full one.
      if (!BackupHolds.isTooOld(e)) {
        throw e;
      }
    }
    BackupHolds.releaseAfter(holds, backup);
  }

  boolean isKept(Schedule schedule, long nowMillis) {
    return holds
        .find(name(schedule.id()))
        .filter(hold -> !hold.lost())
        .filter(hold -> {
          Timestamp expiry = hold.bound().expiry();
          return expiry != null && nowMillis < expiry.millis();
        })
        .isPresent();
  }

  void release(long schedule) {
    holds.release(name(schedule), name(schedule));
  }

  private static String name(long schedule) {
    return BackupHolds.OF_SCHEDULE + schedule;
  }
}
