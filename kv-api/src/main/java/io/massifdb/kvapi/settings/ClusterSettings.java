package io.massifdb.kvapi.settings;

import io.massifdb.kvapi.FormatFeature;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/// The values of the cluster settings as one node knows them. A value that was set for the cluster
/// wins over the node's own (a flag, a test), and that over the default.
///
/// Nodes learn of a change some seconds apart, and a node that has just started knows none before
/// [#isLoaded]. Work that cannot be undone, such as discarding data, must wait for that.
/// Thread-safe; a read takes no lock.
public final class ClusterSettings {
  public enum Source {
    DEFAULT,
    FLAG,
    CLUSTER
  }

  private final SortedMap<String, ClusterSetting<?>> known = new TreeMap<>();
  private final Map<ClusterSetting<?>, Object> own = new ConcurrentHashMap<>();
  private volatile Map<ClusterSetting<?>, Object> stored = Map.of();
  private volatile IntSupplier activeVersion = () -> 0;
  private volatile boolean loaded;

  /// @param settings those that can be set for the cluster
  public ClusterSettings(Collection<ClusterSetting<?>> settings) {
    for (ClusterSetting<?> setting : settings) {
      if (known.put(setting.name(), setting) != null) {
        throw new IllegalArgumentException("two cluster settings are named " + setting.name());
      }
    }
  }

  /// Returns settings for a component that runs without a cluster: nothing is set, and every
  /// version is active.
  public static ClusterSettings standalone() {
    ClusterSettings settings = new ClusterSettings(List.of());
    settings.followVersion(() -> Integer.MAX_VALUE);
    settings.load(Map.of());
    return settings;
  }

  @SuppressWarnings("unchecked") // Both maps hold only values of their key's type.
  public <T extends Comparable<T>> T get(ClusterSetting<T> setting) {
    Object value = stored.get(setting);
    return (T) (value != null ? value : own.getOrDefault(setting, setting.defaultValue()));
  }

  /// Returns the value that was set for the cluster, if any.
  @SuppressWarnings("unchecked")
  public <T extends Comparable<T>> Optional<T> stored(ClusterSetting<T> setting) {
    return Optional.ofNullable((T) stored.get(setting));
  }

  public Source source(ClusterSetting<?> setting) {
    if (stored.containsKey(setting)) {
      return Source.CLUSTER;
    }
    return own.containsKey(setting) ? Source.FLAG : Source.DEFAULT;
  }

  /// Replaces the default on this node. The bounds do not apply, so tests can be quick.
  public <T extends Comparable<T>> void override(ClusterSetting<T> setting, T value) {
    if (value.equals(setting.defaultValue())) {
      own.remove(setting);
    } else {
      own.put(setting, value);
    }
  }

  /// Whether this node may store or send the feature, for modules below the cluster's.
  public boolean isActive(FormatFeature feature) {
    return activeVersion.getAsInt() >= feature.version();
  }

  public void followVersion(IntSupplier active) {
    activeVersion = active;
  }

  /// Whether the node has read the stored values since it started.
  public boolean isLoaded() {
    return loaded;
  }

  /// Returns all settings, sorted by name.
  public List<ClusterSetting<?>> all() {
    return List.copyOf(known.values());
  }

  public Optional<ClusterSetting<?>> named(String name) {
    return Optional.ofNullable(known.get(name));
  }

  /// Replaces the stored values with `texts`, which is keyed by name.
  ///
  /// @return the names that this build does not know, or whose value it cannot parse
  public List<String> load(Map<String, String> texts) {
    Map<ClusterSetting<?>, Object> values = new ConcurrentHashMap<>();
    SortedMap<String, String> skipped = new TreeMap<>(texts);
    for (ClusterSetting<?> setting : known.values()) {
      String text = texts.get(setting.name());
      if (text != null) {
        try {
          values.put(setting, setting.parse(text));
          skipped.remove(setting.name());
        } catch (IllegalArgumentException _) {
          // Another build has other bounds; the caller reports the name.
        }
      }
    }
    stored = values;
    loaded = true;
    return List.copyOf(skipped.keySet());
  }
}
