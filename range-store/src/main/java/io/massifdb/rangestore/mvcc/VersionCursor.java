package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Walks the live rows of spans as of one timestamp, in key order or, with one span, against it.
 * Steps over a few entries that are not wanted and seeks over many. Confined to one thread.
 */
final class VersionCursor implements AutoCloseable {
  /** Neighbouring versions stepped over before a seek is cheaper. */
  private static final int STEPS_MAX = 4;

  private final EngineIterator iterator;
  private final List<KeySpan> spans;
  private final Timestamp at;
  private final boolean reverse;

  /** The present one. */
  private KeySpan span;

  private int nextSpan = 1;

  /** Entries that may still be stepped over on the way to the present span. */
  private int steps;

  /** Whether the last span was reached by steps: then the next one is tried that way too. */
  private boolean isNear = true;

  /** Going forward: where the iterator stands, null at its end. A call for it is not free. */
  private byte @Nullable [] current;

  private Key key = Key.MIN;

  /** Going forward: of the rows looked at. */
  private Timestamp newest = Timestamp.ZERO;

  private byte[] value = {};

  VersionCursor(EngineReader reader, KeySpans spans, Timestamp at, boolean reverse) {
    if (reverse && !spans.isSingle()) {
      throw new IllegalArgumentException("several spans are read forward only");
    }
    this.spans = spans.all();
    this.span = this.spans.getFirst();
    this.at = at;
    this.reverse = reverse;
    KeySpan hull = spans.hull();
    iterator =
        reader.iterator(
            Family.DATA,
            VersionKey.lowerBound(hull.start()),
            VersionKey.upperBound(reader, hull.end()));
    if (reverse) {
      iterator.seekToLast();
    } else {
      iterator.seekToFirst();
      arrive();
    }
  }

  /** Moves to the next live row; false at the end of the span. */
  boolean advance() {
    return reverse ? advanceBackward() : advanceForward();
  }

  Key key() {
    return key;
  }

  byte[] value() {
    return value;
  }

  @Override
  public void close() {
    iterator.close();
  }

  private boolean advanceForward() {
    for (byte[] encoded = current; encoded != null; encoded = current) {
      Key candidate = VersionKey.keyOf(encoded);
      if (candidate.compareTo(span.start()) < 0) {
        approach(candidate, encoded);
      } else if (candidate.compareTo(span.end()) >= 0) {
        if (!enterSpan(candidate)) {
          return false;
        }
      } else if (isNewer(encoded)) {
        skipNewer(candidate);
      } else {
        byte[] live = Version.valueOf(iterator.value());
        if (spans.size() > 1 && span.isPoint()) {
          leave(candidate);
        } else {
          skipOlder(candidate);
        }
        if (live != null) {
          key = candidate;
          value = live;
          return true;
        }
      }
    }
    return false;
  }

  private boolean isNewer(byte[] encoded) {
    Timestamp written = VersionKey.timestampOf(encoded);
    newest = Timestamp.max(newest, written);
    return written.isAfter(at);
  }

  /**
   * Going forward: no version of the rows since the last call is newer, nor of deleted ones between
   * them.
   */
  Timestamp takeNewest() {
    Timestamp taken = newest;
    newest = Timestamp.ZERO;
    return taken;
  }

  /** The next span that does not end before the candidate; false when there is none. */
  private boolean enterSpan(Key candidate) {
    while (nextSpan < spans.size()) {
      span = spans.get(nextSpan++);
      if (candidate.compareTo(span.end()) < 0) {
        steps = isNear ? STEPS_MAX : 0;
        isNear = true;
        return true;
      }
    }
    return false;
  }

  /** A span of one key is done: what lies behind the key matters only if there is another span. */
  private void leave(Key candidate) {
    if (!enterSpan(candidate)) {
      current = null;
    }
  }

  /** From an entry before the span towards it; spans often lie close to each other. */
  private void approach(Key candidate, byte[] encoded) {
    if (steps > 0) {
      steps--;
      step();
      return;
    }
    isNear = false;
    byte[] start = VersionKey.lowerBound(span.start());
    // Versions of a neighbour may lie above the span's start: see VersionKey.
    boolean isBelow = Arrays.compareUnsigned(encoded, start) < 0;
    seek(isBelow ? start : VersionKey.afterAllVersions(candidate));
  }

  private void arrive() {
    current = iterator.isValid() ? iterator.key() : null;
  }

  private void step() {
    iterator.next();
    arrive();
  }

  private void seek(byte[] target) {
    iterator.seek(target);
    arrive();
  }

  private void skipNewer(Key candidate) {
    step();
    byte[] next = current;
    if (next != null
        && VersionKey.isVersionOf(candidate, next)
        && VersionKey.timestampOf(next).isAfter(at)) {
      seek(VersionKey.encode(candidate, at));
    }
  }

  private void skipOlder(Key candidate) {
    for (int steps = 0; steps < STEPS_MAX; steps++) {
      step();
      if (current == null || !VersionKey.isVersionOf(candidate, current)) {
        return;
      }
    }
    seek(VersionKey.afterAllVersions(candidate));
  }

  private boolean advanceBackward() {
    while (iterator.isValid()) {
      Key candidate = VersionKey.keyOf(iterator.key());
      if (candidate.compareTo(span.end()) >= 0) {
        iterator.seekForPrevious(candidate.bytes());
      } else if (candidate.compareTo(span.start()) < 0) {
        return false;
      } else {
        byte[] visible = newestVisibleBackward(candidate);
        byte[] live = visible == null ? null : Version.valueOf(visible);
        if (live != null) {
          key = candidate;
          value = live;
          return true;
        }
      }
    }
    return false;
  }

  /** From the oldest version of the row up; leaves the iterator before the row. */
  private byte @Nullable [] newestVisibleBackward(Key candidate) {
    byte[] newest = null;
    for (int steps = 0; iterator.isValid(); steps++) {
      byte[] encoded = iterator.key();
      if (!VersionKey.isVersionOf(candidate, encoded)) {
        return newest;
      }
      if (VersionKey.timestampOf(encoded).isAfter(at)) {
        break;
      }
      if (steps == STEPS_MAX) {
        iterator.seek(VersionKey.encode(candidate, at));
        newest = iterator.value();
        break;
      }
      newest = iterator.value();
      iterator.previous();
    }
    if (iterator.isValid()) {
      iterator.seekForPrevious(candidate.bytes());
    }
    return newest;
  }
}
