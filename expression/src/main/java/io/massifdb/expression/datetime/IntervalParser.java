package io.massifdb.expression.datetime;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.IntervalFields;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the text forms of interval: `1 year 2 mons 3 days 04:05:06.789 ago`, SQL's `1-2 3 4:5:6`,
/// and ISO 8601 durations `P1Y2M3DT4H5M6S`.
public final class IntervalParser {
  private static final Pattern TOKEN =
      Pattern.compile(
          "\\s*(?:([+-]?)(\\d+):(\\d{1,9}(?:\\.\\d*(?![\\d:]))?)(?::(\\d+(?:\\.\\d*)?))?|([+-]?)(\\d+)-(\\d+)(?!\\d)"
              + "|([+-]?(?:\\d+(?:\\.\\d*)?|\\.\\d+))\\s*([a-z]*)|(@)|(ago))\\s*");
  private static final Pattern ISO_PART =
      Pattern.compile("([+-]?(?:\\d+(?:\\.\\d*)?|\\.\\d+)(?:e[+-]?\\d{1,2})?)([ymwdhs])");

  private static final String ISO_NUMBER = "([+-]?\\d+(?:\\.\\d*)?)";

  /// The other forms of ISO 8601, `P0001-02-03T04:05:06` and `P00010203T040506`. The compact one
  /// with a sign or a fraction must not be taken for a count of years or hours.
  private static final Pattern ISO_DATE =
      Pattern.compile(
          "(\\d{4})(\\d\\d)(\\d\\d)|(?![+-]?\\d{8}(?:\\.\\d*)?$)%1$s(?:-%1$s(?:-%1$s)?)?"
              .formatted(ISO_NUMBER));

  private static final Pattern ISO_TIME =
      Pattern.compile(
          "(\\d\\d)(\\d\\d)(\\d\\d)|(?![+-]?\\d{6}(?:\\.\\d*)?$)%1$s(?::%1$s(?::%1$s)?)?"
              .formatted(ISO_NUMBER));

  /// Punctuation that only separates fields, as in `1 day, 2 hours`.
  private static final Pattern SEPARATOR = Pattern.compile("[\\p{Punct}&&[^-+.:@/]]");

  /// A minus, and no other sign but the dash between years and months.
  private static final Pattern ONE_SIGN = Pattern.compile("-(?:[^+-]|(?<=\\d)-)++");

  private static final Pattern INFINITY = Pattern.compile("@?\\s*[+-]?infinity");

  private enum Unit {
    MICROSECOND,
    MILLISECOND,
    SECOND,
    MINUTE,
    HOUR,
    DAY,
    WEEK,
    MONTH,
    YEAR,
    DECADE,
    CENTURY,
    MILLENNIUM
  }

  private final Set<Unit> given = EnumSet.noneOf(Unit.class);
  private final String original;
  private final int fields;
  private BigDecimal years = BigDecimal.ZERO;
  private BigDecimal months = BigDecimal.ZERO;
  private BigDecimal days = BigDecimal.ZERO;
  private BigDecimal micros = BigDecimal.ZERO;

  private IntervalParser(String original, int fields) {
    this.original = original;
    this.fields = fields;
  }

  /// @param fields the fields of the type: the finest is the unit of a number without one
  public static Interval parse(String text, int fields, IntervalStyle style) {
    IntervalParser parser = new IntervalParser(text, fields);
    String plain = Texts.trim(text).toLowerCase(Locale.ROOT).replace("- ", "-").replace("+ ", "+");
    if (plain.endsWith("infinity") && INFINITY.matcher(plain).matches()) {
      return Interval.infinity(!plain.contains("-"));
    }
    return style == IntervalStyle.SQL_STANDARD && ONE_SIGN.matcher(plain).matches()
        ? DateTimes.negate(parser.parse(plain.substring(1)))
        : parser.parse(plain);
  }

  /// Whether the text means something else for a type with fields, as `7` and `1:30` do.
  public static boolean dependsOnFields(String text, IntervalStyle style) {
    Interval plain = parse(text, IntervalFields.ALL, style);
    return !plain.equals(parse(text, IntervalFields.of("day", "hour"), style))
        || !plain.equals(parse(text, IntervalFields.of("minute", "second"), style));
  }

  private SqlException invalid() {
    return new SqlException(
        SqlState.INVALID_DATETIME_FORMAT,
        "invalid input syntax for type interval: \"" + original + "\"");
  }

  private SqlException fieldOutOfRange() {
    return new SqlException(
        SqlState.INTERVAL_FIELD_OVERFLOW,
        "interval field value out of range: \"" + original + "\"");
  }

  private Interval parse(String text) {
    if (text.startsWith("p") && text.length() > 1) {
      parseIso(text);
      return build(false);
    }
    return parseFields(SEPARATOR.matcher(text).replaceAll(" ").strip());
  }

  private Interval parseFields(String text) {
    Matcher matcher = TOKEN.matcher(text);
    int at = 0;
    boolean ago = false;
    while (at < text.length()) {
      if (!matcher.region(at, text.length()).lookingAt() || ago) {
        throw invalid();
      }
      at = matcher.end();
      if (matcher.group(3) != null) {
        addTime(matcher);
        take(Unit.HOUR, Unit.MINUTE, Unit.SECOND, Unit.MILLISECOND, Unit.MICROSECOND);
      } else if (matcher.group(7) != null) {
        if (new BigDecimal(matcher.group(7)).compareTo(BigDecimal.valueOf(12)) >= 0) {
          throw fieldOutOfRange();
        }
        BigDecimal sum =
            new BigDecimal(matcher.group(6))
                .multiply(BigDecimal.valueOf(12))
                .add(new BigDecimal(matcher.group(7)));
        months = months.add("-".equals(matcher.group(5)) ? sum.negate() : sum);
        take(Unit.MONTH);
      } else if (matcher.group(8) != null) {
        String unit = matcher.group(9);
        boolean dayBeforeTime = unit.isEmpty() && isDay(text.substring(at));
        BigDecimal amount = new BigDecimal(matcher.group(8));
        Unit named =
            unit(dayBeforeTime ? "day" : unit.isEmpty() ? IntervalFields.finest(fields) : unit);
        add(amount, named);
        take(named);
        if (named == Unit.SECOND && amount.stripTrailingZeros().scale() > 0) {
          take(Unit.MILLISECOND, Unit.MICROSECOND);
        }
      } else if (matcher.group(11) != null) {
        ago = true;
      }
    }
    if (given.isEmpty()) {
      throw invalid();
    }
    return build(ago);
  }

  /// Whether a number without a unit counts days, by what follows it.
  private boolean isDay(String rest) {
    boolean bare = rest.matches("[+-]?[\\d.]+");
    if (bare && !IntervalFields.finest(fields).startsWith("h")) {
      throw invalid();
    }
    return bare || rest.matches("[+-]?\\d+(:| *h).*");
  }

  private void addTime(Matcher matcher) {
    String hours = matcher.group(2);
    long minutes = new BigDecimal(matcher.group(3)).longValue();
    String seconds = matcher.group(4);
    if (seconds == null
        && (IntervalFields.isMinuteToSecond(fields) || matcher.group(3).contains("."))) {
      seconds = matcher.group(3);
      // Anything above 59 is refused below.
      minutes = new BigDecimal(hours).min(BigDecimal.valueOf(60)).longValue();
      hours = "0";
    }
    BigDecimal sum =
        new BigDecimal(hours)
            .multiply(BigDecimal.valueOf(DateTimes.MICROS_PER_HOUR))
            .add(BigDecimal.valueOf(minutes * DateTimes.MICROS_PER_MINUTE));
    if (seconds != null) {
      sum = sum.add(new BigDecimal(seconds).multiply(BigDecimal.valueOf(1_000_000)));
    }
    if (minutes > 59
        || (seconds != null && new BigDecimal(seconds).compareTo(BigDecimal.valueOf(61)) >= 0)) {
      throw fieldOutOfRange();
    }
    micros = micros.add("-".equals(matcher.group(1)) ? sum.negate() : sum);
  }

  /// No unit may be given twice.
  private void take(Unit... units) {
    for (Unit unit : units) {
      if (!given.add(unit)) {
        throw invalid();
      }
    }
  }

  private Unit unit(String word) {
    return switch (word) {
      case "microsecond",
          "microseconds",
          "us",
          "usec",
          "usecs",
          "usecond",
          "useconds",
          "microsecon" ->
          Unit.MICROSECOND;
      case "millisecond", "milliseconds", "ms", "msec", "msecs", "mseconds", "msecond" ->
          Unit.MILLISECOND;
      case "s", "sec", "secs", "second", "seconds" -> Unit.SECOND;
      case "m", "min", "mins", "minute", "minutes" -> Unit.MINUTE;
      case "h", "hr", "hrs", "hour", "hours" -> Unit.HOUR;
      case "d", "day", "days" -> Unit.DAY;
      case "w", "week", "weeks" -> Unit.WEEK;
      case "mon", "mons", "month", "months" -> Unit.MONTH;
      case "y", "yr", "yrs", "year", "years" -> Unit.YEAR;
      case "dec", "decs", "decade", "decades" -> Unit.DECADE;
      case "c", "cent", "century", "centuries" -> Unit.CENTURY;
      case "mil", "mils", "millennium", "millennia", "millenniums" -> Unit.MILLENNIUM;
      default -> throw invalid();
    };
  }

  private void addUnit(BigDecimal amount, String word) {
    add(amount, unit(word));
  }

  private void add(BigDecimal amount, Unit unit) {
    switch (unit) {
      case MICROSECOND -> addMicros(amount, 1);
      case MILLISECOND -> addMicros(amount, 1000);
      case SECOND -> addMicros(amount, 1_000_000);
      case MINUTE -> addMicros(amount, DateTimes.MICROS_PER_MINUTE);
      case HOUR -> addMicros(amount, DateTimes.MICROS_PER_HOUR);
      case DAY -> addDays(amount);
      case WEEK -> addDays(amount.multiply(BigDecimal.valueOf(7)));
      case MONTH -> addMonths(amount);
      case YEAR -> addYears(amount, 1);
      case DECADE -> addYears(amount, 10);
      case CENTURY -> addYears(amount, 100);
      case MILLENNIUM -> addYears(amount, 1000);
    }
  }

  private void addMicros(BigDecimal amount, long factor) {
    micros = micros.add(amount.multiply(BigDecimal.valueOf(factor)));
  }

  /// Fractions of a day spill into µs.
  private void addDays(BigDecimal amount) {
    BigDecimal whole = amount.setScale(0, RoundingMode.DOWN);
    days = days.add(whole);
    addMicros(amount.subtract(whole), DateTimes.MICROS_PER_DAY);
  }

  /// Fractions of a month spill into days of 1/30.
  private void addMonths(BigDecimal amount) {
    BigDecimal whole = amount.setScale(0, RoundingMode.DOWN);
    months = months.add(whole);
    addDays(amount.subtract(whole).multiply(BigDecimal.valueOf(30)));
  }

  /// Fractions of a year are rounded to months.
  private void addYears(BigDecimal amount, int factor) {
    BigDecimal whole = amount.setScale(0, RoundingMode.DOWN);
    years = years.add(whole.multiply(BigDecimal.valueOf(factor)));
    BigDecimal sum = amount.subtract(whole).multiply(BigDecimal.valueOf(12L * factor));
    months = months.add(sum.setScale(0, RoundingMode.HALF_EVEN));
  }

  private void parseIso(String text) {
    int timeMark = text.indexOf('t');
    parseIsoPart(text.substring(1, timeMark < 0 ? text.length() : timeMark), false);
    if (timeMark >= 0) {
      parseIsoPart(text.substring(timeMark + 1), true);
    }
  }

  private void parseIsoPart(String text, boolean time) {
    Matcher plain = (time ? ISO_TIME : ISO_DATE).matcher(text);
    if (plain.matches()) {
      List<String> units =
          time ? List.of("hour", "minute", "second") : List.of("year", "mon", "day");
      for (int group = 1; group <= plain.groupCount(); group++) {
        if (plain.group(group) != null) {
          addUnit(new BigDecimal(plain.group(group)), units.get((group - 1) % 3));
        }
      }
      return;
    }
    Matcher matcher = ISO_PART.matcher(text);
    int at = 0;
    while (at < text.length()) {
      if (!matcher.region(at, text.length()).lookingAt()) {
        throw invalid();
      }
      at = matcher.end();
      BigDecimal amount = new BigDecimal(matcher.group(1));
      String unit = matcher.group(2);
      if (!unit.equals("m") && time != (unit.equals("h") || unit.equals("s"))) {
        throw invalid();
      }
      addUnit(amount, unit.equals("m") && !time ? "mon" : unit);
    }
  }

  /// A field that does not fit is another error than years and months that do not fit together.
  private Interval build(boolean ago) {
    int sign = ago ? -1 : 1;
    try {
      long allMonths =
          12L * Math.multiplyExact(sign, years.intValueExact())
              + Math.multiplyExact(sign, months.intValueExact());
      int allDays = Math.multiplyExact(sign, days.intValueExact());
      long time =
          Math.multiplyExact(micros.setScale(0, RoundingMode.HALF_DOWN).longValueExact(), sign);
      if (allMonths != (int) allMonths) {
        throw DateTimes.intervalOutOfRange();
      }
      return new Interval((int) allMonths, allDays, time);
    } catch (ArithmeticException _) {
      throw fieldOutOfRange();
    }
  }
}
