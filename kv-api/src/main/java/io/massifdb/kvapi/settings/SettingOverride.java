package io.massifdb.kvapi.settings;

/// A node's own default of a setting; see [ClusterSettings#override].
public record SettingOverride<T extends Comparable<T>>(ClusterSetting<T> setting, T value) {
  public void applyTo(ClusterSettings settings) {
    settings.override(setting, value);
  }
}
