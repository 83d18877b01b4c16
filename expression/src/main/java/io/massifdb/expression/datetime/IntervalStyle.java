package io.massifdb.expression.datetime;

import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import java.math.BigDecimal;
import java.util.List;

/// The `IntervalStyle` setting. All styles parse alike, except that under `sql_standard` a lone
/// minus before the first field applies to all fields.
public enum IntervalStyle {
  POSTGRES,
  POSTGRES_VERBOSE,
  SQL_STANDARD,
  ISO_8601;

  private static final List<String> UNITS = List.of("year", "mon", "day", "hour", "min", "sec");
  private static final int HOURS = 3;

  public String format(Interval interval) {
    if (interval.infinite()) {
      return interval.micros() > 0 ? "infinity" : "-infinity";
    }
    return switch (this) {
      case POSTGRES -> DateTimeFormat.formatInterval(interval);
      case POSTGRES_VERBOSE -> interval.equals(Interval.ZERO) ? "@ 0" : verbose(fields(interval));

      case SQL_STANDARD -> interval.equals(Interval.ZERO) ? "0" : standard(interval);
      case ISO_8601 -> interval.equals(Interval.ZERO) ? "PT0S" : iso(interval);
    };
  }

  /// One for each of the units.
  private static List<BigDecimal> fields(Interval interval) {
    long micros = interval.micros();
    return List.of(
        BigDecimal.valueOf(interval.months() / 12),
        BigDecimal.valueOf(interval.months() % 12),
        BigDecimal.valueOf(interval.days()),
        BigDecimal.valueOf(micros / DateTimes.MICROS_PER_HOUR),
        BigDecimal.valueOf(micros / DateTimes.MICROS_PER_MINUTE % 60),
        BigDecimal.valueOf(micros % DateTimes.MICROS_PER_MINUTE, 6).stripTrailingZeros());
  }

  private static String iso(Interval interval) {
    List<BigDecimal> fields = fields(interval);
    StringBuilder text = new StringBuilder("P");
    for (int i = 0; i < fields.size(); i++) {
      text.append(i == HOURS && interval.micros() != 0 ? "T" : "");
      if (fields.get(i).signum() != 0) {
        text.append(fields.get(i).toPlainString()).append("YMDHMS".charAt(i));
      }
    }
    return text.toString();
  }

  /// The standard has years and months, or days and a time, under one sign; anything else is
  /// written in three parts with a sign each.
  private static String standard(Interval interval) {
    long months = interval.months();
    long days = interval.days();
    long micros = interval.micros();
    String yearMonth = Math.abs(months / 12) + "-" + Math.abs(months % 12);
    String time = DateTimeFormat.formatTime(micros).replaceFirst("^0", "");
    if ((months != 0 && (days != 0 || micros != 0))
        || Long.signum(days) * Long.signum(micros) < 0) {
      return sign(months)
          + yearMonth
          + " "
          + sign(days)
          + Math.abs(days)
          + " "
          + sign(micros)
          + time;
    }
    String sign = months < 0 || days < 0 || micros < 0 ? "-" : "";
    return sign + (months != 0 ? yearMonth : days != 0 ? Math.abs(days) + " " + time : time);
  }

  private static String sign(long value) {
    return value < 0 ? "-" : "+";
  }

  /// A negative first field is written as "ago", which negates the other fields.
  private static String verbose(List<BigDecimal> fields) {
    boolean ago =
        fields.stream().mapToInt(BigDecimal::signum).filter(sign -> sign != 0).findFirst().orElse(0)
            < 0;
    StringBuilder text = new StringBuilder("@");
    for (int i = 0; i < fields.size(); i++) {
      String count = (ago ? fields.get(i).negate() : fields.get(i)).toPlainString();
      if (!count.equals("0")) {
        text.append(' ')
            .append(count)
            .append(' ')
            .append(UNITS.get(i))
            .append(count.equals("1") ? "" : "s");
      }
    }
    return text.append(ago ? " ago" : "").toString();
  }
}
