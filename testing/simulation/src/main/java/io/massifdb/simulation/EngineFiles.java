package io.massifdb.simulation;

import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.testkit.SimulatedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The space that a machine's engine takes on a small disk. As in RocksDB, every write adds to it,
/// also a deletion, and only a compaction gives any back. Unlike RocksDB, this engine compresses
/// nothing and never compacts by itself, so the store must ask for all that it needs.
final class EngineFiles {
  private static final long COMPACTED_BYTES_PER_MILLI = 20_000;

  private final SimulatedDisk disk;

  /// What was written under each key since its last compaction. META is small, and not counted.
  private final Map<Family, NavigableMap<byte[], Long>> written = new EnumMap<>(Family.class);

  private long bytes;

  EngineFiles(SimulatedDisk disk) {
    this.disk = disk;
  }

  long bytes() {
    return bytes;
  }

  /// Returns the engine of one life, whose writes fail if the disk has no room for them.
  Engine around(Engine engine, Clock clock) {
    return new Counted(engine, clock);
  }

  private NavigableMap<byte[], Long> of(Family family) {
    return written.computeIfAbsent(family, _ -> new TreeMap<>(Arrays::compareUnsigned));
  }

  private final class Counted implements Engine, WriteBatch.Visitor {
    private final Engine engine;
    private final Clock clock;

    Counted(Engine engine, Clock clock) {
      this.engine = engine;
      this.clock = clock;
    }

    @Override
    public void write(WriteBatch batch) {
      count(batch);
      engine.write(batch);
    }

    @Override
    public void ingest(byte[] file) {
      count(WriteBatch.decode(file));
      engine.ingest(file);
    }

    private void count(WriteBatch batch) {
      try {
        disk.requireRoom(batch.sizeBytes());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      batch.forEach(this);
    }

    @Override
    public void put(Family family, byte[] key, byte[] value) {
      add(family, key, key.length + value.length);
    }

    @Override
    public void delete(Family family, byte[] key) {
      add(family, key, key.length);
    }

    @Override
    public void deleteRange(Family family, byte[] from, byte[] to) {
      add(family, from, from.length + to.length);
    }

    private void add(Family family, byte[] key, long more) {
      if (family != Family.META) {
        of(family).merge(key, more, Long::sum);
        bytes += more;
      }
    }

    @Override
    public long approximateBytes(Family family, byte[] lower, byte[] upper) {
      return of(family).subMap(lower, upper).values().stream().mapToLong(it -> it).sum();
    }

    @Override
    public void compact(Family family, byte[] lower, byte[] upper, long bytesMax) {
      long input = approximateBytes(family, lower, upper);
      if (input > bytesMax) {
        return;
      }
      try {
        clock.sleep(Duration.ofMillis(input / COMPACTED_BYTES_PER_MILLI));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        return;
      }
      List<byte[]> keys = List.copyOf(of(family).subMap(lower, upper).keySet());
      bytes -= approximateBytes(family, lower, upper);
      of(family).subMap(lower, upper).clear();
      for (byte[] key : keys) {
        byte[] value = engine.get(family, key);
        if (value != null) {
          put(family, key, value);
        }
      }
    }

    @Override
    public byte @Nullable [] get(Family family, byte[] key) {
      return engine.get(family, key);
    }

    @Override
    public EngineIterator iterator(Family family, byte[] lower, byte[] upper) {
      return engine.iterator(family, lower, upper);
    }

    @Override
    public EngineIterator impatientIterator(
        Family family, byte[] lower, byte[] upper, long skipsMax) {
      return engine.impatientIterator(family, lower, upper, skipsMax);
    }

    @Override
    public byte[] buildFile(FileContent content) {
      return engine.buildFile(content);
    }

    @Override
    public Snapshot snapshot() {
      return engine.snapshot();
    }

    @Override
    public void flush() {
      engine.flush();
    }

    @Override
    public void close() {
      engine.close();
    }
  }
}
