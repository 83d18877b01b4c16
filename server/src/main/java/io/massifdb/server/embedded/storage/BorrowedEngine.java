package io.massifdb.server.embedded.storage;

import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.ForwardingEngine;
import io.massifdb.kvapi.seam.WriteBatch;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// An engine for one run of a node. Closing leaves the engine open for the next run, and keeps the
/// threads that are left of this one from changing it. A compaction changes no entry, so it may
/// outlast the run. Thread-safe.
public final class BorrowedEngine extends ForwardingEngine {
  private final ReadWriteLock life = new ReentrantReadWriteLock();
  private boolean closed;

  public BorrowedEngine(Engine engine) {
    super(engine);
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
  public void write(WriteBatch batch) {
    change(() -> engine.write(batch));
  }

  @Override
  public void ingest(byte[] file) {
    change(() -> engine.ingest(file));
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
