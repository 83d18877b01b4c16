package io.massifdb.simulation;

import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.testkit.MemoryEngine;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.Timeline;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A node's engine for one life: tells the trace what is applied, and may forget it on demand.
final class TracedEngine implements Engine {
  private static final double LOSS = 0.03;

  private final MemoryEngine engine;
  private final Timeline timeline;
  private final String owner;
  private final boolean forgetful;
  private final SeededRandom random;
  private final SimulatedTombstones tombstones;
  private final Probes probes;
  private final Runnable beforeChange;

  /// @param beforeChange runs before each write, ingestion and flush, and may block
  TracedEngine(
      MemoryEngine engine,
      Timeline timeline,
      String owner,
      boolean forgetful,
      SeededRandom random,
      Probes probes,
      Runnable beforeChange) {
    this.engine = engine;
    this.timeline = timeline;
    this.owner = owner;
    this.forgetful = forgetful;
    this.random = random;
    this.probes = probes;
    this.beforeChange = beforeChange;
    tombstones = new SimulatedTombstones(1 << (3 * random.split("tombstones").nextInt(4)), probes);
  }

  @Override
  public void write(WriteBatch batch) {
    beforeChange.run();
    Digest digest = new Digest();
    batch.forEach(digest);
    timeline.note(owner, "apply", digest.hash);
    batch.forEach(tombstones);
    RunProbes.count(batch, engine, probes);
    probes.count(Probe.HISTORY_MOVED, digest.movesVersions ? 1 : 0);
    if (forgetful && digest.touchesData && random.chance(LOSS)) {
      WriteBatch rest = new WriteBatch();
      batch.forEach(new WithoutData(rest));
      engine.write(rest);
    } else {
      engine.write(batch);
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
    return tombstones.impatientIterator(engine, family, lower, upper, skipsMax);
  }

  @Override
  public byte[] buildFile(FileContent content) {
    return engine.buildFile(content);
  }

  @Override
  public void ingest(byte[] file) {
    beforeChange.run();
    timeline.note(owner, "ingest", Arrays.hashCode(file));
    engine.ingest(file);
  }

  @Override
  public Snapshot snapshot() {
    return new View(engine.snapshot(), tombstones);
  }

  @Override
  public void flush() {
    beforeChange.run();
    engine.flush();
  }

  @Override
  public long approximateBytes(Family family, byte[] lower, byte[] upper) {
    return engine.approximateBytes(family, lower, upper);
  }

  @Override
  public void close() {
    engine.close();
  }

  private record View(Snapshot state, SimulatedTombstones tombstones) implements Snapshot {
    @Override
    public byte @Nullable [] get(Family family, byte[] key) {
      return state.get(family, key);
    }

    @Override
    public EngineIterator iterator(Family family, byte[] lower, byte[] upper) {
      return state.iterator(family, lower, upper);
    }

    @Override
    public EngineIterator impatientIterator(
        Family family, byte[] lower, byte[] upper, long skipsMax) {
      return tombstones.impatientIterator(state, family, lower, upper, skipsMax);
    }

    @Override
    public void close() {
      state.close();
    }
  }

  private static final class Digest implements WriteBatch.Visitor {
    private long hash;
    private boolean touchesData;
    private boolean movesVersions;

    private void add(int kind, Family family, byte[] first, byte[] second) {
      hash = hash * 31 + kind;
      hash = hash * 31 + family.id();
      hash = hash * 31 + Arrays.hashCode(first);
      hash = hash * 31 + Arrays.hashCode(second);
      touchesData |= family == Family.DATA;
    }

    @Override
    public void put(Family family, byte[] key, byte[] value) {
      add(1, family, key, value);
      movesVersions |= family == Family.HISTORY;
    }

    @Override
    public void delete(Family family, byte[] key) {
      add(2, family, key, key);
    }

    @Override
    public void deleteRange(Family family, byte[] from, byte[] to) {
      add(3, family, from, to);
    }
  }

  /// Copies a batch without its changes of data.
  private record WithoutData(WriteBatch target) implements WriteBatch.Visitor {
    @Override
    public void put(Family family, byte[] key, byte[] value) {
      if (family != Family.DATA) {
        target.put(family, key, value);
      }
    }

    @Override
    public void delete(Family family, byte[] key) {
      if (family != Family.DATA) {
        target.delete(family, key);
      }
    }

    @Override
    public void deleteRange(Family family, byte[] from, byte[] to) {
      if (family != Family.DATA) {
        target.deleteRange(family, from, to);
      }
    }
  }
}
