package io.massifdb.ddl.lease;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Timestamp;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The table fences of the cluster, stored in the system range with their owner and deadline.
///
/// A node that takes a new lease writes it and then reads the fences. A schema change writes its
/// fence and then reads the leases. So at least one of the two sees the other. Every change is a
/// compare-and-set, so a fence is either extended or broken, never both.
public final class FenceEntries {
  private static final Key FENCES = Key.of(0x01, 0x74);

  private final MetaEntries entries;

  /// @param nonce identifies the schema change: the oracle timestamp at which it raised its first
  ///   fence
  /// @param deadline the change commits below it or not at all
  public record FenceEntry(long nonce, Timestamp deadline) {
    byte[] encode() {
      return ByteBuffer.allocate(16).putLong(nonce).putLong(deadline.value()).array();
    }

    static FenceEntry decode(byte[] bytes) {
      ByteBuffer buffer = ByteBuffer.wrap(bytes);
      return new FenceEntry(buffer.getLong(), new Timestamp(buffer.getLong()));
    }
  }

  public FenceEntries(MetaEntries entries) {
    this.entries = entries;
  }

  private static Key key(long tableId) {
    return Keys.append(FENCES, ByteBuffer.allocate(8).putLong(tableId).array());
  }

  /// Returns all fences, including expired ones.
  public Map<Long, FenceEntry> all() {
    Map<Long, FenceEntry> all = new TreeMap<>();
    for (KeyValue pair : entries.scan(FENCES)) {
      byte[] value = pair.value();
      if (value != null) {
        byte[] key = pair.key().bytes();
        all.put(ByteBuffer.wrap(key, key.length - 8, 8).getLong(), FenceEntry.decode(value));
      }
    }
    return all;
  }

  public @Nullable FenceEntry get(long tableId) {
    byte[] present = entries.get(key(tableId));
    return present == null ? null : FenceEntry.decode(present);
  }

  /// Takes the fence, unless an unexpired one exists.
  public boolean take(long tableId, FenceEntry wanted, Timestamp now) {
    if (entries.compareAndSetOnce(key(tableId), null, wanted.encode())) {
      return true;
    }
    byte[] present = entries.get(key(tableId));
    if (present == null) {
      return false;
    }
    FenceEntry other = FenceEntry.decode(present);
    if (other.equals(wanted)) {
      return true; // our write succeeded, but its reply was lost
    }
    return !now.isBefore(other.deadline())
        && entries.compareAndSet(key(tableId), present, wanted.encode());
  }

  /// Returns false if another node has broken the fence.
  public boolean prolong(long tableId, FenceEntry present, FenceEntry longer) {
    return entries.compareAndSet(key(tableId), present.encode(), longer.encode());
  }

  /// Removes the fence if it is unchanged.
  public boolean remove(long tableId, FenceEntry present) {
    return entries.compareAndRemove(key(tableId), present.encode());
  }
}
