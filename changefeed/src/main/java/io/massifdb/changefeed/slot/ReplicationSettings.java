package io.massifdb.changefeed.slot;

import io.massifdb.kvapi.settings.ClusterSetting;
import java.time.Duration;
import java.util.List;

/// The cluster settings of change streams.
public final class ReplicationSettings {
  public static final ClusterSetting<Duration> MAX_LAG =
      ClusterSetting.duration(
          "replication.max_slot_lag",
          Duration.ofHours(24),
          Duration.ofSeconds(1),
          Duration.ofDays(30),
          "how far a replication slot may fall behind before it is lost");

  public static final ClusterSetting<Long> MAX_SLOTS =
      ClusterSetting.integer(
          "replication.max_slots", 64, 0, 1000, "most replication slots of the cluster");

  public static final ClusterSetting<Duration> SENDER_TIMEOUT =
      ClusterSetting.duration(
          "replication.sender_timeout",
          Duration.ofSeconds(60),
          Duration.ofSeconds(1),
          Duration.ofHours(24),
          "how long the client of a change stream may be silent before it is disconnected");

  public static final List<ClusterSetting<?>> ALL = List.of(MAX_LAG, MAX_SLOTS, SENDER_TIMEOUT);

  private ReplicationSettings() {}
}
