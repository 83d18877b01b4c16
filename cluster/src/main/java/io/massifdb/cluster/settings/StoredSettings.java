package io.massifdb.cluster.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The values that were set for the cluster. A node reads them whenever it reads the active
/// version, and when the node that has changed one tells it to. All methods block; failures are SQL
/// errors. Thread-safe.
public final class StoredSettings {
  private static final Logger LOG = LoggerFactory.getLogger(StoredSettings.class);

  private final MetaEntries entries;
  private final ClusterSettings settings;
  private final Runnable tellOthers;
  private final AtomicLong readsBegun = new AtomicLong();
  private final ReentrantLock loading = new ReentrantLock();
  private long readLoaded;
  private SortedMap<String, String> loaded = new TreeMap<>();

  /// @param tellOthers makes all reachable nodes call [#reload]
  public StoredSettings(MetaEntries entries, ClusterSettings settings, Runnable tellOthers) {
    this.tellOthers = tellOthers;
    this.entries = entries;
    this.settings = settings;
  }

  /// Name and value of each setting that was set, as the system range has them now.
  public SortedMap<String, String> list() {
    return decode(entries.scan(Keys.SETTINGS));
  }

  /// Loads the stored settings into this node. Also returns the active version's entry, which
  /// directly precedes them, so that one request reads both.
  public byte @Nullable [] reload() {
    long read = readsBegun.incrementAndGet();
    List<KeyValue> pairs =
        entries.scan(new KeySpan(Keys.ACTIVE_VERSION, KeySpan.prefix(Keys.SETTINGS).end()));
    load(read, decode(pairs));
    return pairs.isEmpty() || !pairs.getFirst().key().equals(Keys.ACTIVE_VERSION)
        ? null
        : pairs.getFirst().value();
  }

  /// A read that began earlier may end later, and must not bring old values back.
  private void load(long read, SortedMap<String, String> values) {
    loading.lock();
    try {
      if (read < readLoaded) {
        return;
      }
      readLoaded = read;
      List<String> skipped = settings.load(values);
      if (!values.equals(loaded)) {
        loaded = values;
        LOG.info("cluster settings: {}", values);
        if (!skipped.isEmpty()) {
          LOG.warn("this build cannot use the stored values of the cluster settings {}", skipped);
        }
      }
    } finally {
      loading.unlock();
    }
  }

  /// Names and values of entries under [Keys#SETTINGS].
  public static SortedMap<String, String> decode(List<KeyValue> pairs) {
    KeySpan area = KeySpan.prefix(Keys.SETTINGS);
    SortedMap<String, String> values = new TreeMap<>();
    for (KeyValue pair : pairs) {
      byte[] key = pair.key().bytes();
      byte[] value = pair.value();
      if (value != null && area.contains(pair.key())) {
        int start = Keys.SETTINGS.length();
        values.put(new String(key, start, key.length - start - 1, UTF_8), new String(value, UTF_8));
      }
    }
    return values;
  }

  /// Returns the text that [#set] would store, or throws what it would throw.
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
    entries.put(Keys.setting(name), value.getBytes(UTF_8));
    spread();
  }

  public void reset(String name) {
    var _ = named(name);
    byte[] present = entries.get(Keys.setting(name));
    while (present != null && !entries.compareAndRemove(Keys.setting(name), present)) {
      present = entries.get(Keys.setting(name));
    }
    spread();
  }

  private void spread() {
    var _ = reload();
    tellOthers.run();
  }

  public ClusterSetting<?> named(String name) {
    return settings
        .named(name)
        .orElseThrow(() ->
            new SqlException(SqlState.UNDEFINED_OBJECT, "unknown cluster setting \"" + name + "\"")
                .withHint("SHOW CLUSTER SETTINGS lists them."));
  }
}
