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
/// @param ahead how far beyond the sum, in the direction of the addition, the leaseholder may
///   replicate the counter, so that it can serve later additions from memory. With 0 the put is
///   replicated as it is
public record MetaCounter(long lowest, long highest, boolean adds, long ahead) {
  /// Replaces the entry, wherever its counter stands.
  public static final MetaCounter ANYWHERE =
      new MetaCounter(Long.MIN_VALUE, Long.MAX_VALUE, false, 0);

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

  public boolean opensWindow() {
    return adds && ahead != 0;
  }

  /// Returns the entry to replicate for the addition from `present` to `next`, or null if a window
  /// would pass the counter's limit.
  public byte @Nullable [] windowEnd(byte[] present, byte[] next) {
    long from = counter(present);
    long shifted = from + ahead;
    boolean fits =
        ahead > 0 ? shifted > from && shifted <= highest : shifted < from && shifted >= lowest;
    return fits ? ByteBuffer.wrap(next.clone()).putLong(counter(next) + ahead).array() : null;
  }

  /// Whether the entry has not passed the end of a window.
  public boolean staysWithin(byte[] entry, byte[] end) {
    return ahead > 0 ? counter(entry) <= counter(end) : counter(entry) >= counter(end);
  }

  private static long counter(byte[] entry) {
    return ByteBuffer.wrap(entry).getLong();
  }
}
