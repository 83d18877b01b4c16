package io.massifdb.backup.export;

import io.massifdb.kvapi.settings.ClusterSetting;
import java.time.Duration;
import java.util.List;

/// The cluster settings of backups.
public final class BackupSettings {
  public static final ClusterSetting<Duration> HISTORY_RETENTION =
      ClusterSetting.duration(
          "backup.history_retention",
          Duration.ofHours(25),
          Duration.ZERO,
          Duration.ofDays(30),
          "how long after a backup old versions of rows are kept for the next incremental one");

  public static final ClusterSetting<Long> NODE_CONCURRENCY =
      ClusterSetting.integer(
          "backup.node_concurrency", 2, 1, 16, "ranges that a node exports at once for one backup");

  public static final ClusterSetting<Long> FILE_SIZE =
      ClusterSetting.bytes(
          "backup.file_size",
          16 << 20,
          64,
          32 << 20,
          "uncompressed size at which a backup begins another data file");

  public static final ClusterSetting<Duration> ALERT_AGE =
      ClusterSetting.duration(
          "backup.alert_age",
          Duration.ofHours(26),
          Duration.ZERO,
          Duration.ofDays(400),
          "how long no backup may succeed before the console and the alert rules warn; 0 for no"
              + " warning");

  public static final List<ClusterSetting<?>> ALL =
      List.of(HISTORY_RETENTION, NODE_CONCURRENCY, FILE_SIZE, ALERT_AGE);

  private BackupSettings() {}
}
