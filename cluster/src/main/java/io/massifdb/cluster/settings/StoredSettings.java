package io.massifdb.cluster.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.util.SortedMap;
import java.util.TreeMap;

/** The values that were set for the cluster. All methods block; failures are SQL errors. */
public final class StoredSettings {
  private static final int FORMAT = 5;

  private final MetaEntries entries;
  private final ClusterSettings settings;
  private final ClusterVersion version;

  public StoredSettings(MetaEntries entries, ClusterSettings settings, ClusterVersion version) {
    this.entries = entries;
    this.settings = settings;
    this.version = version;
  }

  /** Name and value of each setting that was set, as the system range has them now. */
  public SortedMap<String, String> list() {
    SortedMap<String, String> values = new TreeMap<>();
    for (KeyValue pair : entries.scan(Keys.SETTINGS)) {
      byte[] key = pair.key().bytes();
      byte[] value = pair.value();
      if (value != null) {
        int start = Keys.SETTINGS.length();
        values.put(new String(key, start, key.length - start - 1, UTF_8), new String(value, UTF_8));
      }
    }
    return values;
  }

  /** Returns the text that {@link #set} would store, or throws what it would throw. */
  public String check(String name, String text) {
    ClusterSetting<?> setting = named(name);
    try {
      return setting.normalise(text);
    } catch (IllegalArgumentException e) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid value for cluster setting \"%s\": %s".formatted(name, e.getMessage()));
    }
  }

  public void set(String name, String text) {
    String value = check(name, text);
    version.require(FORMAT, "SET CLUSTER SETTING");
    entries.put(Keys.setting(name), value.getBytes(UTF_8));
    var _ = settings.load(list());
  }

  public void reset(String name) {
    var _ = named(name);
    byte[] present = entries.get(Keys.setting(name));
    while (present != null && !entries.compareAndRemove(Keys.setting(name), present)) {
      present = entries.get(Keys.setting(name));
    }
    var _ = settings.load(list());
  }

  public ClusterSetting<?> named(String name) {
    return settings
        .named(name)
        .orElseThrow(() ->
            new SqlException(SqlState.UNDEFINED_OBJECT, "unknown cluster setting \"" + name + "\"")
                .withHint("SHOW CLUSTER SETTINGS lists them."));
  }
}
