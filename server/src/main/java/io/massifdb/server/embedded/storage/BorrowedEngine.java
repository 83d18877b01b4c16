package io.massifdb.server.embedded.storage;

import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineStatistics;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/// An engine for one run of a node. Closing leaves the engine open for the next run, and keeps the
/// threads that are left of this one from changing it. Thread-safe.
public final class BorrowedEngine implements Engine {
  private final Engine engine;
  private final ReadWriteLock life = new ReentrantReadWriteLock();
  private boolean closed;

  public BorrowedEngine(Engine engine) {
    this.engine = engine;
  }

  private void change(Runnable change) {
    life.readLock().lock();
    try {
      if (closed) {
        throw new IllegalStateException("the store is closed");
      }
      change.run();
    } finally {
      life.readLock().unlock();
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
  public void write(WriteBatch batch) {
    change(() -> engine.write(batch));
  }

  @Override
  public byte[] buildFile(FileContent content) {
    return engine.buildFile(content);
  }

  @Override
  public void ingest(byte[] file) {
    change(() -> engine.ingest(file));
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
  public void startFlush() {
    engine.startFlush();
  }

  /// A compaction changes no entry, so it may outlast this run.
  @Override
  public void compact(Family family, byte[] lower, byte[] upper, long bytesMax) {
    engine.compact(family, lower, upper, bytesMax);
  }

  @Override
  public void reclaim(Family family, byte[] lower, byte[] upper, long deadBytes) {
    engine.reclaim(family, lower, upper, deadBytes);
  }

  @Override
  public void fitCompactions(long availableBytes, long reserveBytes) {
    engine.fitCompactions(availableBytes, reserveBytes);
  }

  @Override
  public long unflushedBytes() {
    return engine.unflushedBytes();
  }

  @Override
  public long approximateBytes(Family family, byte[] lower, byte[] upper) {
    return engine.approximateBytes(family, lower, upper);
  }

  @Override
  public Optional<EngineStatistics> statistics() {
    return engine.statistics();
  }

  @Override
  public void dropFiles(byte[] lower, byte[] upper) {
    life.readLock().lock();
    try {
      // This is called in the background, possibly while the store closes.
      if (!closed) {
        engine.dropFiles(lower, upper);
      }
    } finally {
      life.readLock().unlock();
    }
  }

  @Override
  public void close() {
    life.writeLock().lock();
    try {
      closed = true;
    } finally {
      life.writeLock().unlock();
    }
  }
}
