package io.massifdb.rangestore;

import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.SettingText;
import java.time.Duration;
import java.util.List;

/// The cluster settings of stores.
public final class StoreSettings {
  public static final ClusterSetting<Duration> GC_TTL =
      ClusterSetting.duration(
          "gc.ttl",
          MvccSettings.DEFAULT.gcTtl(),
          Duration.ofSeconds(1),
          SettingText.DURATION_MAX,
          "how long old versions can be read (flag --gc-ttl)");

  public static final ClusterSetting<Long> SPLIT_SIZE =
      ClusterSetting.bytes(
          "range.split_size",
          512L << 20,
          1L << 20,
          1L << 30,
          "ranges above this size are split, and neighbours below a quarter of it merged (flag"
              + " --range-split-bytes)");

  public static final List<ClusterSetting<?>> ALL = List.of(GC_TTL, SPLIT_SIZE);

  private StoreSettings() {}

  /// Makes the store's configured values this node's defaults for the settings.
  static void takeDefaults(StoreConfiguration configuration) {
    if (!configuration.mvcc().gcTtl().equals(GC_TTL.defaultValue())) {
      configuration.settings().override(GC_TTL, configuration.mvcc().gcTtl());
    }
    if (configuration.splitBytes() != SPLIT_SIZE.defaultValue()) {
      configuration.settings().override(SPLIT_SIZE, configuration.splitBytes());
    }
  }
}
