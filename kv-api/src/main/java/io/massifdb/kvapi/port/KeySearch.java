package io.massifdb.kvapi.port;

import java.util.Arrays;

/// Searches sorted keys with few processor cache misses. The keys are scattered over the heap, so
/// the search compares abbreviations stored in one array: the eight bytes after the common prefix.
/// It starts at a position found by interpolation.
final class KeySearch {
  private final byte[][] keys;
  private final byte[] prefix;

  /// Compared as unsigned. Keys with different abbreviations sort as their abbreviations do.
  private final long[] abbreviations;

  private final long first;
  private final double rowsPerUnit;

  KeySearch(byte[][] keys) {
    this.keys = keys;
    prefix = keys.length == 0 ? new byte[0] : commonPrefix(keys[0], keys[keys.length - 1]);
    abbreviations = new long[keys.length];
    for (int row = 0; row < keys.length; row++) {
      abbreviations[row] = abbreviation(keys[row]);
    }
    first = keys.length == 0 ? 0 : abbreviations[0];
    rowsPerUnit =
        keys.length == 0 ? 0 : keys.length / (distance(abbreviations[keys.length - 1]) + 1);
  }

  private static byte[] commonPrefix(byte[] one, byte[] other) {
    int length = Arrays.mismatch(one, other);
    return length < 0 ? one : Arrays.copyOf(one, length);
  }

  private long abbreviation(byte[] key) {
    long bytes = 0;
    for (int at = prefix.length; at < prefix.length + Long.BYTES; at++) {
      bytes = bytes << Byte.SIZE | (at < key.length ? Byte.toUnsignedInt(key[at]) : 0);
    }
    return bytes;
  }

  /// Returns the distance from the first key, halved so that it fits a signed long.
  private double distance(long abbreviation) {
    return (double) ((abbreviation >>> 1) - (first >>> 1));
  }

  int ceiling(byte[] key, int from) {
    int order =
        Arrays.compareUnsigned(
            key, 0, Math.min(key.length, prefix.length), prefix, 0, prefix.length);
    if (order != 0 || from == keys.length) {
      return order < 0 ? from : keys.length;
    }
    long wanted = abbreviation(key);
    int guess = Math.clamp((long) (distance(wanted) * rowsPerUnit), from, keys.length - 1);
    // An exponential search finds two bounds, so a bad guess at most doubles the comparisons.
    int low = from;
    int high = keys.length;
    if (isBelow(guess, key, wanted)) {
      int step = 1;
      for (low = guess + 1; low + step <= high && isBelow(low + step - 1, key, wanted); step *= 2) {
        low += step;
      }
      high = Math.min(low + step - 1, high);
    } else {
      int step = 1;
      for (high = guess; high - step >= low && !isBelow(high - step, key, wanted); step *= 2) {
        high -= step;
      }
      low = Math.max(high - step + 1, low);
    }
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isBelow(middle, key, wanted)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private boolean isBelow(int row, byte[] key, long abbreviation) {
    return abbreviations[row] == abbreviation
        ? Arrays.compareUnsigned(keys[row], key) < 0
        : Long.compareUnsigned(abbreviations[row], abbreviation) < 0;
  }
}
