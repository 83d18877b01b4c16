package io.massifdb.expression.function.system;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.IntervalFields;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.RecordValue;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The lengths and precisions of a type as `information_schema` tells them, and the functions by
/// which PostgreSQL computes them from an oid and a modifier (`_pg_char_max_length` and its kin):
/// code generators call these themselves. What a type does not have is NULL.
public final class TypeMeasures {
  /// The octet length that PostgreSQL reports for text without a limit.
  private static final int UNLIMITED_OCTETS = 1 << 30;

  private static final int BYTES_PER_CHARACTER = 4;

  private TypeMeasures() {}

  private interface Measure {
    @Nullable Integer of(SqlType type);
  }

  public static void register(FunctionRegistry registry) {
    number(registry, "_pg_char_max_length", TypeMeasures::characterLength);
    number(registry, "_pg_char_octet_length", TypeMeasures::octetLength);
    number(registry, "_pg_numeric_precision", TypeMeasures::numericPrecision);
    number(registry, "_pg_numeric_precision_radix", TypeMeasures::numericRadix);
    number(registry, "_pg_numeric_scale", TypeMeasures::numericScale);
    number(registry, "_pg_datetime_precision", TypeMeasures::datetimePrecision);
    registry.strict(
        "_pg_interval_type(oid,int4) text",
        (a, _) -> {
          SqlType type = type(a);
          return type == null ? null : intervalFields(type);
        });
    belowDomain(registry, "_pg_truetypid(record,record) oid", "atttypid", "typbasetype");
    belowDomain(registry, "_pg_truetypmod(record,record) int4", "atttypmod", "typtypmod");
  }

  /// Registers a function over a `pg_attribute` row and a `pg_type` row. It reads the column's
  /// field, or the base type's if the type is a domain.
  private static void belowDomain(
      FunctionRegistry registry, String signature, String ofColumn, String ofDomain) {
    registry.strict(
        signature,
        (a, site) ->
            "d".equals(field(a, 1, "typtype", site))
                ? field(a, 1, ofDomain, site)
                : field(a, 0, ofColumn, site));
  }

  private static @Nullable Object field(
      @Nullable Object[] arguments, int index, String name, Function.CallSite site) {
    RowType row = site.arguments().get(index).row();
    List<RowType.Field> fields = row == null ? List.of() : row.fields();
    for (int i = 0; i < fields.size(); i++) {
      if (fields.get(i).name().equals(name)) {
        return ((RecordValue) Arguments.value(arguments, index)).values().get(i);
      }
    }
    throw new SqlException(
        SqlState.UNDEFINED_COLUMN, "column \"" + name + "\" not found in data type record");
  }

  private static void number(FunctionRegistry registry, String name, Measure measure) {
    registry.strict(
        name + "(oid,int4) int4",
        (a, _) -> {
          SqlType type = type(a);
          Integer found = type == null ? null : measure.of(type);
          return found == null ? null : (Object) (long) found;
        });
  }

  /// Null for types that users defined, which have none of the measures.
  private static @Nullable SqlType type(@Nullable Object[] arguments) {
    return SqlType.fromOid(Arguments.small(arguments, 0), Arguments.small(arguments, 1));
  }

  public static @Nullable Integer characterLength(SqlType type) {
    return (isCharacter(type) || type.kind().category() == 'V') && type.precision() >= 0
        ? type.precision()
        : null;
  }

  public static @Nullable Integer octetLength(SqlType type) {
    if (isCharacter(type) && type.precision() >= 0) {
      return type.precision() * BYTES_PER_CHARACTER;
    }
    return type.kind() == TypeKind.TEXT || isCharacter(type) ? UNLIMITED_OCTETS : null;
  }

  private static boolean isCharacter(SqlType type) {
    return type.kind() == TypeKind.VARCHAR || type.kind() == TypeKind.CHAR;
  }

  public static @Nullable Integer numericPrecision(SqlType type) {
    return switch (type.kind()) {
      case INT2 -> Short.SIZE;
      case INT4 -> Integer.SIZE;
      case INT8 -> Long.SIZE;
      case FLOAT4 -> 24;
      case FLOAT8 -> 53;
      case NUMERIC -> type.precision() < 0 ? null : (Integer) type.precision();
      default -> null;
    };
  }

  public static @Nullable Integer numericRadix(SqlType type) {
    return switch (type.kind()) {
      case INT2, INT4, INT8, FLOAT4, FLOAT8 -> 2;
      case NUMERIC -> 10;
      default -> null;
    };
  }

  public static @Nullable Integer numericScale(SqlType type) {
    return switch (type.kind()) {
      case INT2, INT4, INT8 -> 0;
      case NUMERIC -> type.precision() < 0 ? null : (Integer) type.scale();
      default -> null;
    };
  }

  public static @Nullable Integer datetimePrecision(SqlType type) {
    return switch (type.kind()) {
      case DATE -> 0;
      case TIME, TIMETZ, TIMESTAMP, TIMESTAMPTZ, INTERVAL ->
          type.precision() < 0 ? 6 : (Integer) type.precision();
      default -> null;
    };
  }

  /// `DAY TO SECOND(3)` of an interval that is cut to these fields.
  public static @Nullable String intervalFields(SqlType type) {
    if (type.kind() != TypeKind.INTERVAL || type.scale() == IntervalFields.ALL) {
      return null;
    }
    return type.sqlName().substring("interval ".length()).toUpperCase(Locale.ROOT);
  }
}
