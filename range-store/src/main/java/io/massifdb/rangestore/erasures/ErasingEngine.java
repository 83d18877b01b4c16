package io.massifdb.rangestore.erasures;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.ForwardingEngine;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.LocalKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An engine whose family DATA also shows the deletions that its committed [Erasure]s stand for. So
/// no reader of versions needs a rule for erasures.
///
/// Readers take the erasures from their own snapshot, and the [ErasureBounds] only tell them where
/// to look. The bounds grow before the engine gets an erasure, and shrink after it has lost one. So
/// they hold for a reader if they did not change while it fixed its view. All writes must therefore
/// pass this object. Thread-safe.
public final class ErasingEngine extends ForwardingEngine {
  private static final KeySpan ENTRIES = LocalKeys.erasures(KeySpan.ALL);

  /// Orders the writes that add or remove erasures.
  private final ReentrantLock changes = new ReentrantLock();

  private final AtomicReference<ErasureBounds> bounds;

  public ErasingEngine(Engine engine) {
    super(engine);
    bounds = new AtomicReference<>(ErasureBounds.storedIn(engine));
  }

  /// Returns the same engine for those who copy its entries as they are stored.
  public Engine asStored() {
    return new ForwardingEngine(engine) {
      @Override
      public void write(WriteBatch batch) {
        ErasingEngine.this.write(batch);
      }
    };
  }

  @Override
  public void write(WriteBatch batch) {
    if (!batch.touches(Family.META, ENTRIES.start().bytes(), ENTRIES.end().bytes())) {
      engine.write(batch);
      return;
    }
    Changes found = new Changes();
    batch.forEach(Family.META, found);
    changes.lock();
    try {
      ErasureBounds grown = bounds().with(found.added);
      bounds.set(grown);
      engine.write(batch);
      if (found.removed != null) {
        bounds.set(grown.without(found.removed, engine));
      }
    } finally {
      changes.unlock();
    }
  }

  private static final class Changes implements WriteBatch.Visitor {
    final List<Erasure> added = new ArrayList<>();
    @Nullable KeySpan removed;

    @Override
    public void put(Family family, byte[] key, byte[] value) {
      if (ENTRIES.contains(new Key(key))) {
        added.add(Erasure.decode(key, value));
      }
    }

    @Override
    public void delete(Family family, byte[] key) {
      deleteRange(family, key, new Key(key).next().bytes());
    }

    @Override
    public void deleteRange(Family family, byte[] from, byte[] to) {
      KeySpan span = new KeySpan(new Key(from), new Key(to));
      if (span.overlaps(ENTRIES)) {
        removed = removed == null ? span : removed.hull(span);
      }
    }
  }

  private ErasureBounds bounds() {
    return Objects.requireNonNull(bounds.get());
  }

  @SuppressWarnings("ReferenceEquality") // Equal bounds may have been wider in between.
  private boolean areStill(ErasureBounds before) {
    return bounds() == before;
  }

  @Override
  public EngineIterator iterator(Family family, byte[] lower, byte[] upper) {
    return open(family, lower, upper, reader -> reader.iterator(family, lower, upper));
  }

  @Override
  public EngineIterator impatientIterator(
      Family family, byte[] lower, byte[] upper, long skipsMax) {
    return open(
        family, lower, upper, reader -> reader.impatientIterator(family, lower, upper, skipsMax));
  }

  private EngineIterator open(
      Family family, byte[] lower, byte[] upper, Function<EngineReader, EngineIterator> opening) {
    if (family != Family.DATA) {
      return opening.apply(engine);
    }
    ErasureBounds before = bounds();
    if (!before.mayCover(lower, upper)) {
      EngineIterator stored = opening.apply(engine);
      if (areStill(before)) {
        return stored;
      }
      stored.close();
    }
    View view = view();
    try {
      return new ErasedVersions(
          view.stored, view, opening.apply(view.stored), lower, upper, view.bounds.newest());
    } catch (RuntimeException e) {
      view.close();
      throw e;
    }
  }

  @Override
  public Snapshot snapshot() {
    return view();
  }

  private View view() {
    while (true) {
      ErasureBounds before = bounds();
      Snapshot stored = engine.snapshot();
      if (areStill(before)) {
        return new View(stored, before);
      }
      stored.close();
    }
  }

  private record View(Snapshot stored, ErasureBounds bounds) implements Snapshot {
    @Override
    public byte @Nullable [] get(Family family, byte[] key) {
      return stored.get(family, key);
    }

    @Override
    public EngineIterator iterator(Family family, byte[] lower, byte[] upper) {
      return over(stored.iterator(family, lower, upper), family, lower, upper);
    }

    @Override
    public EngineIterator impatientIterator(
        Family family, byte[] lower, byte[] upper, long skipsMax) {
      return over(stored.impatientIterator(family, lower, upper, skipsMax), family, lower, upper);
    }

    private EngineIterator over(EngineIterator entries, Family family, byte[] lower, byte[] upper) {
      return family == Family.DATA && bounds.mayCover(lower, upper)
          ? new ErasedVersions(stored, null, entries, lower, upper, bounds.newest())
          : entries;
    }

    @Override
    public void close() {
      stored.close();
    }
  }
}
