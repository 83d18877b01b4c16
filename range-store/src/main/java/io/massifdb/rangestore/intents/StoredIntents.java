package io.massifdb.rangestore.intents;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import org.jspecify.annotations.Nullable;

/// Walks the intents of a span in key order without an [IntentIndex]. It misses the part of a run
/// that starts before the span, which never happens for the span of a whole range. Confined to one
/// thread; close it.
public final class StoredIntents implements AutoCloseable {
  private final EngineReader engine;
  private final EngineIterator iterator;
  private final KeySpan span;

  /// The iterator's key, or null at its end.
  private @Nullable Key stored;

  private @Nullable IntentRun run;
  private int next;
  private @Nullable Key last;

  public StoredIntents(EngineReader engine, KeySpan span) {
    this.engine = engine;
    this.span = span;
    iterator = IntentIndex.iterator(engine, span);
    iterator.seekToFirst();
    arrive();
  }

  /// Returns null after the last intent.
  public IntentRun.@Nullable Member next() {
    while (true) {
      IntentRun.Member found = nextStored();
      // A shadow comes before the intent that it shadows.
      if (found == null || (span.contains(found.key()) && !found.key().equals(last))) {
        last = found == null ? null : found.key();
        return found;
      }
    }
  }

  private IntentRun.@Nullable Member nextStored() {
    while (true) {
      Key key = stored;
      IntentRun open = run;
      if (open != null && next < open.size()) {
        Key packed = open.key(next);
        if (key == null || packed.compareTo(key) < 0) {
          return new IntentRun.Member(packed, open.intent(next++));
        }
      }
      if (key == null) {
        return null;
      }
      byte[] encoded = iterator.value();
      iterator.next();
      arrive();
      if (!IntentRun.is(encoded)) {
        return new IntentRun.Member(key, Intent.decode(encoded));
      }
      run = IntentRun.decode(engine, key.bytes(), encoded, span);
      next = 0;
    }
  }

  private void arrive() {
    stored = iterator.isValid() ? new Key(iterator.key()) : null;
  }

  @Override
  public void close() {
    iterator.close();
  }
}
