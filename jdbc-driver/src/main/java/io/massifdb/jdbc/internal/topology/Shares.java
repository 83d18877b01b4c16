package io.massifdb.jdbc.internal.topology;

/**
 * How connections are shared out among nodes that stand in a row: the first node gets {@code
 * together} of them, then the second, and so on around.
 */
final class Shares {
  private Shares() {}

  /** The position of the first node that has less than its share of {@code total}; -1 for none. */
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
