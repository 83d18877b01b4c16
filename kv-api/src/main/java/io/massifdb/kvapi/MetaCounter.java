package io.massifdb.kvapi;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Lets a {@link Request.MetaPut} succeed on an entry that begins with a counter (8 bytes) which
 * others have moved. With a plain compare-and-set, a distant node loses every race against a busy
 * near one.
 *
 * @param lowest the least present counter to which the put applies
 * @param highest the greatest
 * @param adds true: the counter moves by the difference between the put's value and its expected
 *     value, and the rest of the entry stays. False: the put's value replaces the entry, whose rest
 *     must be as expected
 */
public record MetaCounter(long lowest, long highest, boolean adds) {
  /** The entry that the put leaves in place of {@code present}; null if it does not apply. */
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
