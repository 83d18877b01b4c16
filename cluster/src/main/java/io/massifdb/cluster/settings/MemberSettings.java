package io.massifdb.cluster.settings;

import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.SettingText;
import java.time.Duration;
import java.util.List;

/// The cluster settings for nodes that leave or fail.
public final class MemberSettings {
  public static final ClusterSetting<Duration> DEAD_AFTER =
      ClusterSetting.duration(
          "allocator.dead_after",
          Duration.ofMinutes(5),
          Duration.ofSeconds(1),
          SettingText.DURATION_MAX,
          "a node that is silent for so long is replaced (flag --dead-after)");

  public static final ClusterSetting<Duration> DRAIN_TIMEOUT =
      ClusterSetting.duration(
          "drain.timeout",
          Duration.ofSeconds(10),
          Duration.ZERO,
          Duration.ofHours(1),
          "how long a draining node waits for open transactions (flag --drain-timeout)");

  public static final List<ClusterSetting<?>> ALL = List.of(DEAD_AFTER, DRAIN_TIMEOUT);

  private MemberSettings() {}
}
