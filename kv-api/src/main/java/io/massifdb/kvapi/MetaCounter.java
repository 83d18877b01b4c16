package io.massifdb.kvapi;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Lets a [Request.MetaPut] succeed on an entry that begins with an 8-byte counter which other
/// nodes have advanced. With a plain compare-and-set, a distant node loses every race against a
/// busy near one.
///
/// @param lowest the lowest current counter to which the put applies
/// @param highest the highest such counter
/// @param adds if true, the counter advances by the difference between the put's value and its
///   expected value, and the rest of the entry stays. If false, the put's value replaces the entry,
///   whose rest must be as expected
public record MetaCounter(long lowest, long highest, boolean adds) {
  /// Returns the entry that replaces `present`, or null if the put does not apply.
  public byte @Nullable [] apply(Request.MetaPut put, byte[] present) {
    byte[] expected = put.expected();
    byte[] value = put.value();
    int length = present.length;
    if (expected == null
        || value == null
        || expected.length != length
        || Math.min(length, value.length) < Long.BYTES
        || counter(present) < lowest
        || counter(present) > highest) {
      return null;
    }
    if (adds) {
      long sum = counter(present) + (counter(value) - counter(expected));
      return ByteBuffer.wrap(present.clone()).putLong(sum).array();
    }
    return Arrays.equals(present, Long.BYTES, length, expected, Long.BYTES, length) ? value : null;
  }

  private static long counter(byte[] entry) {
    return ByteBuffer.wrap(entry).getLong();
  }
}
