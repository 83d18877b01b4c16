package io.massifdb.kvapi.settings;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Values of cluster settings and flags as text. Readers throw [IllegalArgumentException] with a
/// message for the user.
public final class SettingText {
  private static final Pattern PART = Pattern.compile("\\G\\h*([0-9]+(?:\\.[0-9]+)?)\\h*([a-z]+)");
  private static final Pattern SIZE =
      Pattern.compile("([0-9]+(?:\\.[0-9]+)?)\\h?([kmgt])(?:i?b)?|([0-9]+)\\h?b?");

  /// Clocks count nanoseconds in a long, which overflows at 292 years.
  public static final Duration DURATION_MAX = Duration.ofDays(100 * 366);

  private SettingText() {}

  /// Reads `4h`, `1h30m`, `1.5s`, `5min`, and ISO 8601 as `PT4H`.
  public static Duration readDuration(String text) {
    Duration duration;
    try {
      String lower = text.strip().toLowerCase(Locale.ROOT);
      duration = lower.matches("[+-]?p.*") ? Duration.parse(lower) : sum(lower, text);
    } catch (DateTimeParseException _) {
      throw noDuration(text);
    } catch (ArithmeticException _) {
      throw tooLong(text);
    }
    if (duration.isNegative()) {
      throw noDuration(text);
    }
    if (duration.compareTo(DURATION_MAX) > 0) {
      throw tooLong(text);
    }
    return duration;
  }

  public static String writeDuration(Duration duration) {
    StringBuilder text = new StringBuilder();
    append(text, duration.toDays(), "d");
    append(text, duration.toHoursPart(), "h");
    append(text, duration.toMinutesPart(), "m");
    append(text, duration.toSecondsPart(), "s");
    if (duration.toNanosPart() > 0) {
      BigDecimal millis = BigDecimal.valueOf(duration.toNanosPart(), 6);
      text.append(millis.stripTrailingZeros().toPlainString()).append("ms");
    }
    return text.isEmpty() ? "0s" : text.toString();
  }

  /// Reads bytes, or a size as `64MiB`. All units are powers of 1024.
  public static long readSize(String text) {
    Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
    if (size.matches()) {
      BigInteger bytes =
          size.group(3) != null
              ? new BigInteger(size.group(3))
              : new BigDecimal(size.group(1))
                  .multiply(BigDecimal.valueOf(1024).pow("kmgt".indexOf(size.group(2)) + 1))
                  .toBigInteger();
      if (bytes.bitLength() < Long.SIZE) {
        return bytes.longValue();
      }
    }
    throw new IllegalArgumentException("'" + text + "' is not a size, as 64MiB or 1GiB");
  }

  public static String writeSize(long bytes) {
    int unit = bytes == 0 ? 0 : Math.min(4, Long.numberOfTrailingZeros(bytes) / 10);
    return unit == 0 ? bytes + "B" : (bytes >> (10 * unit)) + "" + "KMGT".charAt(unit - 1) + "iB";
  }

  public static boolean readBoolean(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "on", "yes", "1" -> true;
      case "false", "off", "no", "0" -> false;
      default -> throw new IllegalArgumentException("'" + text + "' is neither true nor false");
    };
  }

  static long readInteger(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw new IllegalArgumentException("'" + text + "' is not a whole number");
    }
  }

  static double readDecimal(String text) {
    try {
      return new BigDecimal(text).doubleValue();
    } catch (NumberFormatException _) {
      throw new IllegalArgumentException("'" + text + "' is not a number");
    }
  }

  private static void append(StringBuilder text, long count, String unit) {
    if (count > 0) {
      text.append(count).append(unit);
    }
  }

  private static Duration sum(String lower, String text) {
    Duration total = Duration.ZERO;
    Matcher part = PART.matcher(lower);
    int end = 0;
    while (part.find()) {
      BigDecimal unit = BigDecimal.valueOf(unit(part.group(2), text).getDuration().toNanos());
      total =
          total.plusNanos(
              new BigDecimal(part.group(1)).multiply(unit).toBigInteger().longValueExact());
      end = part.end();
    }
    if (!lower.equals("0") && (end == 0 || end < lower.length())) {
      throw noDuration(text);
    }
    return total;
  }

  private static ChronoUnit unit(String name, String text) {
    return switch (name) {
      case "ms" -> ChronoUnit.MILLIS;
      case "s", "sec", "second", "seconds" -> ChronoUnit.SECONDS;
      case "m", "min", "minute", "minutes" -> ChronoUnit.MINUTES;
      case "h", "hour", "hours" -> ChronoUnit.HOURS;
      case "d", "day", "days" -> ChronoUnit.DAYS;
      default -> throw noDuration(text);
    };
  }

  private static IllegalArgumentException noDuration(String text) {
    return new IllegalArgumentException(
        "'" + text + "' is not a duration: write a number with ms, s, m, h or d, as 4h or 1h30m");
  }

  private static IllegalArgumentException tooLong(String text) {
    return new IllegalArgumentException("'" + text + "' is more than 100 years");
  }
}
