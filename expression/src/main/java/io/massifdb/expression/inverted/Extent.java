package io.massifdb.expression.inverted;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// A closed interval of 64-bit positions. Its term is its length class followed by its start.
/// Within a class, an overlapping extent starts at most the class's length before the searched
/// interval. So each value has one term, and a search reads one span per class.
public record Extent(long low, long high) {
  /// Each class holds lengths up to 16 times those of the one before.
  private static final int CLASS_BITS = 4;

  /// Keeps the order of numbers; NaN is the greatest.
  public static long position(double number) {
    long bits = Double.doubleToLongBits(number == 0 ? 0.0 : number);
    return bits < 0 ? bits ^ Long.MAX_VALUE : bits;
  }

  /// @param axis tells the extents of one value apart
  public byte[] term(int axis) {
    int lengthBits = Long.SIZE - Long.numberOfLeadingZeros(high - low);
    return term(axis, Math.ceilDiv(lengthBits, CLASS_BITS), low);
  }

  private static byte[] term(int axis, int lengthClass, long start) {
    return ByteBuffer.allocate(2 + Long.BYTES)
        .put((byte) axis)
        .put((byte) lengthClass)
        .putLong(start ^ Long.MIN_VALUE)
        .array();
  }

  /// Finds all extents that share a position with this one.
  public TermQuery overlapping(int axis) {
    List<TermQuery> spans = new ArrayList<>();
    for (int bits = 0; bits <= Long.SIZE; bits += CLASS_BITS) {
      long first = bits == Long.SIZE ? Long.MIN_VALUE : before(low, (1L << bits) - 1);
      spans.add(
          TermQuery.span(
              term(axis, bits / CLASS_BITS, first), term(axis, bits / CLASS_BITS, high)));
    }
    return TermQuery.or(spans);
  }

  public Extent andBefore() {
    return new Extent(Long.MIN_VALUE, high);
  }

  public Extent andAfter() {
    return new Extent(low, Long.MAX_VALUE);
  }

  /// With one more position at each end.
  public Extent widened() {
    return new Extent(before(low, 1), high == Long.MAX_VALUE ? high : high + 1);
  }

  private static long before(long position, long distance) {
    return position < Long.MIN_VALUE + distance ? Long.MIN_VALUE : position - distance;
  }
}
