package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.settings.ClusterSetting;
import java.util.List;

/// The cluster settings that decide when nodes share their calls to the oracle.
public final class OracleSettings {
  public static final ClusterSetting<String> COMBINE_DRAWS =
      ClusterSetting.choice(
          "oracle.combine_draws",
          "auto",
          List.of("auto", "on", "off"),
          "whether nodes share their calls to the timestamp oracle; auto is on in a cluster of six"
              + " or more nodes whose calls exceed oracle.calls_max");

  public static final ClusterSetting<Long> CALLS_MAX =
      ClusterSetting.integer(
          "oracle.calls_max",
          10_000,
          10,
          1_000_000,
          "calls per second to the timestamp oracle above which nodes share them, and to which"
              + " the shared calls are limited");

  public static final List<ClusterSetting<?>> ALL = List.of(COMBINE_DRAWS, CALLS_MAX);

  private OracleSettings() {}
}
