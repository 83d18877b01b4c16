package io.massifdb.txnlayer.prefetch;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// An estimated distance in key space. It treats the [#DIGITS] bytes after the common prefix of a
/// span's ends as a number.
record KeyStride(Key prefix, long length) {
  private static final int DIGITS = 7;
  private static final long NUMBERS = 1L << (8 * DIGITS);

  /// Returns the span's length, or null if its ends are too close to measure.
  static @Nullable KeyStride of(KeySpan span) {
    byte[] start = span.start().bytes();
    int shared = Arrays.mismatch(start, span.end().bytes());
    Key prefix = new Key(Arrays.copyOf(start, Math.min(shared, start.length)));
    long length = number(span.end(), prefix.length()) - number(span.start(), prefix.length());
    return length > 0 ? new KeyStride(prefix, length) : null;
  }

  /// Returns the key one stride after `key`, or null if either of the two lacks the prefix.
  @Nullable Key after(Key key) {
    if (!key.startsWith(prefix)) {
      return null;
    }
    long reached = number(key, prefix.length()) + length;
    if (reached >= NUMBERS) {
      return null;
    }
    byte[] bytes = Arrays.copyOf(prefix.bytes(), prefix.length() + DIGITS);
    for (int i = 0; i < DIGITS; i++) {
      bytes[prefix.length() + i] = (byte) (reached >>> (8 * (DIGITS - 1 - i)));
    }
    return Key.guessedEnd(bytes);
  }

  KeyStride doubled() {
    return new KeyStride(prefix, Math.min(2 * length, NUMBERS));
  }

  KeyStride shortened() {
    return new KeyStride(prefix, length - length / 8);
  }

  private static long number(Key key, int from) {
    byte[] bytes = key.bytes();
    long number = 0;
    for (int i = from; i < from + DIGITS; i++) {
      number = number << 8 | (i < bytes.length ? bytes[i] & 0xFF : 0);
    }
    return number;
  }
}
