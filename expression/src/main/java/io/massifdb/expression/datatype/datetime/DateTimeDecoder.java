package io.massifdb.expression.datatype.datetime;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datetime.DateStyle;
import io.massifdb.expression.datetime.DateTimeText;
import io.massifdb.expression.datetime.DateTimeText.Kind;
import io.massifdb.expression.datetime.DateTimeText.Token;
import io.massifdb.expression.datetime.DateWords;
import io.massifdb.expression.datetime.Zones;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.zone.Abbreviations;
import io.massifdb.expression.zone.Zone;
import java.time.LocalDate;
import java.time.Month;
import java.time.Year;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Decides which field of a date or time each token gives, by the rules in appendix B.1 of
/// PostgreSQL's manual. The meaning of a number depends on the fields seen before it and on
/// `DateStyle`. No field may be given twice.
final class DateTimeDecoder {
  private enum Field {
    YEAR,
    MONTH,
    DAY,
    HOUR,
    MINUTE,
    SECOND,
    ZONE,
    DAYLIGHT,
    MERIDIEM,
    ERA,
    WEEKDAY,
    SPECIAL
  }

  private static final Set<Field> DATE = EnumSet.of(Field.YEAR, Field.MONTH, Field.DAY);
  private static final Set<Field> TIME = EnumSet.of(Field.HOUR, Field.MINUTE, Field.SECOND);
  private static final Pattern DATE_PART = Pattern.compile("\\d+|[a-z]+");

  /// An instant in the year 1653.
  private static final long BEFORE_ZONES_SECONDS = -10_000_000_000L;

  /// The first of January and of July 2025, in seconds.
  private static final List<Long> SEASONS = List.of(1_735_689_600L, 1_751_328_000L);

  private final DateTimeText input;
  private final EvaluationContext context;
  private final boolean timeOnly;
  private final List<Token> tokens;
  private final Set<Field> seen = EnumSet.noneOf(Field.class);
  private int year;
  private int month;
  private int day;
  private int dayOfYear;
  private int hour;
  private int minute;
  private int second;
  private long micros;
  private boolean shortYear;

  /// The year is already astronomical: 0 is 1 BC.
  private boolean computedYear;

  private boolean namedMonth;
  private boolean beforeChrist;
  private boolean afternoon;
  private @Nullable Zone zone;
  private boolean namedZone;
  private @Nullable Long special;

  /// The word that says what the next number is; empty when there is none.
  private String label = "";

  private DateTimeDecoder(DateTimeText input, EvaluationContext context, boolean timeOnly) {
    this.input = input;
    this.context = context;
    this.timeOnly = timeOnly;
    this.tokens = input.tokens();
  }

  static DateTimeDecoder dateAndTime(DateTimeText input, EvaluationContext context) {
    return new DateTimeDecoder(input, context, false).decode();
  }

  static DateTimeDecoder timeOfDay(DateTimeText input, EvaluationContext context) {
    DateTimeDecoder fields = new DateTimeDecoder(input, context, true).decode();
    fields.checkTime();
    boolean needsDate = fields.namedZone && !fields.zone().isFixed();
    if (!fields.seen.containsAll(TIME) || (needsDate && !fields.seen.containsAll(DATE))) {
      throw input.invalid();
    }
    return fields;
  }

  /// The timestamp of `epoch` and the infinities; null for other input.
  @Nullable Long special() {
    return special;
  }

  long days() {
    if (!seen.containsAll(DATE)) {
      throw input.invalid();
    }
    // Any year beyond this is out of range for every type.
    return LocalDate.of(Math.clamp(year, -8_000_000, 8_000_000), month, day).toEpochDay();
  }

  long daysOrToday() {
    return hasAny(DATE) ? days() : DateTimes.timestampToDate(localNow());
  }

  long time() {
    return ((hour * 60L + minute) * 60 + second) * DateTimes.MICROS_PER_SECOND + micros;
  }

  /// The zone of the text, or else that of the session.
  Zone zone() {
    return zone == null ? context.timeZone() : zone;
  }

  private DateTimeDecoder decode() {
    for (int i = 0; i < tokens.size(); i++) {
      String text = tokens.get(i).text();
      switch (tokens.get(i).kind()) {
        case DATE -> delimited(text, i);
        case TIME -> clock(text);
        case OFFSET -> setZone(Zone.ofOffset(input.offset(text)));
        case NUMBER -> number(text, i);
        case WORD -> word(text, i);
      }
    }
    if (!label.isEmpty() || (special != null && seen.size() > 1)) {
      throw input.invalid();
    }
    checkDate();
    if (seen.contains(Field.MERIDIEM)) {
      if (hour > 12) {
        throw input.fieldOutOfRange();
      }
      hour = hour % 12 + (afternoon ? 12 : 0);
    }
    if (seen.contains(Field.DAYLIGHT)) {
      if (zone == null || namedZone || !zone.isFixed()) {
        throw input.invalid();
      }
      zone = Zone.ofOffset(zone.offsetAt(0) + 3600);
    }
    return this;
  }

  private void take(Field field) {
    if (!seen.add(field)) {
      throw input.invalid();
    }
  }

  private boolean hasAny(Set<Field> fields) {
    return fields.stream().anyMatch(seen::contains);
  }

  private void setZone(Zone given) {
    take(Field.ZONE);
    zone = given;
  }

  private void setDate(long days) {
    DATE.forEach(this::take);
    setComputedDate(days);
  }

  private void setComputedDate(long days) {
    LocalDate date = DateTimes.date(days);
    year = date.getYear();
    month = date.getMonthValue();
    day = date.getDayOfMonth();
    computedYear = true;
  }

  private void setTime(int hours, int minutes, int seconds) {
    TIME.forEach(this::take);
    hour = hours;
    minute = minutes;
    second = seconds;
  }

  private void setTime(long time) {
    int seconds = (int) (time / DateTimes.MICROS_PER_SECOND);
    setTime(seconds / 3600, seconds / 60 % 60, seconds % 60);
    micros = time % DateTimes.MICROS_PER_SECOND;
  }

  /// Keeps the decimals of a number as the fraction of the second, and returns its whole part.
  private String withoutFraction(String number) {
    int point = number.indexOf('.');
    if (point < 0) {
      return number;
    }
    micros = (long) Math.rint(input.fraction(number.substring(point)) * 1e6);
    return number.substring(0, point);
  }

  private long localNow() {
    return DateTimes.toLocal(context.transactionMicros(), context.timeZone());
  }

  /// A date, the name of a zone, or a number with a negative offset attached.
  private void delimited(String text, int index) {
    boolean isDate =
        timeOnly
            ? index == 0 && (endsWithZone() || (tokens.size() > 1 && kind(1) == Kind.TIME))
            : label.isEmpty() && !(seen.contains(Field.MONTH) && seen.contains(Field.DAY));
    if (isDate) {
      date(text);
    } else if (DateTimeText.isDigit(text.charAt(0)) || !label.isEmpty()) {
      int minus = text.indexOf('-');
      if (minus < 0 || seen.containsAll(TIME)) {
        throw input.invalid();
      }
      setZone(Zone.ofOffset(input.offset(text.substring(minus))));
      if (label.isEmpty()) {
        compact(text.substring(0, minus), timeOnly);
      } else {
        labelled(text.substring(0, minus));
      }
    } else if (text.matches("(gmt|utc)[+-]\\d{4}")) {
      if (!text.endsWith("0000")) {
        // JavaScript prints GMT+0100 for one hour east, and PostgreSQL reads 100 hours west.
        throw new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED, "time zone \"" + text + "\" is ambiguous")
            .withHint("For hours and minutes east of Greenwich, write " + text.substring(3) + ".");
      }
      setZone(Zone.ofOffset(0));
    } else {
      Zone named = Zones.named(text);
      if (named == null) {
        throw Zones.notRecognized(text);
      }
      setZone(named);
      namedZone = true;
    }
  }

  private Kind kind(int index) {
    return tokens.get(index).kind();
  }

  private boolean endsWithZone() {
    return tokens.size() > 1 && kind(tokens.size() - 1) == Kind.DATE;
  }

  /// Reads the name of the month first, because it settles what the numbers are.
  private void date(String text) {
    if (hasAny(TIME)) {
      throw input.invalid();
    }
    boolean named = false;
    for (Matcher part = DATE_PART.matcher(text); part.find(); ) {
      if (!DateTimeText.isDigit(text.charAt(part.start()))) {
        month = DateWords.month(part.group());
        if (month == 0) {
          throw input.invalid();
        }
        take(Field.MONTH);
        named = true;
      }
    }
    for (Matcher part = DATE_PART.matcher(text); part.find(); ) {
      if (DateTimeText.isDigit(text.charAt(part.start()))) {
        dateNumber(part.group(), named);
      }
    }
    if (!seen.containsAll(DATE)) {
      throw input.invalid();
    }
  }

  /// `10:15`, `10:15:30.5`, or minutes and seconds in `15:30.5`.
  private void clock(String text) {
    String[] parts = withoutFraction(text).split(":", -1);
    if (parts.length > 3 || !(label.isEmpty() || label.equals("t"))) {
      throw input.invalid();
    }
    label = "";
    int first = input.integer(parts[0]);
    int next = input.integer(parts[1]);
    if (parts.length == 3) {
      setTime(first, next, input.integer(parts[2]));
    } else if (text.contains(".")) {
      setTime(0, first, next);
    } else {
      setTime(first, next, 0);
    }
    checkTime();
  }

  private void number(String text, int index) {
    int point = text.indexOf('.');
    if (!label.isEmpty()) {
      labelled(text);
    } else if (point >= 0 && (timeOnly ? index == 0 && endsWithZone() : !hasAny(DATE))) {
      date(text);
    } else if (timeOnly || point > 2 || (text.length() >= 6 && !(hasAny(DATE) && hasAny(TIME)))) {
      compact(text, timeOnly);
    } else if (point == 0) {
      throw input.invalid();
    } else {
      dateNumber(withoutFraction(text), namedMonth);
    }
  }

  private void labelled(String text) {
    String unit = label;
    label = "";
    switch (unit) {
      case "t" -> compact(text, true);
      case "j", "jd", "julian" -> {
        int point = text.indexOf('.');
        setDate(input.integer(point < 0 ? text : text.substring(0, point)) - DateTimes.JULIAN_1970);
        if (point >= 0) {
          setTime((long) (input.fraction(text.substring(point)) * DateTimes.MICROS_PER_DAY));
        }
      }
      default -> throw input.invalid();
    }
  }

  private void set(Field field, String digits) {
    int value = input.integer(digits);
    take(field);
    switch (field) {
      case YEAR -> year = value;
      case MONTH -> month = value;
      case DAY -> day = value;
      case HOUR -> hour = value;
      case MINUTE -> minute = value;
      case SECOND -> second = value;
      case ZONE, DAYLIGHT, MERIDIEM, ERA, WEEKDAY, SPECIAL ->
          throw new AssertionError(field + " is no number");
    }
  }

  /// Fields without delimiters: `20240102`, `240102`, `101500.5`, `1015`.
  private void compact(String text, boolean isTime) {
    String digits = withoutFraction(text);
    int length = digits.length();
    if (!isTime && length == text.length() && length >= 6 && !seen.containsAll(DATE)) {
      set(Field.YEAR, digits.substring(0, length - 4));
      set(Field.MONTH, digits.substring(length - 4, length - 2));
      set(Field.DAY, digits.substring(length - 2));
      shortYear = length == 6;
    } else if (length == 4 || length == 6) {
      set(Field.HOUR, digits.substring(0, 2));
      set(Field.MINUTE, digits.substring(2, 4));
      set(Field.SECOND, digits.substring(4));
    } else {
      throw input.invalid();
    }
  }

  /// A number that gives the next missing field of the date, or the time once the date is complete.
  private void dateNumber(String digits, boolean named) {
    int value = input.integer(digits);
    boolean hasYear = seen.contains(Field.YEAR);
    boolean hasMonth = seen.contains(Field.MONTH);
    boolean hasDay = seen.contains(Field.DAY);
    DateStyle.Order order = context.textStyle().dates().order();
    boolean likeYear = digits.length() >= 3 || order == DateStyle.Order.YMD;
    if (hasYear && hasMonth && hasDay) {
      compact(digits, true);
    } else if (hasYear && !hasMonth && digits.length() == 3 && value >= 1 && value <= 366) {
      take(Field.MONTH);
      take(Field.DAY);
      dayOfYear = value;
    } else if (hasYear && hasMonth && named && shortYear && digits.length() >= 3) {
      // In `08-Jan-1999` the first number turns out to be the day.
      take(Field.DAY);
      day = year;
      year = value;
      shortYear = false;
    } else if (hasYear) {
      set(hasMonth ? Field.DAY : Field.MONTH, digits);
    } else if (hasDay ? hasMonth : likeYear && (named || !hasMonth)) {
      set(Field.YEAR, digits);
      shortYear = digits.length() <= 2;
    } else {
      set(hasMonth || (!hasDay && order == DateStyle.Order.DMY) ? Field.DAY : Field.MONTH, digits);
    }
  }

  private void word(String word, int index) {
    Zone abbreviated = Abbreviations.find(word);
    if (abbreviated != null) {
      setZone(abbreviated);
      return;
    }
    switch (word) {
      case "at", "on" -> {}
      case "am", "pm" -> {
        take(Field.MERIDIEM);
        afternoon = word.equals("pm");
      }
      case "ad", "bc" -> {
        take(Field.ERA);
        beforeChrist = word.equals("bc");
      }
      case "dst" -> take(Field.DAYLIGHT);
      case "allballs" -> {
        setTime(0);
        setZone(Zone.UTC);
      }
      case "now" -> now();
      case "lmt" -> setZone(localMeanTime());
      default -> {
        if (DateWords.LABELS.contains(word)) {
          label(word, index);
        } else if (timeOnly || !dateWord(word)) {
          Zone own = ofSession(word);
          if (own != null) {
            setZone(own);
            return;
          }
          Zone named = Zones.named(word);
          if (named == null) {
            throw input.invalid();
          }
          setZone(named);
          namedZone = true;
        }
      }
    }
  }

  /// The offset for which the session's zone uses this abbreviation in winter or in summer. A
  /// DateStyle other than ISO prints such names, as `WEST`, and they must be read again.
  private @Nullable Zone ofSession(String word) {
    Zone session = context.timeZone();
    for (long seconds : SEASONS) {
      if (session.abbreviationAt(seconds).equalsIgnoreCase(word)) {
        return Zone.ofOffset(session.offsetAt(seconds));
      }
    }
    return null;
  }

  /// The offset that the session's zone had before its first rule. A DateStyle other than ISO
  /// prints early times with `LMT`, and they must be read again.
  private Zone localMeanTime() {
    Zone session = context.timeZone();
    if (!session.abbreviationAt(BEFORE_ZONES_SECONDS).equals("LMT")) {
      throw input.invalid();
    }
    return Zone.ofOffset(session.offsetAt(BEFORE_ZONES_SECONDS));
  }

  private void now() {
    long local = localNow();
    setTime(Math.floorMod(local, DateTimes.MICROS_PER_DAY));
    setDate(DateTimes.timestampToDate(local));
    // The offset tells the two passes of a repeated hour apart.
    setZone(Zone.ofOffset(DateTimes.offset(context.transactionMicros(), context.timeZone())));
  }

  private void label(String word, int index) {
    boolean beforeNumber =
        index + 1 < tokens.size() && kind(index + 1) != Kind.WORD && kind(index + 1) != Kind.OFFSET;
    if (!label.isEmpty()
        || (word.equals("t") && !(beforeNumber && (timeOnly || seen.containsAll(DATE))))) {
      throw input.invalid();
    }
    label = word;
  }

  /// Returns whether the word belongs to a date.
  private boolean dateWord(String word) {
    switch (word) {
      case "today" -> setDate(DateTimes.timestampToDate(localNow()));
      case "tomorrow" -> setDate(DateTimes.timestampToDate(localNow()) + 1);
      case "yesterday" -> setDate(DateTimes.timestampToDate(localNow()) - 1);
      case "epoch" -> setSpecial(0);
      case "infinity", "+infinity" -> setSpecial(DateTimes.INFINITY);
      case "-infinity" -> setSpecial(DateTimes.NEGATIVE_INFINITY);
      default -> {
        if (DateWords.month(word) != 0) {
          setMonth(DateWords.month(word));
        } else if (DateWords.isWeekday(word)) {
          take(Field.WEEKDAY);
        } else {
          return false;
        }
      }
    }
    return true;
  }

  private void setSpecial(long timestamp) {
    take(Field.SPECIAL);
    special = timestamp;
  }

  private void setMonth(int named) {
    // In `8 January` the number was taken for the month.
    boolean wasDay = seen.contains(Field.MONTH) && !namedMonth && month >= 1 && month <= 31;
    take(wasDay ? Field.DAY : Field.MONTH);
    day = wasDay ? month : day;
    month = named;
    namedMonth = true;
  }

  private void checkDate() {
    if (seen.contains(Field.YEAR) && !computedYear) {
      if (shortYear && !beforeChrist) {
        year += year < 70 ? 2000 : 1900;
      } else if (year == 0) {
        throw input.fieldOutOfRange();
      } else if (beforeChrist) {
        year = 1 - year;
      }
    }
    if (dayOfYear != 0) {
      month = 1;
      day = 1;
      setComputedDate(days() + dayOfYear - 1);
    }
    if ((seen.contains(Field.MONTH) && (month < 1 || month > 12))
        || (seen.contains(Field.DAY) && (day < 1 || day > 31))
        || (seen.containsAll(DATE) && day > Month.of(month).length(Year.isLeap(year)))) {
      throw input.fieldOutOfRange();
    }
  }

  private void checkTime() {
    if (hour > 24 || minute > 59 || second > 60 || time() > DateTimes.MICROS_PER_DAY) {
      throw input.fieldOutOfRange();
    }
  }
}
