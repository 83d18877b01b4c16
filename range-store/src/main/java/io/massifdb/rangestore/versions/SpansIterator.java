package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Iterates over the versions of several spans, such as the lookups of a join, without passing long
/// stretches of the engine's tombstones between them. It may return versions between the spans or
/// leave them out. It moves only forward. Confined to one thread; close it.
final class SpansIterator implements EngineIterator {
  private final EngineReader view;
  private final Engine.@Nullable Snapshot ownSnapshot;
  private final List<KeySpan> spans;
  private final boolean withHistory;
  private final EngineIterator shared;
  private final Tombstones tombstones = new Tombstones();

  /// All spans before this one end at or below the position.
  private int span;

  /// The iterator of that span alone, and its upper bound.
  private @Nullable EngineIterator tight;

  private byte[] tightUpper = {};
  private @Nullable EngineIterator current;
  private byte @Nullable [] key;

  /// @param snapshot a snapshot of `engine` to read instead and to close in the end; null if the
  ///   state of `engine` does not change
  static SpansIterator open(
      EngineReader engine,
      Engine.@Nullable Snapshot snapshot,
      KeySpans spans,
      boolean withHistory) {
    try {
      return new SpansIterator(snapshot == null ? engine : snapshot, snapshot, spans, withHistory);
    } catch (RuntimeException e) {
      if (snapshot != null) {
        snapshot.close();
      }
      throw e;
    }
  }

  private SpansIterator(
      EngineReader view,
      Engine.@Nullable Snapshot ownSnapshot,
      KeySpans spans,
      boolean withHistory) {
    this.view = view;
    this.ownSnapshot = ownSnapshot;
    this.spans = spans.all();
    this.withHistory = withHistory;
    byte[] lower = VersionKey.lowerBound(spans.hull().start());
    byte[] upper = VersionKey.upperBound(view, spans.hull());
    shared =
        withHistory
            ? BothFamilies.impatient(view, lower, upper)
            : view.impatientIterator(Family.DATA, lower, upper, Tombstones.SKIPS_MAX);
  }

  @Override
  public void seek(byte[] target) {
    for (byte[] from = target; ; from = tightUpper) {
      if (tight != null && Arrays.compareUnsigned(from, tightUpper) >= 0) {
        closeTight();
        span++;
      }
      if (tight == null && !tombstones.takesTightRead()) {
        shared.seek(from);
        if (arrives(shared) || !shared.gaveUp()) {
          return;
        }
        tombstones.met();
      }
      EngineIterator own = tight != null ? tight : openTight(from);
      if (own == null) {
        key = null;
        return;
      }
      own.seek(from);
      if (arrives(own)) {
        return;
      }
    }
  }

  /// Opens the first span that reaches above the key; returns null if there is none.
  private @Nullable EngineIterator openTight(byte[] from) {
    for (; span < spans.size(); span++) {
      tightUpper = VersionKey.upperBound(view, spans.get(span));
      if (Arrays.compareUnsigned(from, tightUpper) < 0) {
        byte[] lower = VersionKey.lowerBound(spans.get(span).start());
        tight =
            withHistory
                ? AllVersions.open(view, lower, tightUpper)
                : view.iterator(Family.DATA, lower, tightUpper);
        return tight;
      }
    }
    return null;
  }

  private boolean arrives(EngineIterator iterator) {
    current = iterator;
    key = iterator.isValid() ? iterator.key() : null;
    return key != null;
  }

  @Override
  public void next() {
    byte[] left = key();
    EngineIterator iterator = positioned();
    iterator.next();
    if (arrives(iterator)) {
      return;
    }
    if (tight != null) {
      seek(tightUpper);
    } else if (iterator.gaveUp()) {
      tombstones.met();
      seek(Arrays.copyOf(left, left.length + 1));
    }
  }

  @Override
  public void seekToFirst() {
    seek(VersionKey.lowerBound(spans.getFirst().start()));
  }

  @Override
  public void seekForPrevious(byte[] target) {
    throw backwards();
  }

  @Override
  public void seekToLast() {
    throw backwards();
  }

  @Override
  public void previous() {
    throw backwards();
  }

  private static AssertionError backwards() {
    return new AssertionError("several spans are read forward only");
  }

  @Override
  public boolean isValid() {
    return key != null;
  }

  @Override
  public byte[] key() {
    if (key == null) {
      throw new IllegalStateException("the iterator is not at an entry");
    }
    return key;
  }

  @Override
  public byte[] value() {
    return positioned().value();
  }

  private EngineIterator positioned() {
    if (current == null || key == null) {
      throw new IllegalStateException("the iterator is not at an entry");
    }
    return current;
  }

  private void closeTight() {
    if (tight != null) {
      tight.close();
      tight = null;
    }
  }

  @Override
  public void close() {
    closeTight();
    shared.close();
    if (ownSnapshot != null) {
      ownSnapshot.close();
    }
  }
}
