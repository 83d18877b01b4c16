package io.massifdb.cluster.schedule;

import static io.massifdb.expression.SqlException.invalidParameter;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The five fields of a crontab, with the meaning that Unix's cron gives them. Java's libraries for
/// cron each combine days and weekdays in another way.
///
/// @param eitherDay whether a day counts if it matches one of `days` and `weekdays`. Cron asks for
///   both as soon as one of the two fields begins with a star, even as in `*/2`
record CronFields(
    BitSet minutes, BitSet hours, BitSet days, BitSet months, BitSet weekdays, boolean eitherDay)
    implements Recurrence {
  /// The 29th of February falls on each weekday within this time.
  private static final int YEARS_SEARCHED = 41;

  private static final Pattern ITEM = Pattern.compile("(?:\\*?|(\\w+)(?:-(\\w+))?)(?:/(\\w+))?");

  private static final Field MINUTE = new Field("minute", 0, 59, List.of());
  private static final Field HOUR = new Field("hour", 0, 23, List.of());
  private static final Field DAY = new Field("day", 1, 31, List.of());
  private static final Field MONTH =
      new Field(
          "month", 1, 12, List.of("jan feb mar apr may jun jul aug sep oct nov dec".split(" ")));

  /// Both 0 and 7 are Sunday.
  private static final Field WEEKDAY =
      new Field("weekday", 0, 7, List.of("sun mon tue wed thu fri sat".split(" ")));

  /// @param text in lower case
  static CronFields parse(String text) {
    String[] fields = text.split("\\s+", -1);
    if (fields.length != 5) {
      throw invalidParameter("it does not have five fields");
    }
    BitSet weekdays = WEEKDAY.parse(fields[4]);
    weekdays.set(7, weekdays.get(0) || weekdays.get(7));
    return new CronFields(
        MINUTE.parse(fields[0]),
        HOUR.parse(fields[1]),
        DAY.parse(fields[2]),
        MONTH.parse(fields[3]),
        weekdays,
        !fields[2].startsWith("*") && !fields[4].startsWith("*"));
  }

  @Override
  public long after(long millis) {
    LocalDateTime now = LocalDateTime.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC);
    LocalDate end = now.toLocalDate().plusYears(YEARS_SEARCHED);
    int first = now.getHour() * 60 + now.getMinute() + 1;
    for (LocalDate date = now.toLocalDate(); date.isBefore(end); date = date.plusDays(1)) {
      if (matches(date)) {
        for (int minute = first; minute < 24 * 60; minute++) {
          if (hours.get(minute / 60) && minutes.get(minute % 60)) {
            return date.atTime(minute / 60, minute % 60).toInstant(ZoneOffset.UTC).toEpochMilli();
          }
        }
      }
      first = 0;
    }
    throw invalidParameter("it matches no existing date");
  }

  private boolean matches(LocalDate date) {
    boolean day = days.get(date.getDayOfMonth());
    boolean weekday = weekdays.get(date.getDayOfWeek().getValue());
    return months.get(date.getMonthValue()) && (eitherDay ? day || weekday : day && weekday);
  }

  /// Its errors repeat nothing of the text, which may be a misplaced URI that holds secrets.
  ///
  /// @param words the names of the values from `min` on
  private record Field(String name, int min, int max, List<String> words) {
    BitSet parse(String text) {
      BitSet values = new BitSet();
      for (String item : text.split(",", -1)) {
        Matcher parts = ITEM.matcher(item);
        if (item.isEmpty() || !parts.matches()) {
          throw invalidParameter("the " + name + " is no list of values, ranges and steps");
        }
        String first = parts.group(1);
        String last = parts.group(2);
        String period = parts.group(3);
        int from = first == null ? min : value(first);
        int to = last != null ? value(last) : first == null || period != null ? max : from;
        if (to == 0 && from > 0 && equals(WEEKDAY)) {
          to = max; // as in fri-sun
        }
        if (to < from) {
          throw invalidParameter("a range of the " + name + " ends before it begins");
        }
        int step = period == null ? 1 : number(period, 1, max + 1, "the step of the " + name);
        for (int value = from; value <= to; value += step) {
          values.set(value);
        }
      }
      return values;
    }

    private int value(String text) {
      return words.contains(text)
          ? min + words.indexOf(text)
          : number(text, min, max, "the " + name);
    }

    private static int number(String text, int least, int most, String what) {
      int number = text.matches("\\d{1,9}") ? Integer.parseInt(text) : -1;
      if (number < least || number > most) {
        throw invalidParameter("%s is not from %d to %d".formatted(what, least, most));
      }
      return number;
    }
  }
}
