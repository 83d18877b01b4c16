package io.massifdb.expression.function.datetime;

import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.interval;
import static io.massifdb.expression.function.Arguments.real;
import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.datetime.Zones;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.function.format.DateTemplate;
import io.massifdb.expression.value.CheckedArithmetic;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.NumberText;
import io.massifdb.expression.zone.Zone;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Operators and functions on dates, times and intervals.
public final class DateTimeFunctions {
  /// The follower read lag that AS OF SYSTEM TIME uses: far enough in the past for any replica to
  /// serve.
  private static final long FOLLOWER_READ_LAG_MICROS = 4_800_000;

  private DateTimeFunctions() {}

  public static void register(FunctionRegistry registry) {
    registerClocks(registry);
    registerSums(registry);
    registerIntervals(registry);
    registerMakers(registry);
    registerZones(registry);
    registerParts(registry);
  }

  private static void registerClocks(FunctionRegistry registry) {
    for (String name : List.of("now", "transaction_timestamp", "current_timestamp")) {
      registry
          .strict(name + "() timestamptz", (_, site) -> site.context().transactionMicros())
          .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    }
    registry
        .strict(
            "follower_read_timestamp() timestamptz",
            (_, site) -> site.context().statementMicros() - FOLLOWER_READ_LAG_MICROS)
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict("statement_timestamp() timestamptz", (_, site) -> site.context().statementMicros())
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict("clock_timestamp() timestamptz", (_, site) -> site.context().clockMicros())
        .with(Flag.VOLATILE, Flag.NO_EFFECT, Flag.GATEWAY_ONLY);
    registry
        .strict("current_date() date", (_, site) -> DateTimes.timestampToDate(localNow(site)))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict("localtimestamp() timestamp", (_, site) -> localNow(site))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "localtime() time",
            (_, site) -> Math.floorMod(localNow(site), DateTimes.MICROS_PER_DAY))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "timeofday() text",
            (_, site) ->
                DateTemplate.format(
                    site.context().clockMicros(),
                    "Dy Mon DD HH24:MI:SS.US YYYY TZ",
                    site.context().timeZone()))
        .with(Flag.VOLATILE, Flag.NO_EFFECT, Flag.GATEWAY_ONLY);
  }

  private static long localNow(Function.CallSite site) {
    return DateTimes.toLocal(site.context().transactionMicros(), site.context().timeZone());
  }

  private static long shiftDate(long date, long days) {
    return DateTimes.isInfiniteDate(date) ? date : DateTimes.checkedDate(date + days);
  }

  private static void registerSums(FunctionRegistry registry) {
    registry.strict("+(date,int4) date", (a, _) -> shiftDate(integer(a, 0), integer(a, 1)));
    registry.strict("+(int4,date) date", (a, _) -> shiftDate(integer(a, 1), integer(a, 0)));
    registry.strict("-(date,int4) date", (a, _) -> shiftDate(integer(a, 0), -integer(a, 1)));
    registry.strict(
        "-(date,date) int4",
        (a, _) -> {
          if (DateTimes.isInfiniteDate(integer(a, 0)) || DateTimes.isInfiniteDate(integer(a, 1))) {
            throw new SqlException(
                SqlState.DATETIME_FIELD_OVERFLOW, "cannot subtract infinite dates");
          }
          return integer(a, 0) - integer(a, 1);
        });
    registry.strict(
        "+(date,interval) timestamp",
        (a, _) -> DateTimes.add(DateTimes.dateToTimestamp(integer(a, 0)), interval(a, 1)));
    registry.strict(
        "+(interval,date) timestamp",
        (a, _) -> DateTimes.add(DateTimes.dateToTimestamp(integer(a, 1)), interval(a, 0)));
    registry.strict(
        "-(date,interval) timestamp",
        (a, _) ->
            DateTimes.add(
                DateTimes.dateToTimestamp(integer(a, 0)), DateTimes.negate(interval(a, 1))));
    registry.strict(
        "+(date,time) timestamp", (a, _) -> DateTimes.addTime(integer(a, 0), integer(a, 1)));
    registry.strict(
        "+(time,date) timestamp", (a, _) -> DateTimes.addTime(integer(a, 1), integer(a, 0)));
    registry.strict(
        "+(timestamp,interval) timestamp", (a, _) -> DateTimes.add(integer(a, 0), interval(a, 1)));
    registry.strict(
        "+(interval,timestamp) timestamp", (a, _) -> DateTimes.add(integer(a, 1), interval(a, 0)));
    registry.strict(
        "-(timestamp,interval) timestamp",
        (a, _) -> DateTimes.add(integer(a, 0), DateTimes.negate(interval(a, 1))));
    registry
        .strict(
            "+(timestamptz,interval) timestamptz",
            (a, site) ->
                DateTimes.addZoned(integer(a, 0), interval(a, 1), site.context().timeZone()))
        .with(Flag.STABLE);
    registry
        .strict(
            "+(interval,timestamptz) timestamptz",
            (a, site) ->
                DateTimes.addZoned(integer(a, 1), interval(a, 0), site.context().timeZone()))
        .with(Flag.STABLE);
    registry
        .strict(
            "-(timestamptz,interval) timestamptz",
            (a, site) ->
                DateTimes.addZoned(
                    integer(a, 0), DateTimes.negate(interval(a, 1)), site.context().timeZone()))
        .with(Flag.STABLE);
    for (String type : List.of("timestamp", "timestamptz")) {
      registry.strict(
          "-(" + type + "," + type + ") interval",
          (a, _) -> distance(integer(a, 0), integer(a, 1)));
    }
    registry.strict(
        "-(time,time) interval", (a, _) -> new Interval(0, 0, integer(a, 0) - integer(a, 1)));
    registry.strict(
        "+(time,interval) time", (a, _) -> shiftTime(integer(a, 0), interval(a, 1), false));
    registry.strict(
        "+(interval,time) time", (a, _) -> shiftTime(integer(a, 1), interval(a, 0), false));
    registry.strict(
        "-(time,interval) time", (a, _) -> shiftTime(integer(a, 0), interval(a, 1), true));
  }

  private static long shiftTime(long time, Interval interval, boolean subtract) {
    return Math.floorMod(
        time + DateTimes.shiftOfTime(interval, subtract), DateTimes.MICROS_PER_DAY);
  }

  /// Difference in days and µs, as `timestamp - timestamp` gives it.
  private static Interval distance(long left, long right) {
    if (DateTimes.isInfinite(left) || DateTimes.isInfinite(right)) {
      return infiniteDistance(left, right);
    }
    long micros = left - right;
    if ((micros < 0) != (left < right)) {
      throw DateTimes.intervalOutOfRange();
    }
    return new Interval(
        0, (int) (micros / DateTimes.MICROS_PER_DAY), micros % DateTimes.MICROS_PER_DAY);
  }

  private static Interval infiniteDistance(long left, long right) {
    if (left == right) {
      throw DateTimes.intervalOutOfRange();
    }
    return Interval.infinity(left > right);
  }

  private static void registerIntervals(FunctionRegistry registry) {
    registry.strict(
        "+(interval,interval) interval", (a, _) -> DateTimes.add(interval(a, 0), interval(a, 1)));
    registry.strict(
        "-(interval,interval) interval",
        (a, _) -> DateTimes.add(interval(a, 0), DateTimes.negate(interval(a, 1))));
    registry.strict("-(interval) interval", (a, _) -> DateTimes.negate(interval(a, 0)));
    registry.strict("*(interval,float8) interval", (a, _) -> multiply(interval(a, 0), real(a, 1)));
    registry.strict("*(float8,interval) interval", (a, _) -> multiply(interval(a, 1), real(a, 0)));
    registry.strict(
        "/(interval,float8) interval",
        (a, _) -> {
          if (real(a, 1) == 0) {
            throw CheckedArithmetic.divisionByZero();
          }
          return divide(interval(a, 0), real(a, 1));
        });
    registry.strict("justify_hours(interval) interval", (a, _) -> justifyHours(interval(a, 0)));
    registry.strict("justify_days(interval) interval", (a, _) -> justifyDays(interval(a, 0)));
    registry.strict("justify_interval(interval) interval", (a, _) -> justify(interval(a, 0)));
  }

  public static Interval multiply(Interval interval, double factor) {
    if (interval.infinite() || Double.isInfinite(factor)) {
      return infinity(Integer.signum(interval.compareTo(Interval.ZERO)) * factor);
    }
    return scale(interval, part -> part * factor);
  }

  public static Interval divide(Interval interval, double divisor) {
    return interval.infinite()
        ? infinity(Integer.signum(interval.compareTo(Interval.ZERO)) / divisor)
        : scale(interval, part -> part / divisor);
  }

  /// The infinity with this sign. Zero and NaN come of operations that have no result.
  private static Interval infinity(double sign) {
    if (sign == 0 || Double.isNaN(sign)) {
      throw DateTimes.intervalOutOfRange();
    }
    return Interval.infinity(sign > 0);
  }

  /// Fractions of months go to days (of 1/30) and fractions of days to seconds. It computes in
  /// doubles, in PostgreSQL's order, so that the last digits agree.
  private static Interval scale(Interval interval, DoubleUnaryOperator scaled) {
    double months = scaled.applyAsDouble(interval.months());
    double days = scaled.applyAsDouble(interval.days());
    double monthDays = Math.rint(months % 1 * 30 * 1e6) / 1e6;
    double seconds = Math.rint((days % 1 + monthDays - (int) monthDays) * 86_400 * 1e6) / 1e6;
    double micros =
        Math.rint(scaled.applyAsDouble((double) interval.micros()) + seconds % 86_400 * 1e6);
    if (!(Math.abs(days) <= 0x1p31 && micros >= -0x1p63 && micros < 0x1p63)) {
      throw DateTimes.intervalOutOfRange();
    }
    return DateTimes.finite(
        fitted((long) months),
        fitted((long) days + (int) monthDays + (int) (seconds / 86_400)),
        (long) micros);
  }

  /// Afterwards all three parts have the same sign.
  private static Interval justify(Interval interval) {
    if (interval.infinite()) {
      return interval;
    }
    Interval result = justifyDays(justifyHours(interval));
    int months = result.months();
    int days = result.days();
    long micros = result.micros();
    if (months > 0 && (days < 0 || (days == 0 && micros < 0))) {
      days += 30;
      months--;
    } else if (months < 0 && (days > 0 || (days == 0 && micros > 0))) {
      days -= 30;
      months++;
    }
    if (days > 0 && micros < 0) {
      micros += DateTimes.MICROS_PER_DAY;
      days--;
    } else if (days < 0 && micros > 0) {
      micros -= DateTimes.MICROS_PER_DAY;
      days++;
    }
    return new Interval(months, days, micros);
  }

  private static Interval justifyHours(Interval interval) {
    if (interval.infinite()) {
      return interval;
    }
    long days = interval.days() + interval.micros() / DateTimes.MICROS_PER_DAY;
    long micros = interval.micros() % DateTimes.MICROS_PER_DAY;
    if (days > 0 && micros < 0) {
      micros += DateTimes.MICROS_PER_DAY;
      days--;
    } else if (days < 0 && micros > 0) {
      micros -= DateTimes.MICROS_PER_DAY;
      days++;
    }
    return new Interval(interval.months(), fitted(days), micros);
  }

  private static Interval justifyDays(Interval interval) {
    if (interval.infinite()) {
      return interval;
    }
    int months = fitted(interval.months() + interval.days() / 30L);
    int days = interval.days() % 30;
    if (months > 0 && days < 0) {
      days += 30;
      months--;
    } else if (months < 0 && days > 0) {
      days -= 30;
      months++;
    }
    return new Interval(months, days, interval.micros());
  }

  private static void registerMakers(FunctionRegistry registry) {
    registry.strict(
        "make_date(int4,int4,int4) date",
        (a, _) -> {
          int year = small(a, 0);
          try {
            if (year == 0) {
              throw new DateTimeException("no year 0");
            }
            return DateTimes.checkedDate(
                LocalDate.of(year < 0 ? year + 1 : year, small(a, 1), small(a, 2)).toEpochDay());
          } catch (DateTimeException _) {
            throw new SqlException(
                SqlState.DATETIME_FIELD_OVERFLOW,
                "date field value out of range: "
                    + year
                    + "-"
                    + pad(small(a, 1))
                    + "-"
                    + pad(small(a, 2)));
          }
        });
    registry.strict(
        "make_time(int4,int4,float8) time", (a, _) -> timeOf(small(a, 0), small(a, 1), real(a, 2)));
    registry.strict(
        "make_timestamp(int4,int4,int4,int4,int4,float8) timestamp", (a, _) -> timestampOf(a));
    registry
        .strict(
            "make_timestamptz(int4,int4,int4,int4,int4,float8) timestamptz",
            (a, site) -> DateTimes.fromLocal(timestampOf(a), site.context().timeZone()))
        .with(Flag.STABLE);
    registry.strict(
        "make_timestamptz(int4,int4,int4,int4,int4,float8,text) timestamptz",
        (a, _) -> DateTimes.fromLocal(timestampOf(a), Zones.parseEast(text(a, 6))));
    registry.strict(
        "make_interval(int4=,int4=,int4=,int4=,int4=,int4=,float8=) interval",
        (a, _) -> {
          long[] n = new long[6];
          for (int i = 0; i < Math.min(6, a.length); i++) {
            n[i] = integer(a, i);
          }
          double seconds = a.length > 6 ? real(a, 6) : 0;
          long months = n[0] * 12 + n[1];
          long days = n[2] * 7 + n[3];
          long micros = n[4] * DateTimes.MICROS_PER_HOUR + n[5] * DateTimes.MICROS_PER_MINUTE;
          boolean fits = Math.abs((double) micros) + Math.abs(seconds * 1e6) < 0x1p63;
          if (!fits || months != (int) months || days != (int) days) {
            throw new SqlException(SqlState.DATETIME_FIELD_OVERFLOW, "interval out of range");
          }
          return new Interval((int) months, (int) days, micros + (long) Math.rint(seconds * 1e6));
        });
  }

  private static String pad(int value) {
    return value >= 0 && value < 10 ? "0" + value : Integer.toString(value);
  }

  private static long timeOf(int hour, int minute, double seconds) {
    double micros = Math.rint(seconds * 1e6);
    boolean beyondDay = (hour * 60L + minute) * 6e7 + micros > DateTimes.MICROS_PER_DAY;
    if (hour < 0 || beyondDay || minute < 0 || minute > 59 || !(micros >= 0 && micros <= 6e7)) {
      throw new SqlException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "time field value out of range: "
              + hour
              + ":"
              + pad(minute)
              + ":"
              + NumberText.formatDouble(seconds));
    }
    return hour * DateTimes.MICROS_PER_HOUR + minute * DateTimes.MICROS_PER_MINUTE + (long) micros;
  }

  private static long timestampOf(@Nullable Object[] a) {
    try {
      int year = small(a, 0);
      if (year == 0) {
        throw new DateTimeException("no year 0");
      }
      long days = LocalDate.of(year < 0 ? year + 1 : year, small(a, 1), small(a, 2)).toEpochDay();
      return DateTimes.addTime(
          DateTimes.checkedDate(days), timeOf(small(a, 3), small(a, 4), real(a, 5)));
    } catch (DateTimeException _) {
      throw new SqlException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "date field value out of range: "
              + small(a, 0)
              + "-"
              + pad(small(a, 1))
              + "-"
              + pad(small(a, 2)));
    }
  }

  private static void registerZones(FunctionRegistry registry) {
    registry
        .strict(
            "timezone(timestamp) timestamptz",
            (a, site) -> DateTimes.fromLocal(integer(a, 0), site.context().timeZone()))
        .with(Flag.STABLE)
        .newerThan15();
    registry
        .strict(
            "timezone(timestamptz) timestamp",
            (a, site) -> DateTimes.toTimestamp(integer(a, 0), site.context().timeZone()))
        .with(Flag.STABLE)
        .newerThan15();
    registry.strict(
        "timezone(text,timestamp) timestamptz",
        (a, _) -> DateTimes.fromLocal(integer(a, 1), Zones.parse(text(a, 0))));
    registry.strict(
        "timezone(text,timestamptz) timestamp",
        (a, _) -> DateTimes.toTimestamp(integer(a, 1), Zones.parse(text(a, 0))));
    registry.strict(
        "timezone(interval,timestamp) timestamptz",
        (a, _) -> DateTimes.fromLocal(integer(a, 1), Zone.ofOffset(Zones.offset(interval(a, 0)))));
    registry.strict(
        "timezone(interval,timestamptz) timestamp",
        (a, _) ->
            DateTimes.toTimestamp(integer(a, 1), Zone.ofOffset(Zones.offset(interval(a, 0)))));
    registry.strict(
        "to_timestamp(float8) timestamptz",
        (a, _) -> {
          double seconds = real(a, 0);
          if (Double.isNaN(seconds)) {
            throw new SqlException(SqlState.DATETIME_FIELD_OVERFLOW, "timestamp cannot be NaN");
          }
          if (Double.isInfinite(seconds)) {
            return seconds > 0 ? DateTimes.INFINITY : DateTimes.NEGATIVE_INFINITY;
          }
          // PostgreSQL counts from 2000, which decides how the last digit is rounded.
          double micros = Math.rint((seconds - DateTimes.MICROS_2000 / 1e6) * 1e6);
          if (Math.abs(micros + DateTimes.MICROS_2000) >= 0x1p63) {
            throw DateTimes.outOfRange();
          }
          return DateTimes.checkedTimestamp((long) micros + DateTimes.MICROS_2000);
        });
    for (String type : List.of("date", "timestamp", "timestamptz")) {
      boolean isDate = type.equals("date");
      registry.strict(
          "isfinite(" + type + ") bool",
          (a, _) ->
              isDate
                  ? !DateTimes.isInfiniteDate(integer(a, 0))
                  : !DateTimes.isInfinite(integer(a, 0)));
    }
    registry.strict("isfinite(interval) bool", (a, _) -> !interval(a, 0).infinite());
  }

  private static void registerParts(FunctionRegistry registry) {
    for (String name : List.of("extract", "date_part")) {
      String result = name.equals("extract") ? "numeric" : "float8";
      boolean exact = name.equals("extract");
      registry.strict(
          name + "(text,date) " + result,
          (a, _) ->
              exact
                  ? DateTimeParts.ofDate(text(a, 0), integer(a, 1))
                  : DateTimeParts.ofTimestamp(
                      text(a, 0), DateTimes.dateToTimestamp(integer(a, 1)), null, false));
      registry.strict(
          name + "(text,time) " + result,
          (a, _) -> DateTimeParts.ofTime(text(a, 0), integer(a, 1), exact));
      registry.strict(
          name + "(text,timestamp) " + result,
          (a, _) -> DateTimeParts.ofTimestamp(text(a, 0), integer(a, 1), null, exact));
      registry
          .strict(
              name + "(text,timestamptz) " + result,
              (a, site) ->
                  DateTimeParts.ofTimestamp(
                      text(a, 0), integer(a, 1), site.context().timeZone(), exact))
          .with(Flag.STABLE);
      registry.strict(
          name + "(text,interval) " + result,
          (a, _) -> DateTimeParts.ofInterval(text(a, 0), interval(a, 1), exact));
    }
    registry.strict(
        "date_trunc(text,timestamp) timestamp",
        (a, _) ->
            DateTimes.fromLocal(
                DateTimeParts.truncate(text(a, 0), integer(a, 1), "timestamp without time zone"),
                Zone.UTC));
    registry
        .strict(
            "date_trunc(text,timestamptz) timestamptz",
            (a, site) -> truncateZoned(text(a, 0), integer(a, 1), site.context().timeZone()))
        .with(Flag.STABLE);
    registry.strict(
        "date_trunc(text,timestamptz,text) timestamptz",
        (a, _) -> truncateZoned(text(a, 0), integer(a, 1), Zones.parse(text(a, 2))));
    registry.strict(
        "date_trunc(text,interval) interval",
        (a, _) -> DateTimeParts.truncate(text(a, 0), interval(a, 1)));
    registry.strict(
        "date_bin(interval,timestamp,timestamp) timestamp",
        (a, _) -> bin(interval(a, 0), integer(a, 1), integer(a, 2)));
    registry.strict(
        "date_bin(interval,timestamptz,timestamptz) timestamptz",
        (a, _) -> bin(interval(a, 0), integer(a, 1), integer(a, 2)));
    registry.strict(
        "age(timestamp,timestamp) interval", (a, _) -> age(integer(a, 0), integer(a, 1), Zone.UTC));
    registry
        .strict(
            "age(timestamptz,timestamptz) interval",
            (a, site) -> age(integer(a, 0), integer(a, 1), site.context().timeZone()))
        .with(Flag.STABLE);
    registry
        .strict("age(timestamp) interval", (a, site) -> age(today(site), integer(a, 0), Zone.UTC))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "age(timestamptz) interval",
            (a, site) -> {
              Zone zone = site.context().timeZone();
              return age(DateTimes.fromLocal(today(site), zone), integer(a, 0), zone);
            })
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
  }

  private static long today(Function.CallSite site) {
    return DateTimes.timestampToDate(localNow(site)) * DateTimes.MICROS_PER_DAY;
  }

  private static long truncateZoned(String field, long micros, Zone zone) {
    long local = DateTimes.toLocal(micros, zone);
    long cut = DateTimeParts.truncate(field, local, "timestamp with time zone");
    // Units below a day keep the offset, so the two occurrences of a repeated DST hour stay
    // distinct.
    return DateTimes.fromLocal(
        cut,
        DateTimeParts.isClockUnit(field) ? Zone.ofOffset(DateTimes.offset(micros, zone)) : zone);
  }

  private static long bin(Interval stride, long micros, long origin) {
    if (DateTimes.isInfinite(micros)) {
      return micros;
    }
    if (DateTimes.isInfinite(origin)) {
      throw new SqlException(SqlState.DATETIME_FIELD_OVERFLOW, "origin out of range");
    }
    if (stride.infinite()) {
      throw new SqlException(
          SqlState.DATETIME_FIELD_OVERFLOW, "timestamps cannot be binned into infinite intervals");
    }
    if (stride.months() != 0) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "timestamps cannot be binned into intervals containing months or years");
    }
    try {
      long width =
          Math.addExact(
              Math.multiplyExact(DateTimes.MICROS_PER_DAY, stride.days()), stride.micros());
      if (width <= 0) {
        throw new SqlException(
            SqlState.DATETIME_FIELD_OVERFLOW, "stride must be greater than zero");
      }
      long intoBin = Math.floorMod(Math.subtractExact(micros, origin), width);
      return DateTimes.checkedTimestamp(Math.subtractExact(micros, intoBin));
    } catch (ArithmeticException _) {
      throw DateTimes.intervalOutOfRange();
    }
  }

  /// Symbolic difference in years, months, days and time, on the calendar of the zone.
  private static Interval age(long left, long right, Zone zone) {
    if (DateTimes.isInfinite(left) || DateTimes.isInfinite(right)) {
      return infiniteDistance(left, right);
    }
    if (left < right) {
      return DateTimes.negate(age(right, left, zone));
    }
    LocalDateTime a = DateTimes.local(DateTimes.toLocal(left, zone));
    LocalDateTime b = DateTimes.local(DateTimes.toLocal(right, zone));
    long micros = (a.toLocalTime().toNanoOfDay() - b.toLocalTime().toNanoOfDay()) / 1000;
    int days = a.getDayOfMonth() - b.getDayOfMonth();
    int months = (a.getYear() - b.getYear()) * 12 + a.getMonthValue() - b.getMonthValue();
    if (micros < 0) {
      micros += DateTimes.MICROS_PER_DAY;
      days--;
    }
    while (days < 0) {
      days += b.toLocalDate().lengthOfMonth();
      months--;
    }
    return new Interval(months, days, micros);
  }

  private static int fitted(long field) {
    if (field != (int) field) {
      throw new SqlException(SqlState.DATETIME_FIELD_OVERFLOW, "interval out of range");
    }
    return (int) field;
  }
}
