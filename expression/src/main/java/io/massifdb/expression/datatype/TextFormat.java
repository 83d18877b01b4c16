package io.massifdb.expression.datatype;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datetime.DateStyle;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.Lsns;
import io.massifdb.expression.value.NetworkAddresses;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.value.ZonedTimes;
import io.massifdb.expression.zone.Offsets;
import io.massifdb.expression.zone.Zone;
import io.massifdb.kvapi.admission.Work;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// PostgreSQL's output text of values, in the session's [TextStyle].
public final class TextFormat {
  private static final int LONG_PART = 1024;

  private TextFormat() {}

  public static String format(Object value, SqlType type, EvaluationContext context) {
    return switch (type.kind()) {
      case BOOLEAN -> (Boolean) value ? "t" : "f";
      case FLOAT4 -> formatFloat((Double) value, context.textStyle().extraFloatDigits());
      case FLOAT8 -> formatDouble((Double) value, context.textStyle().extraFloatDigits());
      case NUMERIC, UUID -> value.toString();
      case BYTEA -> formatBytes((byte[]) value, context.textStyle().escapedBytes());
      case INET -> NetworkAddresses.format((byte[]) value, false);
      case CIDR -> NetworkAddresses.format((byte[]) value, true);
      case PG_LSN -> Lsns.format(Lsns.number((byte[]) value));
      case MACADDR -> HexFormat.ofDelimiter(":").formatHex((byte[]) value);
      case DATE -> formatDate((Long) value, context.textStyle().dates());
      case TIME -> formatTime((Long) value);
      case TIMETZ -> formatTimeTz((Long) value);
      case TIMESTAMP -> formatTimestamp((Long) value, null, context.textStyle().dates());
      case TIMESTAMPTZ ->
          formatTimestamp((Long) value, context.timeZone(), context.textStyle().dates());
      case INTERVAL -> context.textStyle().intervals().format((Interval) value);
      case REGPROC,
          REGPROCEDURE,
          REGOPER,
          REGOPERATOR,
          REGCOLLATION,
          REGCONFIG,
          REGDICTIONARY,
          REGCLASS,
          REGTYPE,
          REGROLE,
          REGNAMESPACE ->
          formatRegistered((Long) value, type.kind(), context);
      case ARRAY -> formatArray((ArrayValue) value, context);
      case INT2VECTOR, OIDVECTOR -> formatVector((ArrayValue) value);
      case RECORD -> formatRecord((RecordValue) value, context);
      case VOID -> "";
      case ENUM -> type.label((Long) value);
      default -> {
        DataType own = type.kind().dataType();
        yield own == null ? value.toString() : own.format(value, type, context);
      }
    };
  }

  private static String formatRegistered(long oid, TypeKind kind, EvaluationContext context) {
    if (oid == 0) {
      return kind == TypeKind.REGOPER || kind == TypeKind.REGOPERATOR ? "0" : "-";
    }
    if (kind == TypeKind.REGTYPE) {
      SqlType type = SqlType.fromOid((int) oid, -1);
      if (type != null) {
        return type.kind() == TypeKind.CHAR ? "character" : type.displayName();
      }
    }
    String name = context.catalog().display(kind, oid);
    return name == null ? Long.toString(oid) : name;
  }

  private static String formatBytes(byte[] bytes, boolean escaped) {
    Headroom.require(6L * bytes.length);
    if (!escaped) {
      return "\\x" + HexFormat.of().formatHex(bytes);
    }
    StringBuilder text = new StringBuilder();
    LongLoop loop = new LongLoop();
    for (byte next : bytes) {
      loop.turn();
      if (next < ' ' || next > '~') {
        text.append(String.format(Locale.ROOT, "\\%03o", next & 0xff));
      } else {
        text.repeat(next, next == '\\' ? 2 : 1);
      }
    }
    return text.toString();
  }

  public static String formatDouble(double value) {
    return formatDouble(value, 1);
  }

  private static String formatDouble(double value, int extraDigits) {
    return extraDigits > 0
        ? general(value, Double.toString(value), 15)
        : rounded(value, 15 + extraDigits);
  }

  private static String formatFloat(double value, int extraDigits) {
    return extraDigits > 0
        ? general(value, Float.toString((float) value), 6)
        : rounded(value, 6 + extraDigits);
  }

  private static String rounded(double value, int digits) {
    MathContext precision = new MathContext(Math.max(1, digits), RoundingMode.HALF_EVEN);
    String text = Double.isFinite(value) ? new BigDecimal(value, precision).toString() : "";
    return general(value, text, precision.getPrecision());
  }

  /// Rewrites Java's digits as C's %g: exponent form below 1e-4 and from 10^plainDigits on.
  private static String general(double value, String javaText, int plainDigits) {
    if (Double.isNaN(value)) {
      return "NaN";
    }
    if (Double.isInfinite(value)) {
      return value > 0 ? "Infinity" : "-Infinity";
    }
    if (value == 0) {
      return 1 / value < 0 ? "-0" : "0";
    }
    BigDecimal decimal = new BigDecimal(javaText).stripTrailingZeros();
    int exponent = decimal.precision() - decimal.scale() - 1;
    if (exponent >= -4 && exponent < plainDigits) {
      return decimal.toPlainString();
    }
    String digits = decimal.unscaledValue().abs().toString();
    StringBuilder text = new StringBuilder(value < 0 ? "-" : "").append(digits.charAt(0));
    if (digits.length() > 1) {
      text.append('.').append(digits, 1, digits.length());
    }
    text.append(exponent < 0 ? "e-" : "e+");
    int size = Math.abs(exponent);
    return text.append(size < 10 ? "0" : "").append(size).toString();
  }

  public static String formatDate(long days, DateStyle style) {
    if (DateTimes.isInfiniteDate(days)) {
      return days > 0 ? "infinity" : "-infinity";
    }
    LocalDate date = DateTimes.date(days);
    return style.date(date) + (date.getYear() <= 0 ? " BC" : "");
  }

  public static String padded(long value, int width) {
    String digits = Long.toString(value);
    return digits.length() >= width ? digits : "0".repeat(width - digits.length()) + digits;
  }

  private static StringBuilder pad(StringBuilder text, long value, int width) {
    return text.append(padded(value, width));
  }

  public static String formatTime(long micros) {
    StringBuilder text = new StringBuilder();
    appendTime(text, micros);
    return text.toString();
  }

  private static String formatTimeTz(long datum) {
    StringBuilder text = new StringBuilder();
    appendTime(text, ZonedTimes.time(datum));
    text.append(Offsets.format(ZonedTimes.offset(datum)));
    return text.toString();
  }

  /// Without its sign.
  private static void appendTime(StringBuilder text, long micros) {
    pad(text, Math.abs(micros / DateTimes.MICROS_PER_HOUR), 2).append(':');
    pad(text, Math.abs(micros / DateTimes.MICROS_PER_MINUTE % 60), 2).append(':');
    pad(text, Math.abs(micros / DateTimes.MICROS_PER_SECOND % 60), 2);
    appendFraction(text, Math.abs(micros % DateTimes.MICROS_PER_SECOND));
  }

  private static void appendFraction(StringBuilder text, long micros) {
    if (micros != 0) {
      String digits = padded(micros, 6);
      int end = digits.length();
      while (digits.charAt(end - 1) == '0') {
        end--;
      }
      text.append('.').append(digits, 0, end);
    }
  }

  /// @param zone null for a time stamp without one
  public static String formatTimestamp(long micros, @Nullable Zone zone, DateStyle style) {
    if (DateTimes.isInfinite(micros)) {
      return micros > 0 ? "infinity" : "-infinity";
    }
    LocalDateTime local = DateTimes.local(zone == null ? micros : DateTimes.toLocal(micros, zone));
    StringBuilder text = new StringBuilder(style.timestamp(local));
    if (zone != null && style.form() == DateStyle.Form.ISO) {
      text.append(Offsets.format(DateTimes.offset(micros, zone)));
    } else if (zone != null) {
      text.append(' ')
          .append(zone.abbreviationAt(Math.floorDiv(micros, DateTimes.MICROS_PER_SECOND)));
    }
    return local.getYear() <= 0 ? text.append(" BC").toString() : text.toString();
  }

  public static String formatInterval(Interval interval) {
    StringBuilder text = new StringBuilder();
    boolean negativeBefore = appendUnit(text, interval.months() / 12, "year", false);
    negativeBefore = appendUnit(text, interval.months() % 12, "mon", negativeBefore);
    negativeBefore = appendUnit(text, interval.days(), "day", negativeBefore);
    long micros = interval.micros();
    if (micros != 0 || text.isEmpty()) {
      text.append(text.isEmpty() ? "" : " ");
      text.append(micros < 0 ? "-" : negativeBefore ? "+" : "");
      appendTime(text, micros);
    }
    return text.toString();
  }

  /// Returns whether the last part written so far is negative: then a positive one shows its sign.
  private static boolean appendUnit(StringBuilder text, int count, String unit, boolean negative) {
    if (count == 0) {
      return negative;
    }
    text.append(text.isEmpty() ? "" : " ").append(negative && count > 0 ? "+" : "").append(count);
    text.append(' ').append(unit).append(count == 1 ? "" : "s");
    return count < 0;
  }

  private static String formatVector(ArrayValue array) {
    StringBuilder text = new StringBuilder();
    for (Object value : array.values()) {
      text.append(text.isEmpty() ? "" : " ").append(value);
    }
    return text.toString();
  }

  private static String formatArray(ArrayValue array, EvaluationContext context) {
    if (array.isEmpty()) {
      return "{}";
    }
    StringBuilder text = new StringBuilder();
    if (array.lowerBounds().stream().anyMatch(bound -> bound != 1)) {
      for (int i = 0; i < array.dimensions().size(); i++) {
        int low = array.lowerBounds().get(i);
        text.append('[').append(low).append(':').append(low + array.dimensions().get(i) - 1);
        text.append(']');
      }
      text.append('=');
    }
    appendDimension(text, array, 0, 0, context);
    return text.toString();
  }

  private static int appendDimension(
      StringBuilder text, ArrayValue array, int depth, int from, EvaluationContext context) {
    int at = from;
    text.append('{');
    for (int i = 0; i < array.dimensions().get(depth); i++) {
      text.append(i == 0 ? "" : Character.toString(array.element().kind().delimiter()));
      if (depth + 1 < array.dimensions().size()) {
        at = appendDimension(text, array, depth + 1, at, context);
      } else {
        appendElement(text, array.values().get(at++), array.element(), context);
      }
    }
    text.append('}');
    return at;
  }

  private static void appendElement(
      StringBuilder text, @Nullable Object value, SqlType type, EvaluationContext context) {
    if (value == null) {
      text.append("NULL");
      return;
    }
    String plain = format(value, type, context);
    requireRoom(text, plain);
    if (plain.isEmpty()
        || plain.equalsIgnoreCase("null")
        || plain
            .chars()
            .anyMatch(
                c -> c == type.kind().delimiter() || "{}\"\\".indexOf(c) >= 0 || isSpace(c))) {
      text.append('"').append(plain.replace("\\", "\\\\").replace("\"", "\\\"")).append('"');
    } else {
      text.append(plain);
    }
  }

  /// An array may hold one long value many times, and each level of nesting doubles its quotes.
  private static void requireRoom(StringBuilder text, String part) {
    if (part.length() > LONG_PART) {
      Work.checkpoint();
      Headroom.require(3L * text.length() + 8L * part.length());
    }
  }

  private static boolean isSpace(int c) {
    return c == ' ' || (c >= 9 && c <= 13);
  }

  private static String formatRecord(RecordValue row, EvaluationContext context) {
    StringBuilder text = new StringBuilder("(");
    List<@Nullable Object> values = row.values();
    for (int i = 0; i < values.size(); i++) {
      text.append(i == 0 ? "" : ",");
      Object value = values.get(i);
      if (value != null) {
        String plain = format(value, row.types().get(i), context);
        requireRoom(text, plain);
        if (plain.isEmpty()
            || plain.chars().anyMatch(c -> "(),\"\\".indexOf(c) >= 0 || isSpace(c))) {
          text.append('"').append(plain.replace("\\", "\\\\").replace("\"", "\"\"")).append('"');
        } else {
          text.append(plain);
        }
      }
    }
    return text.append(')').toString();
  }
}
