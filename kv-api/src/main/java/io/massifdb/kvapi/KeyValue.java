package io.massifdb.kvapi;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A key and the value of one version; `value` is null for a deletion.
public record KeyValue(Key key, byte @Nullable [] value) {
  /// Pairs each key with its value; null where there is no value.
  public static List<@Nullable KeyValue> ofPresent(List<Key> keys, List<byte @Nullable []> values) {
    List<@Nullable KeyValue> rows = new ArrayList<>(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      rows.add(values.get(i) == null ? null : new KeyValue(keys.get(i), values.get(i)));
    }
    return rows;
  }
}
