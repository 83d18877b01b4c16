package io.massifdb.expression.zone;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A POSIX specification with daylight saving time, such as `CET-1CEST,M3.5.0,M10.5.0/3`. The signs
/// of its offsets count west of Greenwich.
public final class PosixZone implements Zone {
  private static final int DAY = 86_400;
  private static final int LENGTH_MAX = 255;
  private static final String TIME = "[+-]?\\d{1,3}+(?::\\d{1,2}+){0,2}";
  private static final Pattern SPECIFICATION =
      Pattern.compile(
          "(<[^>]*>|(?!<)[^\\d,+-]*+)(%s)(?:(<[^>]+>|(?!<)[^\\d,+-]++)(%s)?(?:,([^,]+),([^,]+))?)?"
              .formatted(TIME, TIME));
  private static final Pattern RULE =
      Pattern.compile(
          "(?:M(1[0-2]|0?[1-9])\\.([1-5])\\.([0-6])|(J?)(\\d{1,3}))(?:/(" + TIME + "))?");

  /// A yearly transition.
  ///
  /// @param time seconds after local midnight
  private record Rule(IntFunction<LocalDate> day, int time) {
    long instant(int year, int offsetBefore) {
      return day.apply(year).toEpochDay() * DAY + time - offsetBefore;
    }
  }

  private final FixedZone standard;
  private final FixedZone daylight;
  private final Rule start;
  private final Rule end;

  private PosixZone(FixedZone standard, FixedZone daylight, Rule start, Rule end) {
    this.standard = standard;
    this.daylight = daylight;
    this.start = start;
    this.end = end;
  }

  /// The zone that the text specifies, with or without daylight saving time; null when it is no
  /// specification.
  public static @Nullable Zone parse(String text) {
    Matcher match = SPECIFICATION.matcher(text.toUpperCase(Locale.ROOT));
    Integer west = text.length() <= LENGTH_MAX && match.matches() ? seconds(match.group(2)) : null;
    if (west == null) {
      return null;
    }
    FixedZone standard = new FixedZone(-west, unquoted(match.group(1)));
    if (match.group(3) == null) {
      return standard;
    }
    Integer summer =
        match.group(4) == null ? Integer.valueOf(west - 3600) : seconds(match.group(4));
    // Without rules, those of the United States apply.
    Rule start = rule(match.group(5) == null ? "M3.2.0" : match.group(5));
    Rule end = rule(match.group(6) == null ? "M11.1.0" : match.group(6));
    return summer == null || start == null || end == null
        ? null
        : new PosixZone(standard, new FixedZone(-summer, unquoted(match.group(3))), start, end);
  }

  private static String unquoted(String name) {
    return name.startsWith("<") ? name.substring(1, name.length() - 1) : name;
  }

  private static @Nullable Integer seconds(String text) {
    String[] parts = (text + ":0:0").split(":");
    int hours = Math.abs(Integer.parseInt(parts[0]));
    int minutes = Integer.parseInt(parts[1]);
    int seconds = Integer.parseInt(parts[2]);
    if (hours >= 7 * 24 || minutes > 59 || seconds > 60) {
      return null;
    }
    return (text.startsWith("-") ? -1 : 1) * (hours * 3600 + minutes * 60 + seconds);
  }

  private static @Nullable Rule rule(String text) {
    Matcher match = RULE.matcher(text);
    Integer time = match.matches() ? seconds(match.group(6) == null ? "2" : match.group(6)) : null;
    if (time == null) {
      return null;
    }
    if (match.group(1) != null) {
      int month = Integer.parseInt(match.group(1));
      int week = Integer.parseInt(match.group(2));
      DayOfWeek weekday = DayOfWeek.SUNDAY.plus(Integer.parseInt(match.group(3)));
      var inMonth = TemporalAdjusters.dayOfWeekInMonth(week == 5 ? -1 : week, weekday);
      return new Rule(year -> LocalDate.of(year, month, 1).with(inMonth), time);
    }
    int day = Integer.parseInt(match.group(5));
    if (match.group(4).isEmpty()) {
      return day > 365 ? null : new Rule(year -> LocalDate.of(year, 1, 1).plusDays(day), time);
    }
    // `Jn` never counts February 29, so it is a day of a common year.
    return day < 1 || day > 365
        ? null
        : new Rule(year -> LocalDate.ofYearDay(1970, day).withYear(year), time);
  }

  /// Returns standard or daylight time, whichever applies at the instant.
  private FixedZone sideAt(long instant) {
    int thisYear = LocalDate.ofEpochDay(Math.floorDiv(instant, DAY)).getYear();
    long lastStart = Long.MIN_VALUE;
    long lastEnd = Long.MIN_VALUE;
    for (int year = thisYear - 1; year <= thisYear + 1; year++) {
      long from = start.instant(year, standard.offset());
      long to = end.instant(year, daylight.offset());
      lastStart = from <= instant ? from : lastStart;
      lastEnd = to <= instant ? to : lastEnd;
    }
    return lastStart >= lastEnd ? daylight : standard;
  }

  @Override
  public int offsetAt(long instant) {
    return sideAt(instant).offset();
  }

  @Override
  public int offsetOfLocal(long local) {
    int smaller = Math.min(standard.offset(), daylight.offset());
    int greater = Math.max(standard.offset(), daylight.offset());
    // The smaller offset holds before a gap and after an overlap.
    boolean onlyGreater =
        offsetAt(local - greater) == greater && offsetAt(local - smaller) == greater;
    return onlyGreater ? greater : smaller;
  }

  @Override
  public String abbreviationAt(long instant) {
    return sideAt(instant).abbreviation();
  }

  @Override
  public boolean isFixed() {
    return standard.offset() == daylight.offset();
  }
}
