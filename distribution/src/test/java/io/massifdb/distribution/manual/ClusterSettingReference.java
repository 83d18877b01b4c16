package io.massifdb.distribution.manual;

import static io.massifdb.distribution.manual.Page.code;
import static io.massifdb.distribution.manual.Page.plain;

import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.kvapi.settings.SettingText;
import io.massifdb.server.node.KnownSettings;
import java.util.List;

/// The registry of cluster settings.
final class ClusterSettingReference {
  private ClusterSettingReference() {}

  static Page page() {
    return new Page("Cluster settings")
        .add("Superusers [change these by SQL](../operations/cluster-settings.md), for all nodes.")
        .table(
            List.of("setting", "type", "default", "bounds", "meaning"),
            new ClusterSettings(KnownSettings.all())
                .all().stream().<List<String>>map(ClusterSettingReference::row).toList());
  }

  private static <T extends Comparable<T>> List<String> row(ClusterSetting<T> setting) {
    T min = setting.min();
    T max = setting.max();
    String bounds = "";
    if (min != null && max != null) {
      bounds =
          max.equals(SettingText.DURATION_MAX)
              ? "from " + setting.format(min)
              : setting.format(min) + " to " + setting.format(max);
    }
    return List.of(
        code(setting.name()),
        setting.typeName(),
        code(setting.format(setting.defaultValue())),
        bounds,
        plain(setting.description()));
  }
}
