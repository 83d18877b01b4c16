package io.massifdb.jdbc.internal.topology;

/// Distributes connections over an ordered list of nodes, round robin in groups of a fixed size.
final class Shares {
  private Shares() {}

  /// The position of the first node that has less than its share of `total`; -1 for none.
  static int firstBelow(int[] counts, int total, int together) {
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] < of(i, counts.length, total, together)) {
        return i;
      }
    }
    return -1;
  }

  static long of(int position, int nodes, int total, int together) {
    long round = (long) nodes * together;
    long rest = total % round - (long) position * together;
    return total / round * together + Math.max(0, Math.min(together, rest));
  }
}
