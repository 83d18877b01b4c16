package io.massifdb.kvapi.memory;

import io.massifdb.kvapi.collect.PersistentMap;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// One immutable state of all column families. Successive states share their unchanged parts.
public final class MemoryImage implements Engine.Snapshot {
  public static final MemoryImage EMPTY =
      new MemoryImage(
          Collections.nCopies(
              Family.values().length,
              PersistentMap.<byte[], byte[]>empty(Arrays::compareUnsigned, Arrays::hashCode)));

  private final List<PersistentMap<byte[], byte[]>> families;

  private MemoryImage(List<PersistentMap<byte[], byte[]>> families) {
    this.families = families;
  }

  public MemoryImage apply(WriteBatch batch) {
    List<PersistentMap<byte[], byte[]>> changed = new ArrayList<>(families);
    batch.forEach(
        new WriteBatch.Visitor() {
          @Override
          public void put(Family family, byte[] key, byte[] value) {
            changed.set(slot(family), changed.get(slot(family)).with(key, value));
          }

          @Override
          public void delete(Family family, byte[] key) {
            changed.set(slot(family), changed.get(slot(family)).without(key));
          }

          @Override
          public void deleteRange(Family family, byte[] from, byte[] to) {
            changed.set(slot(family), changed.get(slot(family)).withoutRange(from, to));
          }
        });
    return new MemoryImage(changed);
  }

  private static int slot(Family family) {
    return family.id() - 1;
  }

  /// Gives all keys and values of a family in order; the visitor must not change them.
  public void forEach(Family family, BiConsumer<byte[], byte[]> visitor) {
    families.get(slot(family)).forEach(visitor);
  }

  /// The bytes of the keys and values in [lower, upper) of a family.
  public long bytes(Family family, byte[] lower, byte[] upper) {
    long bytes = 0;
    try (EngineIterator it = iterator(family, lower, upper)) {
      for (it.seekToFirst(); it.isValid(); it.next()) {
        bytes += it.key().length + it.value().length;
      }
    }
    return bytes;
  }

  @Override
  public byte @Nullable [] get(Family family, byte[] key) {
    byte[] value = families.get(slot(family)).get(key);
    return value == null ? null : value.clone();
  }

  @Override
  public EngineIterator iterator(Family family, byte[] lower, byte[] upper) {
    return new MemoryIterator(families.get(slot(family)), lower.clone(), upper.clone());
  }

  @Override
  public void close() {}
}
