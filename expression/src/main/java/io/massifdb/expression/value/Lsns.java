package io.massifdb.expression.value;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Values of type `pg_lsn`: unsigned 64-bit numbers, held as eight bytes with the highest first, so
/// that bytes compare as numbers do.
public final class Lsns {
  private static final Pattern TEXT = Pattern.compile("(\\p{XDigit}{1,8})/(\\p{XDigit}{1,8})");

  private Lsns() {}

  /// Whether the text is one such as `16/B374D848`.
  public static boolean isValid(String text) {
    return TEXT.matcher(text).matches();
  }

  public static long parse(String text) {
    Matcher halves = TEXT.matcher(text);
    if (!halves.matches()) {
      throw new SqlException(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "invalid input syntax for type pg_lsn: \"" + text + "\"");
    }
    return Long.parseLong(halves.group(1), 16) << 32 | Long.parseLong(halves.group(2), 16);
  }

  public static String format(long lsn) {
    return "%X/%X".formatted((int) (lsn >>> 32), (int) lsn);
  }

  public static byte[] datum(long lsn) {
    return ByteBuffer.allocate(Long.BYTES).putLong(lsn).array();
  }

  public static long number(byte[] datum) {
    return ByteBuffer.wrap(datum).getLong();
  }
}
