package io.massifdb.expression.value;

import java.util.Arrays;

/// The stamp of a stored row (ADR 0169). Its lower 32 bits are a number that the writing
/// transaction has chosen, which SQL shows as `xmin`. The upper ones count that transaction's
/// earlier writing statements, so that each version of a row has its own `ctid`.
///
/// The stamp follows the last column of the row value. A reader gets it by adding a column with the
/// id [#COLUMN_ID] to its layout.
public final class RowStamps {
  /// Above the ids of all stored columns.
  public static final int COLUMN_ID = (1 << 24) - 1;

  /// What a row without a stamp shows. It is the number that PostgreSQL reserves for frozen rows.
  public static final long NONE = 2;

  /// Programs cast `xmin` and `xmax` to `integer`, which works in a young PostgreSQL.
  private static final long LIMIT = 1L << 31;

  private RowStamps() {}

  /// Turns random bits into an `xmin`.
  public static long from(long random) {
    return NONE + 1 + Math.floorMod(random, LIMIT - NONE - 1);
  }

  /// Derives a row's next stamp, for a writer that has no source of randomness. It differs from the
  /// old one, and does not depend on the row's key, which `xmin` would then give away.
  ///
  /// @param writer tells this writer from others
  public static long after(long stamp, long writer) {
    long next = from(Long.rotateLeft((writer + stamp) * 0x9E3779B97F4A7C15L, Integer.SIZE));
    return next == xmin(stamp) ? from(next) : next;
  }

  public static long of(long xmin, int statement) {
    return (long) statement << Integer.SIZE | xmin;
  }

  public static long xmin(long stamp) {
    return Integer.toUnsignedLong((int) stamp);
  }

  /// Appends the stamp to an encoded row, in as few bytes as hold it, but at least four.
  public static byte[] stamped(byte[] row, long stamp) {
    if (stamp == NONE) {
      return row;
    }
    int length = Math.max(Integer.BYTES, Long.BYTES - Long.numberOfLeadingZeros(stamp) / Byte.SIZE);
    byte[] stamped = Arrays.copyOf(row, row.length + length);
    for (int i = 0; i < length; i++) {
      stamped[stamped.length - 1 - i] = (byte) (stamp >>> (i * Byte.SIZE));
    }
    return stamped;
  }

  /// Reads the bytes that follow a row's last column.
  public static long read(byte[] row, int from, int to) {
    if (to - from < Integer.BYTES || to - from > Long.BYTES) {
      return NONE;
    }
    long stamp = 0;
    for (int i = from; i < to; i++) {
      stamp = stamp << Byte.SIZE | Byte.toUnsignedLong(row[i]);
    }
    return stamp;
  }
}
