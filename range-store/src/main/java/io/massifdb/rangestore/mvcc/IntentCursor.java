package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import org.jspecify.annotations.Nullable;

/// Walks the intents of a span. It asks the engine only where the [IntentIndex] expects some.
/// Confined to one thread; close it.
public final class IntentCursor implements AutoCloseable {
  private final EngineReader engine;
  private final IntentIndex index;
  private final boolean reverse;

  /// The part of the span after the current run.
  private @Nullable KeySpan rest;

  private @Nullable EngineIterator run;
  private Key key = Key.MIN;
  private byte[] encoded = {};

  IntentCursor(EngineReader engine, IntentIndex index, KeySpan span, boolean reverse) {
    this.engine = engine;
    this.index = index;
    this.reverse = reverse;
    rest = span;
  }

  public boolean advance() {
    EngineIterator open = run;
    if (open != null) {
      if (reverse) {
        open.previous();
      } else {
        open.next();
      }
      if (take(open)) {
        return true;
      }
    }
    while (rest != null) {
      KeySpan next = index.nextRun(rest, reverse);
      if (next == null) {
        break;
      }
      rest = reverse ? rest.before(next.start()) : rest.from(next.end());
      if (next.isPoint() ? get(next.start()) : enter(next)) {
        return true;
      }
    }
    return false;
  }

  private boolean get(Key point) {
    byte[] found = engine.get(Family.INTENT, point.bytes());
    if (found == null) {
      return false;
    }
    key = point;
    encoded = found;
    return true;
  }

  private boolean enter(KeySpan span) {
    EngineIterator opened = IntentIndex.iterator(engine, span);
    run = opened;
    if (reverse) {
      opened.seekToLast();
    } else {
      opened.seekToFirst();
    }
    return take(opened);
  }

  private boolean take(EngineIterator iterator) {
    if (!iterator.isValid()) {
      close();
      return false;
    }
    key = new Key(iterator.key());
    encoded = iterator.value();
    return true;
  }

  public Key key() {
    return key;
  }

  /// Decodes the intent anew on each call.
  public Intent intent() {
    return Intent.decode(encoded);
  }

  /// Returns the stored size of the current intent.
  public int bytes() {
    return key.length() + encoded.length;
  }

  @Override
  public void close() {
    if (run != null) {
      run.close();
      run = null;
    }
  }
}
