package io.massifdb.kvapi.seam;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Passes every call on to another engine. A subclass overrides those that it changes.
public abstract class ForwardingEngine implements Engine {
  protected final Engine engine;

  protected ForwardingEngine(Engine engine) {
    this.engine = engine;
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
    engine.write(batch);
  }

  @Override
  public byte[] buildFile(FileContent content) {
    return engine.buildFile(content);
  }

  @Override
  public void ingest(byte[] file) {
    engine.ingest(file);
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

  @Override
  public long approximateBytes(Family family, byte[] lower, byte[] upper) {
    return engine.approximateBytes(family, lower, upper);
  }

  @Override
  public void dropFiles(byte[] lower, byte[] upper) {
    engine.dropFiles(lower, upper);
  }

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
  public Optional<EngineStatistics> statistics() {
    return engine.statistics();
  }

  @Override
  public void close() {
    engine.close();
  }
}
