package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The result of a read of keys, in their order.
///
/// @param keys where the rows are now, which differs only if the read has followed a row
/// @param values null for an absent row
/// @param newestAt the timestamp of a read of the newest version; null for other reads
public record FoundRows(
    List<Key> keys, List<byte @Nullable []> values, @Nullable Timestamp newestAt) {
  public FoundRows(List<Key> keys, List<byte @Nullable []> values) {
    this(keys, values, null);
  }

  /// Returns the value of a read of one key.
  public byte @Nullable [] value() {
    return values.getFirst();
  }

  public boolean isPresent(int index) {
    return values.get(index) != null;
  }

  /// Returns each row with its key, or null where it is absent.
  public List<@Nullable KeyValue> pairs() {
    return KeyValue.ofPresent(keys, values);
  }

  /// After a read of the newest version, a write that passes this fails if the key has changed.
  public Timestamp readAt() {
    return Objects.requireNonNull(newestAt);
  }
}
