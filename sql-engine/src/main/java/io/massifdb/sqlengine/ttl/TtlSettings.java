package io.massifdb.sqlengine.ttl;

import io.massifdb.kvapi.settings.ClusterSetting;
import java.util.List;

/// The cluster settings of row-level TTL.
public final class TtlSettings {
  public static final ClusterSetting<Boolean> ENABLED =
      ClusterSetting.bool(
          "sql.ttl.job.enabled",
          true,
          "whether jobs delete expired rows; false also stops running ones");

  public static final ClusterSetting<Long> CONCURRENCY =
      ClusterSetting.integer(
          "sql.ttl.job.concurrency", 8, 1, 256, "how many tables have a running TTL job at once");

  public static final List<ClusterSetting<?>> ALL = List.of(ENABLED, CONCURRENCY);

  private TtlSettings() {}
}
