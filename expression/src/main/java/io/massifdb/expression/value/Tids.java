package io.massifdb.expression.value;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.math.BigInteger;
import java.nio.ByteBuffer;

/// Values of `tid`. One is a number of any size, whose lowest 16 bits are PostgreSQL's offset and
/// whose other bits are the block. The datum is its length and its bytes, so datums sort as the
/// numbers do.
public final class Tids {
  public static final int OFFSET_BITS = 16;

  /// The size of PostgreSQL's form, which has a block number of 32 bits.
  public static final int PAGE_BYTES = 6;

  private Tids() {}

  public static int offset(BigInteger number) {
    return number.intValue() & ((1 << OFFSET_BITS) - 1);
  }

  /// Whether the number has PostgreSQL's form, which no `ctid` has here.
  public static boolean isOfPage(BigInteger number) {
    return number.bitLength() <= PAGE_BYTES * Byte.SIZE;
  }

  /// @param number not negative
  public static byte[] datum(BigInteger number) {
    byte[] bytes = number.toByteArray();
    return ByteBuffer.allocate(Integer.BYTES + bytes.length)
        .putInt(bytes.length)
        .put(bytes)
        .array();
  }

  public static BigInteger number(byte[] datum) {
    return new BigInteger(datum, Integer.BYTES, datum.length - Integer.BYTES);
  }

  public static SqlException noPages() {
    return new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED, "ctid as a place in a page is not supported")
        .withHint(
            "Compare ctid only with values that a query has returned. To divide a table, use its"
                + " primary key, or ctid IN (SELECT ctid ... LIMIT n).");
  }
}
