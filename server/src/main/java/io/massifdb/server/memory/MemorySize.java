package io.massifdb.server.memory;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Amounts of memory as users write and read them.
final class MemorySize {
  static final long MIB = 1L << 20;

  private static final Pattern SIZE =
      Pattern.compile("([0-9]+(?:\\.[0-9]+)?) ?(?:(%)|([kmgt])(?:i?b)?|b?)");

  private MemorySize() {}

  /// The bytes of `512MiB`, `1.5g` or `25%`. All units are powers of 1024.
  static long parse(String option, String text, long machineBytes) {
    Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
    if (!size.matches()) {
      throw new IllegalArgumentException(
          option + " takes a size or a percentage, as 512MiB, 4GiB or 25%, not '" + text + "'");
    }
    double number = Double.parseDouble(size.group(1));
    String unit = size.group(3);
    double bytes;
    if (size.group(2) != null) {
      bytes = number / 100 * (double) machineBytes;
    } else {
      bytes = unit == null ? number : Math.scalb(number, 10 * ("kmgt".indexOf(unit) + 1));
    }
    if (bytes > (double) machineBytes) {
      throw new IllegalArgumentException(
          option
              + " "
              + text
              + " is more than the "
              + format(machineBytes)
              + " of this machine or container");
    }
    return (long) bytes;
  }

  static String format(long bytes) {
    return bytes / MIB + " MiB";
  }
}
