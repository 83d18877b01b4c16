package io.massifdb.expression.inverted;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Terms under which a search finds exactly the extents that overlap its own, as in a relational
/// interval tree. The positions are the nodes of an imagined binary tree. An extent belongs to its
/// *fork*, a node within it, and is listed there once by each end. That takes two terms and up to
/// 65 spans, where [Extent#term] takes one and 17.
public final class IntervalTree {
  private static final byte BY_LOW = 'l';
  private static final byte BY_HIGH = 'h';
  private static final byte FORK = 'f';

  /// Positions are unsigned here.
  private static final long LAST = -1;

  private IntervalTree() {}

  public static void terms(Extent extent, Consumer<byte[]> terms) {
    terms.accept(term(BY_LOW, fork(extent), unsigned(extent.low())));
    terms.accept(term(BY_HIGH, fork(extent), unsigned(extent.high())));
  }

  /// Extents with the same fork term overlap.
  public static byte[] forkTerm(Extent extent) {
    return term(FORK, fork(extent), 0);
  }

  /// The high end, without the bits behind the first in which the ends differ.
  private static long fork(Extent extent) {
    long high = unsigned(extent.high());
    return extent.low() == extent.high()
        ? high
        : high & -Long.highestOneBit(extent.low() ^ extent.high());
  }

  /// Finds extents whose fork is inside this one, and those that reach it from a fork that is an
  /// ancestor of one of its ends.
  public static TermQuery overlapping(Extent extent) {
    long low = unsigned(extent.low());
    long high = unsigned(extent.high());
    List<TermQuery> spans = new ArrayList<>();
    spans.add(TermQuery.span(term(BY_LOW, low, 0), term(BY_LOW, high, LAST)));
    for (long bit = 1; bit != 0; bit <<= 1) {
      long before = low & -bit;
      if ((low & bit) != 0 && before != low) {
        spans.add(TermQuery.span(term(BY_HIGH, before, low), term(BY_HIGH, before, LAST)));
      }
      long after = (high | bit) & -bit;
      if ((high & bit) == 0) {
        spans.add(TermQuery.span(term(BY_LOW, after, 0), term(BY_LOW, after, high)));
      }
    }
    return TermQuery.or(spans);
  }

  private static long unsigned(long position) {
    return position ^ Long.MIN_VALUE;
  }

  private static byte[] term(byte list, long fork, long end) {
    return ByteBuffer.allocate(1 + 2 * Long.BYTES).put(list).putLong(fork).putLong(end).array();
  }
}
