package io.massifdb.expression.function.system;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.datetime.ZoneState;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.text.SearchedText;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.NumberText;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.RecordValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Functions that clients use in catalog queries but that need no catalog access themselves.
public final class CatalogSetSignatures {
  private static final List<String> UNITS = List.of("bytes", "kB", "MB", "GB", "TB", "PB");

  /// Up to here a size is printed in bytes.
  private static final long BYTES_LIMIT = 10 * 1024;

  /// Up to here, in halves of the unit, a size is printed in that unit.
  private static final long HALVES_LIMIT = 20 * 1024 - 1;

  private static final int NAME_BYTES_MAX = 63;

  private static final Pattern SIZE =
      Pattern.compile("([+-]?(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][+-]?\\d{1,4})?)\\s*(.*)");

  private CatalogSetSignatures() {}

  public static void register(FunctionRegistry registry) {
    registry.strict("pg_size_bytes(text) int8", (a, _) -> bytes(Arguments.text(a, 0)));
    registry.strict("pg_size_pretty(int8) text", (a, _) -> pretty(Arguments.integer(a, 0)));
    registry
        .strict("pg_size_pretty(numeric) text", (a, _) -> pretty(Arguments.numeric(a, 0)))
        .added();
    registry
        .rows(
            "pg_timezone_names() record",
            (_, site) ->
                zones(
                        Instant.ofEpochSecond(
                            Math.floorDiv(
                                site.context().statementMicros(), DateTimes.MICROS_PER_SECOND)))
                    .iterator())
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry.rows("_pg_expandarray(int2vector) record", (a, _) -> numbered(Arguments.array(a, 0)));
    registry.rows("_pg_expandarray(oidvector) record", (a, _) -> numbered(Arguments.array(a, 0)));
    registry.rows("_pg_expandarray(anyarray) record", (a, _) -> numbered(Arguments.array(a, 0)));
    registry.strict(
        "array_get(name,int4) char",
        (a, _) -> {
          String name = Arguments.text(a, 0);
          int at = Arguments.small(a, 1);
          if (at < 0 || at > NAME_BYTES_MAX) {
            return null;
          }
          return at < name.length() ? name.substring(at, at + 1) : "";
        });
  }

  /// The elements with their numbers.
  private static Iterator<RecordValue> numbered(ArrayValue array) {
    List<RecordValue> rows = new ArrayList<>();
    for (Object element : array.values()) {
      List<@Nullable Object> row = new ArrayList<>();
      row.add(element);
      row.add(rows.size() + 1L);
      rows.add(new RecordValue(List.of(array.element(), SqlType.INT4), row));
    }
    return rows.iterator();
  }

  /// The zones by name, as they are at a moment.
  private static List<RecordValue> zones(Instant now) {
    List<SqlType> types = List.of(SqlType.TEXT, SqlType.TEXT, SqlType.INTERVAL, SqlType.BOOLEAN);
    return ZoneState.ofRegions(now.getEpochSecond()).stream()
        .map(it ->
            new RecordValue(types, List.of(it.name(), it.abbreviation(), it.offset(), it.summer())))
        .toList();
  }

  /// `pg_size_bytes`: a number and perhaps a unit.
  static long bytes(String text) {
    Matcher match = SIZE.matcher(SearchedText.of(text.strip()));
    if (!match.matches()) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "invalid size: \"" + text + "\"");
    }
    String given = match.group(2).equalsIgnoreCase("B") ? "" : match.group(2);
    int unit = 0;
    while (!given.isEmpty() && !UNITS.get(unit).equalsIgnoreCase(given)) {
      if (++unit == UNITS.size()) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE,
            "invalid size: \"" + text + "\"",
            "Invalid size unit: \"" + given + "\".",
            "Valid units are \"bytes\", \"B\", \"kB\", \"MB\", \"GB\", \"TB\", and \"PB\".");
      }
    }
    BigDecimal bytes =
        NumberText.parseNumeric(match.group(1))
            .value()
            .multiply(BigDecimal.valueOf(1L << (10 * unit)));
    try {
      return bytes.setScale(0, RoundingMode.HALF_UP).longValueExact();
    } catch (ArithmeticException _) {
      throw new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "bigint out of range");
    }
  }

  private static String pretty(Numeric bytes) {
    if (!bytes.isFinite()) {
      return bytes + " PB";
    }
    BigDecimal size = bytes.value();
    if (size.abs().compareTo(BigDecimal.valueOf(BYTES_LIMIT)) < 0) {
      return bytes + " bytes";
    }
    return size.toBigInteger().bitLength() < Long.SIZE
        ? pretty(size.longValue())
        : size.divide(BigDecimal.valueOf(1L << 50), 0, RoundingMode.HALF_UP).toPlainString()
            + " PB";
  }

  /// As PostgreSQL: units of 1024, rounded half up, the next one from about 10 on.
  static String pretty(long bytes) {
    if (Math.abs(bytes) < BYTES_LIMIT && bytes != Long.MIN_VALUE) {
      return bytes + " bytes";
    }
    long halves = bytes / (1 << 9);
    int unit = 1;
    while (unit < UNITS.size() - 1 && Math.abs(halves) >= HALVES_LIMIT) {
      halves /= 1 << 10;
      unit++;
    }
    long rounded = (halves + (halves < 0 ? -1 : 1)) / 2;
    return rounded + " " + UNITS.get(unit);
  }
}
