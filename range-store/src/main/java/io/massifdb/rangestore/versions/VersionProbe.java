package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Finds the newest versions of ascending keys with one iterator. A key in a gap between rows, as
/// in a bulk load, costs no engine call. The caller must hold the keys' latches from before the
/// first lookup. Among the engine's tombstones it looks keys up one by one, or each batch of
/// scattered keys would pass them all. Confined to one thread; close it.
public final class VersionProbe implements AutoCloseable {
  /// Entries stepped over before a seek is cheaper.
  private static final int STEPS_MAX = 3;

  /// An evaluation may pass over its keys more than once.
  private static final int REWINDS_MAX = 2;

  private static final RangeHistory NO_HISTORY = RangeHistory.none();

  private final EngineReader engine;
  private final RangeHistory history;
  private final KeySpan span;
  private final Tombstones tombstones = new Tombstones();
  private @Nullable EngineIterator iterator;

  /// The iterator's key, or null at its end.
  private byte @Nullable [] current;

  private @Nullable VersionProbe ofData;
  private Key last;
  private int rewinds;
  private int seeks;

  public VersionProbe(EngineReader engine, RangeHistory history, KeySpan span) {
    this.history = history;
    this.engine = engine;
    this.span = span;
    last = span.start();
  }

  /// Whether the probe can look up the key. It must be in the span, and only a few keys may be out
  /// of order.
  public boolean reaches(Key key) {
    return span.contains(key) && (key.compareTo(last) >= 0 || rewinds < REWINDS_MAX);
  }

  /// Returns a probe of the same span that leaves HISTORY out, and is closed with this one.
  public VersionProbe ofData() {
    if (ofData == null) {
      ofData = new VersionProbe(engine, NO_HISTORY, span);
      if (last.equals(span.end())) {
        ofData.close();
      }
    }
    return ofData;
  }

  public int seeks() {
    return seeks;
  }

  public @Nullable Version newest(Key key) {
    if (key.compareTo(last) < 0) {
      rewinds++;
      closeIterator();
    }
    last = key;
    if (tombstones.takesTightRead()) {
      return lookUp(key);
    }
    byte[] target = key.bytes();
    EngineIterator open = iterator;
    if (open == null) {
      open = open(target);
      iterator = open;
      open.seekToFirst();
      seeks++;
      current = open.isValid() ? open.key() : null;
    }
    for (int steps = 0; current != null && Arrays.compareUnsigned(current, target) < 0; steps++) {
      if (steps < STEPS_MAX) {
        open.next();
      } else {
        open.seek(target);
        seeks++;
      }
      current = open.isValid() ? open.key() : null;
    }
    if (current == null && open.gaveUp()) {
      closeIterator();
      tombstones.met();
      return lookUp(key);
    }
    return current != null && VersionKey.isVersionOf(key, current)
        ? Version.decode(VersionKey.timestampOf(current), open.value())
        : null;
  }

  private @Nullable Version lookUp(Key key) {
    Version version = lookUp(Family.DATA, key);
    return version == null && hasHistory() ? lookUp(Family.HISTORY, key) : version;
  }

  private @Nullable Version lookUp(Family family, Key key) {
    seeks++;
    return VersionKey.newestIn(engine, family, key, Timestamp.MAX);
  }

  private EngineIterator open(byte[] lower) {
    byte[] upper = VersionKey.upperBound(engine, span);
    EngineIterator data = engine.impatientIterator(Family.DATA, lower, upper, Tombstones.SKIPS_MAX);
    return hasHistory() ? BothFamilies.impatient(data, engine, lower, upper) : data;
  }

  private boolean hasHistory() {
    return history.threshold().isAfter(Timestamp.ZERO);
  }

  @Override
  public void close() {
    if (ofData != null) {
      ofData.close();
    }
    closeIterator();
    last = span.end();
    rewinds = REWINDS_MAX;
  }

  private void closeIterator() {
    if (iterator != null) {
      iterator.close();
      iterator = null;
    }
  }
}
