package io.massifdb.catalog;

import java.lang.ref.SoftReference;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Caches values computed from one snapshot. Thread-safe.
///
/// Idle sessions and cached plans can each retain a different old snapshot, so the values are
/// softly reachable and are collected before memory runs out.
final class DerivedValueCache {
  private record Key(Class<?> kind, long databaseId) {}

  private volatile @Nullable SoftReference<ConcurrentMap<Key, Object>> kept;

  /// Threads that race may each make a value, since one must not wait for another.
  <T> T get(Class<T> kind, long databaseId, Supplier<T> make) {
    SoftReference<ConcurrentMap<Key, Object>> reference = kept;
    ConcurrentMap<Key, Object> values = reference == null ? null : reference.get();
    if (values == null) {
      values = new ConcurrentHashMap<>();
      kept = new SoftReference<>(values);
    }
    Key key = new Key(kind, databaseId);
    Object value = values.get(key);
    if (value == null) {
      T made = make.get();
      value = Objects.requireNonNullElse(values.putIfAbsent(key, made), made);
    }
    return kind.cast(value);
  }
}
