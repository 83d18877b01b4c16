package io.massifdb.kvapi;

import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// A key of the ordered key space: bytes compared as unsigned numbers, lexicographically. Immutable
/// by contract: neither side changes the array after handing it over.
public record Key(byte[] bytes) implements Comparable<Key> {
  /// The smallest key; no data lives at it.
  public static final Key MIN = new Key(new byte[0]);

  /// Sorts after every key of the store, because all real keys start with a byte below 0xFF.
  public static final Key MAX = new Key(new byte[] {(byte) 0xFF, (byte) 0xFF});

  private static final int GUESS_BYTES = 8;

  public static Key of(int... unsignedBytes) {
    byte[] bytes = new byte[unsignedBytes.length];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) unsignedBytes[i];
    }
    return new Key(bytes);
  }

  /// The smallest key greater than this one.
  public Key next() {
    return new Key(Arrays.copyOf(bytes, bytes.length + 1));
  }

  /// The smallest key greater than every key that starts with this one.
  public Key prefixEnd() {
    for (int i = bytes.length - 1; i >= 0; i--) {
      if (bytes[i] != (byte) 0xFF) {
        byte[] end = Arrays.copyOf(bytes, i + 1);
        end[i]++;
        return new Key(end);
      }
    }
    return MAX;
  }

  /// Returns a span end that is not derived from a stored key. Unlike other ends, it may have the
  /// key of a row as its prefix, so it carries a marker that tells the store to look for that row.
  public static Key guessedEnd(byte[] bytes) {
    byte[] marked = Arrays.copyOf(bytes, bytes.length + GUESS_BYTES);
    Arrays.fill(marked, bytes.length, marked.length, (byte) 0xFF);
    return new Key(marked);
  }

  /// May also return true for an ordinary key. That is safe, and only costs a lookup.
  public boolean isGuessedEnd() {
    for (int i = bytes.length - GUESS_BYTES; i < bytes.length; i++) {
      if (i < 0 || bytes[i] != (byte) 0xFF) {
        return false;
      }
    }
    return true;
  }

  public boolean startsWith(Key prefix) {
    return bytes.length >= prefix.bytes.length
        && Arrays.equals(bytes, 0, prefix.bytes.length, prefix.bytes, 0, prefix.bytes.length);
  }

  public int length() {
    return bytes.length;
  }

  @Override
  public int compareTo(Key other) {
    return Arrays.compareUnsigned(bytes, other.bytes);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Key key && Arrays.equals(bytes, key.bytes);
  }

  @Override
  public int hashCode() {
    // The factor exceeds the range of a byte. With the usual 31, many consecutive ids collide.
    int hash = 1;
    for (byte part : bytes) {
      hash = 257 * hash + (part & 0xFF);
    }
    return hash;
  }

  @Override
  public String toString() {
    return "/" + HexFormat.of().formatHex(bytes);
  }
}
