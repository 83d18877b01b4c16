package io.massifdb.rangestore.intents;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import org.jspecify.annotations.Nullable;

/// Walks the intents of a span that are stored singly. It asks the engine only where the
/// [IntentIndex] expects some. Confined to one thread; close it.
final class SingleIntentCursor implements AutoCloseable {
  private final EngineReader engine;
  private final IntentIndex index;
  private final boolean reverse;

  /// The part of the span after the current part.
  private @Nullable KeySpan rest;

  private @Nullable EngineIterator part;
  private Key key = Key.MIN;
  private byte[] encoded = {};

  SingleIntentCursor(EngineReader engine, IntentIndex index, KeySpan span, boolean reverse) {
    this.engine = engine;
    this.index = index;
    this.reverse = reverse;
    rest = span;
  }

  boolean advance() {
    EngineIterator open = part;
    if (open != null) {
      step(open);
      if (take(open)) {
        return true;
      }
    }
    while (rest != null) {
      KeySpan next = index.nextSpan(rest, reverse);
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
    if (found == null || IntentRun.is(found)) {
      return false;
    }
    key = point;
    encoded = found;
    return true;
  }

  private boolean enter(KeySpan span) {
    EngineIterator opened = IntentIndex.iterator(engine, span);
    part = opened;
    if (reverse) {
      opened.seekToLast();
    } else {
      opened.seekToFirst();
    }
    return take(opened);
  }

  /// Takes the entry at the iterator, or the next one that is not a run.
  private boolean take(EngineIterator iterator) {
    for (; iterator.isValid(); step(iterator)) {
      encoded = iterator.value();
      if (!IntentRun.is(encoded)) {
        key = new Key(iterator.key());
        return true;
      }
    }
    close();
    return false;
  }

  private void step(EngineIterator iterator) {
    if (reverse) {
      iterator.previous();
    } else {
      iterator.next();
    }
  }

  Key key() {
    return key;
  }

  /// Decodes the intent anew on each call.
  Intent intent() {
    return Intent.decode(encoded);
  }

  /// Returns the stored size of the current intent.
  int bytes() {
    return key.length() + encoded.length;
  }

  @Override
  public void close() {
    if (part != null) {
      part.close();
      part = null;
    }
  }
}
