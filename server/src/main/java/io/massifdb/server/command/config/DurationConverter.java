package io.massifdb.server.command.config;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads {@code 4h}, {@code 1h30m}, {@code 1.5s}, {@code 5min}, and ISO 8601 as {@code PT4H}. */
public final class DurationConverter implements ITypeConverter<Duration> {
  private static final Pattern PART = Pattern.compile("\\G\\h*([0-9]+(?:\\.[0-9]+)?)\\h*([a-z]+)");

  /** Nanoseconds in a long, which the clocks count in, end at 292 years. */
  private static final Duration MAX = Duration.ofDays(100 * 366);

  @Override
  public Duration convert(String text) {
    Duration duration;
    try {
      String lower = text.strip().toLowerCase(Locale.ROOT);
      duration = lower.matches("[+-]?p.*") ? Duration.parse(lower) : sum(lower, text);
    } catch (DateTimeParseException _) {
      throw invalid(text);
    } catch (ArithmeticException _) {
      throw tooLong(text);
    }
    if (duration.isNegative()) {
      throw invalid(text);
    }
    if (duration.compareTo(MAX) > 0) {
      throw tooLong(text);
    }
    return duration;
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
      throw invalid(text);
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
      default -> throw invalid(text);
    };
  }

  private static TypeConversionException invalid(String text) {
    return new TypeConversionException(
        "'" + text + "' is not a duration: write a number with ms, s, m, h or d, as 4h or 1h30m");
  }

  private static TypeConversionException tooLong(String text) {
    return new TypeConversionException("'" + text + "' is more than 100 years");
  }
}
