package io.massifdb.testkit;

import io.massifdb.kvapi.memory.MemoryImage;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.seam.WriteBatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The engine of tests and the simulation: a persistent tree per family and an explicit durable
/// image. [#crash] keeps what the last flush covered and any number of the batches after it, never
/// a batch without its predecessors, as RocksDB without write-ahead log does.
public final class MemoryEngine implements Engine {
  /// More unflushed batches than this become durable by themselves, as a full write buffer does.
  private static final int UNFLUSHED_MAX = 4096;

  private final ReentrantLock writing = new ReentrantLock();
  private final Deque<MemoryImage> unflushed = new ArrayDeque<>();
  private final LongAdder reads = new LongAdder();
  private MemoryImage durable = MemoryImage.EMPTY;
  private volatile Runnable beforeCall = () -> {};
  private volatile MemoryImage present = MemoryImage.EMPTY;

  @Override
  public byte @Nullable [] get(Family family, byte[] key) {
    reads.increment();
    return present.get(family, key);
  }

  @Override
  public EngineIterator iterator(Family family, byte[] lower, byte[] upper) {
    reads.increment();
    return present.iterator(family, lower, upper);
  }

  /// Returns the number of gets, iterators and snapshots so far, without the reads of snapshots.
  public long reads() {
    return reads.sum();
  }

  /// Runs before each write and flush: for a crash at each of them.
  public void beforeCall(Runnable action) {
    beforeCall = action;
  }

  @Override
  public void write(WriteBatch batch) {
    beforeCall.run();
    writing.lock();
    try {
      present = present.apply(batch);
      unflushed.addLast(present);
      if (unflushed.size() > UNFLUSHED_MAX) {
        durable = unflushed.removeFirst();
      }
    } finally {
      writing.unlock();
    }
  }

  @Override
  public byte[] buildFile(FileContent content) {
    WriteBatch file = new WriteBatch();
    content.writeTo((key, value) -> file.put(Family.DATA, key, value));
    return file.encode();
  }

  /// As in RocksDB, the file survives a crash that loses earlier batches.
  @Override
  public void ingest(byte[] file) {
    beforeCall.run();
    writing.lock();
    try {
      WriteBatch entries = WriteBatch.decode(file);
      durable = durable.apply(entries);
      present = present.apply(entries);
      // Keeping fewer of the possible crash states is cheaper than adding the file to each.
      unflushed.clear();
      unflushed.addLast(present);
    } finally {
      writing.unlock();
    }
  }

  @Override
  public Snapshot snapshot() {
    reads.increment();
    return present;
  }

  @Override
  public void flush() {
    beforeCall.run();
    writing.lock();
    try {
      durable = present;
      unflushed.clear();
    } finally {
      writing.unlock();
    }
  }

  @Override
  public long approximateBytes(Family family, byte[] lower, byte[] upper) {
    return present.bytes(family, lower, upper);
  }

  /// Batches written since the last flush.
  public int unflushedBatches() {
    writing.lock();
    try {
      return unflushed.size();
    } finally {
      writing.unlock();
    }
  }

  /// Loses everything that was not flushed.
  public void crash() {
    crash(0);
  }

  /// Loses a random suffix of what was not flushed.
  public void crash(RandomSource random) {
    crash(random.nextInt(unflushedBatches() + 1));
  }

  /// Keeps the first `kept` of the unflushed batches.
  public void crash(int kept) {
    writing.lock();
    try {
      Iterator<MemoryImage> images = unflushed.iterator();
      for (int i = 0; i < kept && images.hasNext(); i++) {
        durable = images.next();
      }
      present = durable;
      unflushed.clear();
    } finally {
      writing.unlock();
    }
  }

  @Override
  public void close() {
    flush();
  }
}
