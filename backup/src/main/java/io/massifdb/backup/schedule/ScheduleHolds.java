package io.massifdb.backup.schedule;

import io.massifdb.backup.export.BackupHolds;
import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.manifest.BackupNames;
import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.cluster.holds.HoldBound;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.cluster.schedule.Recurrence;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.SpanUnion;
import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import java.util.List;

/// Manages a schedule's hold on the history since its newest backup, which its next incremental
/// backup needs. Only a successful backup extends the hold, so a failing or paused schedule retains
/// a bounded amount. The schedule has its own hold, so that other backups into the same collection
/// cannot release it.
final class ScheduleHolds {
  /// How long a job's history stays held after its end, so that the schedule can take it over.
  static final Duration HAND_OVER = Duration.ofMinutes(10);

  private static final Duration SLACK = Duration.ofHours(1);
  private static final Duration LENGTH_MAX = Duration.ofDays(30);

  private final Holds holds;
  private final BackupHolds backups;
  private final CatalogStore catalog;

  ScheduleHolds(BackupServices services) {
    this.holds = services.history().holds();
    this.backups = new BackupHolds(services);
    this.catalog = services.catalog();
  }

  /// Holds the history until the second run from now, so that one run may fail. Idempotent.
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
    BackupScope scope = schedule.task().scope().withPartitions(catalog.latest().relations());
    try {
      List<KeySpan> spans = SpanUnion.of(backups.spans(scope, end));
      if (holds.find(name).filter(hold -> !hold.lost() && hold.spans().equals(spans)).isPresent()) {
        var _ = holds.advance(name, name, end, bound);
      } else {
        holds.release(name, name);
        backups.create(name, name, scope, end, bound);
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
