package io.massifdb.server.console.api;

import static io.massifdb.server.console.api.Overview.CRITICAL;
import static io.massifdb.server.console.api.Overview.WARNING;

import io.massifdb.server.console.api.Overview.Problem;
import io.massifdb.server.metrics.BackupMetrics;
import io.massifdb.server.metrics.ScheduleCounts;
import io.massifdb.server.metrics.SlotCounts;
import io.massifdb.server.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Backups, schedules and slots on the overview. It holds only what the metrics show to everybody,
/// and its problems have the thresholds of `deploy/monitoring/alerts.yml`.
///
/// @param never whether the node knows that no backup has ever succeeded
/// @param late whether no backup has succeeded for longer than `backup.alert_age`
/// @param schedules null, like `slots`, while the node cannot read them
public record BackupSummary(
    @Nullable Long lastSuccess,
    boolean never,
    boolean late,
    @Nullable ScheduleCounts schedules,
    @Nullable SlotCounts slots) {
  private static final double SLOT_LAG_WARNING = 0.25;

  /// @param runningSince the start of the oldest node process, which stands for the cluster's age
  static BackupSummary of(Node node, long now, long runningSince) {
    BackupMetrics backups = node.backupMetrics();
    ScheduleCounts schedules = backups.schedules().watched().orElse(null);
    Long last = backups.lastSuccessMillis();
    Duration limit = backups.alertAge();
    long without = now - (last == null ? runningSince : last);
    return new BackupSummary(
        last,
        schedules != null && last == null,
        schedules != null && limit.isPositive() && without > limit.toMillis(),
        schedules,
        node.slotCounts().watched().orElse(null));
  }

  List<Problem> problems() {
    List<Problem> found = new ArrayList<>();
    if (late) {
      String text =
          never ? "No backup has ever succeeded" : "The last backup is older than backup.alert_age";
      found.add(new Problem(WARNING, "backup_overdue", null, text));
    }
    if (schedules != null) {
      add(found, WARNING, "schedule_failing", schedules.failing(), "backup schedule", "failing");
      add(found, WARNING, "schedule_overdue", schedules.overdue(), "backup schedule", "overdue");
      add(
          found,
          WARNING,
          "schedule_cleanup",
          schedules.notCleanedUp(),
          "backup schedule",
          "unable to delete old backups");
    }
    if (slots != null) {
      add(found, CRITICAL, "slot_lost", slots.lost(), "replication slot", "lost");
      if (slots.lagRatio() > SLOT_LAG_WARNING) {
        String text =
            "A replication slot has used "
                + Math.round(100 * slots.lagRatio())
                + " % of the lag at which it is lost";
        found.add(new Problem(WARNING, "slot_lagging", null, text));
      }
    }
    return found;
  }

  private static void add(
      List<Problem> found, String severity, String kind, long count, String noun, String state) {
    if (count > 0) {
      String text = count + " " + noun + (count == 1 ? " is " : "s are ") + state;
      found.add(new Problem(severity, kind, null, text));
    }
  }
}
