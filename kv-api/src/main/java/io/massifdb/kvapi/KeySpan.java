package io.massifdb.kvapi;

import org.jspecify.annotations.Nullable;

/// The keys from `start` (inclusive) to `end` (exclusive). Never empty.
public record KeySpan(Key start, Key end) {
  public static final KeySpan ALL = new KeySpan(Key.MIN, Key.MAX);

  public KeySpan {
    if (start.compareTo(end) >= 0) {
      throw new IllegalArgumentException("empty span [" + start + ", " + end + ")");
    }
  }

  public static KeySpan of(Key key) {
    return new KeySpan(key, key.next());
  }

  public static KeySpan prefix(Key prefix) {
    return new KeySpan(prefix, prefix.prefixEnd());
  }

  public boolean contains(Key key) {
    return start.compareTo(key) <= 0 && key.compareTo(end) < 0;
  }

  public boolean contains(KeySpan other) {
    return start.compareTo(other.start) <= 0 && other.end.compareTo(end) <= 0;
  }

  public boolean overlaps(KeySpan other) {
    return start.compareTo(other.end) < 0 && other.start.compareTo(end) < 0;
  }

  /// The common part, or null when there is none.
  public @Nullable KeySpan intersect(KeySpan other) {
    Key from = start.compareTo(other.start) >= 0 ? start : other.start;
    Key to = end.compareTo(other.end) <= 0 ? end : other.end;
    return from.compareTo(to) < 0 ? new KeySpan(from, to) : null;
  }

  /// The smallest span that holds both.
  public KeySpan hull(KeySpan other) {
    return new KeySpan(
        start.compareTo(other.start) <= 0 ? start : other.start,
        end.compareTo(other.end) >= 0 ? end : other.end);
  }

  /// The part at or after the key, or null when there is none.
  public @Nullable KeySpan from(Key key) {
    if (key.compareTo(start) <= 0) {
      return this;
    }
    return key.compareTo(end) < 0 ? new KeySpan(key, end) : null;
  }

  /// The part before the key, or null when there is none.
  public @Nullable KeySpan before(Key key) {
    if (key.compareTo(end) >= 0) {
      return this;
    }
    return start.compareTo(key) < 0 ? new KeySpan(start, key) : null;
  }

  public boolean isPoint() {
    return end.length() == start.length() + 1
        && end.bytes()[start.length()] == 0
        && end.startsWith(start);
  }

  @Override
  public String toString() {
    return "[" + start + ", " + end + ")";
  }
}
