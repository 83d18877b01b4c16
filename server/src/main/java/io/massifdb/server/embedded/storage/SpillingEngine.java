package io.massifdb.server.embedded.storage;

import io.massifdb.kvapi.memory.MemoryImage;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.engine.EngineFailure;
import io.massifdb.rangestore.engine.RocksEngine;
import io.massifdb.rangestore.engine.RocksSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An engine that begins on the heap, and moves to RocksDB in a temporary directory when it
/// outgrows its limit. So a small database needs no native library and no file, and a large one
/// does not exhaust the heap. Readers that began on the heap keep their immutable image.
/// Thread-safe.
final class SpillingEngine implements Engine {
  private static final Logger LOG = LoggerFactory.getLogger(SpillingEngine.class);

  /// A node of the tree and the headers of two arrays.
  private static final int ENTRY_OVERHEAD_BYTES = 80;

  private static final int COPY_BATCH_BYTES = 1 << 20;

  private final long limitBytes;
  private final Supplier<RocksSettings> settings;

  /// A [MemoryImage], later the [RocksEngine].
  private volatile EngineReader present = MemoryImage.EMPTY;

  private @Nullable TemporaryDirectory directory;

  /// An upper bound on the image's size: overwritten and deleted entries count until it is
  /// measured.
  private long estimatedBytes;

  private boolean closed;

  SpillingEngine(long limitBytes, Supplier<RocksSettings> settings) {
    this.limitBytes = limitBytes;
    this.settings = settings;
  }

  @Override
  public byte @Nullable [] get(Family family, byte[] key) {
    return present.get(family, key);
  }

  @Override
  public EngineIterator iterator(Family family, byte[] lower, byte[] upper) {
    return present.iterator(family, lower, upper);
  }

  @Override
  public EngineIterator impatientIterator(
      Family family, byte[] lower, byte[] upper, long skipsMax) {
    return present.impatientIterator(family, lower, upper, skipsMax);
  }

  @Override
  public Snapshot snapshot() {
    EngineReader now = present;
    return now instanceof Engine spilled ? spilled.snapshot() : (MemoryImage) now;
  }

  @Override
  public void write(WriteBatch batch) {
    if (!writeOnHeap(batch)) {
      ((Engine) present).write(batch);
    }
  }

  private synchronized boolean writeOnHeap(WriteBatch batch) {
    if (closed) {
      throw new IllegalStateException("the store is closed");
    }
    if (!(present instanceof MemoryImage before)) {
      return false;
    }
    MemoryImage after = before.apply(batch);
    present = after;
    estimatedBytes += batch.sizeBytes() + (long) batch.count() * ENTRY_OVERHEAD_BYTES;
    if (estimatedBytes > limitBytes) {
      estimatedBytes = measure(after);
      // Spill at half the limit, so that measuring stays rare.
      if (estimatedBytes > limitBytes / 2) {
        present = spill(after);
      }
    }
    return true;
  }

  private static long measure(MemoryImage image) {
    AtomicLong bytes = new AtomicLong();
    for (Family family : Family.values()) {
      image.forEach(
          family,
          (key, value) -> bytes.addAndGet((long) key.length + value.length + ENTRY_OVERHEAD_BYTES));
    }
    return bytes.get();
  }

  private Engine spill(MemoryImage image) {
    try {
      directory = new TemporaryDirectory();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a temporary directory: " + e, e);
    }
    LOG.info("a database in memory has outgrown the heap and moves to {}", directory.path());
    Engine engine = RocksEngine.open(directory.path(), settings.get());
    for (Family family : Family.values()) {
      WriteBatch[] batch = {new WriteBatch()};
      image.forEach(
          family,
          (key, value) -> {
            batch[0].put(family, key, value);
            if (batch[0].sizeBytes() > COPY_BATCH_BYTES) {
              engine.write(batch[0]);
              batch[0] = new WriteBatch();
            }
          });
      engine.write(batch[0]);
    }
    return engine;
  }

  /// Always encodes a write batch, because the ingesting node may differ in whether it has spilled.
  @Override
  public byte[] buildFile(FileContent content) {
    WriteBatch file = new WriteBatch();
    content.writeTo((key, value) -> file.put(Family.DATA, key, value));
    return file.encode();
  }

  @Override
  public void ingest(byte[] file) {
    write(WriteBatch.decode(file));
  }

  /// Nothing here survives the process, and a killed node finds the engine as it left it.
  @Override
  public void flush() {}

  @Override
  public void startFlush() {
    if (present instanceof Engine spilled) {
      spilled.startFlush();
    }
  }

  @Override
  public void compact(Family family, byte[] lower, byte[] upper, long bytesMax) {
    if (present instanceof Engine spilled) {
      spilled.compact(family, lower, upper, bytesMax);
    }
  }

  @Override
  public long approximateBytes(Family family, byte[] lower, byte[] upper) {
    EngineReader now = present;
    return now instanceof Engine spilled
        ? spilled.approximateBytes(family, lower, upper)
        : ((MemoryImage) now).bytes(family, lower, upper);
  }

  @Override
  public void dropFiles(byte[] lower, byte[] upper) {
    if (present instanceof Engine spilled) {
      spilled.dropFiles(lower, upper);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    try {
      if (present instanceof Engine spilled) {
        spilled.close();
      }
    } catch (EngineFailure e) {
      LOG.debug("the data that is about to be deleted was not flushed", e);
    } finally {
      if (directory != null) {
        directory.close();
      }
    }
  }
}
