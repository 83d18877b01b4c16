package io.massifdb.expression.value;

import java.nio.ByteBuffer;
import java.util.Arrays;

/// The stamp of a stored row, which SQL shows as `xmin`: a number of 32 bits that the writing
/// transaction has chosen (ADR 0158).
///
/// The stamp follows the last column of the row value, where earlier releases do not look. A reader
/// gets it by adding a column with the id [#COLUMN_ID] to its layout.
public final class RowStamps {
  /// Above the ids of all stored columns.
  public static final int COLUMN_ID = (1 << 24) - 1;

  /// What a row without a stamp shows. It is the number that PostgreSQL reserves for frozen rows.
  public static final long NONE = 2;

  public static final int BYTES = Integer.BYTES;

  private static final long LIMIT = 1L << 32;

  private RowStamps() {}

  /// Turns random bits into a stamp.
  public static long from(long random) {
    return NONE + 1 + Math.floorMod(random, LIMIT - NONE - 1);
  }

  /// Derives a row's next stamp, for a writer that has no source of randomness. The step is a
  /// generator of full period, so a row returns to a stamp only after all others.
  public static long after(long stamp, byte[] key) {
    long next = stamp;
    do {
      next = (next * 1_664_525 + (Arrays.hashCode(key) * 2L + 1)) & (LIMIT - 1);
    } while (next <= NONE);
    return next;
  }

  /// Appends the stamp to an encoded row.
  public static byte[] stamped(byte[] row, long stamp) {
    return stamp == NONE
        ? row
        : ByteBuffer.allocate(row.length + BYTES).put(row).putInt((int) stamp).array();
  }
}
