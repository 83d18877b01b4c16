package io.massifdb.expression.function.crypto;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// `uuidv7`, and the functions that read the version and the time of a UUID (RFC 9562).
public final class UuidVersions {
  private static final int RFC_VARIANT = 2;
  private static final long NANOS_PER_MILLI = 1_000_000;

  /// Version 7 has 48 bits for milliseconds. The 12 bits behind the version divide a millisecond.
  private static final int MILLIS_BITS = 48;

  private static final int FRACTION_BITS = 12;

  /// Two times that are this far apart differ in their fractions.
  private static final long STEP_NANOS = (NANOS_PER_MILLI >> FRACTION_BITS) + 1;

  private UuidVersions() {}

  public static void register(FunctionRegistry registry) {
    generator(registry, "uuidv7() uuid", (_, site) -> ordered(Interval.ZERO, site.context()));
    generator(
        registry,
        "uuidv7(interval) uuid",
        (a, site) -> ordered(Arguments.interval(a, 0), site.context()));
    registry
        .strict("uuid_extract_version(uuid) int2", (a, _) -> version((UUID) Arguments.value(a, 0)))
        .newerThan15();
    registry
        .strict(
            "uuid_extract_timestamp(uuid) timestamptz",
            (a, _) -> micros((UUID) Arguments.value(a, 0)))
        .newerThan15();
  }

  private static void generator(FunctionRegistry registry, String signature, Function.Scalar code) {
    registry
        .strict(signature, code)
        .with(Flag.VOLATILE, Flag.NO_EFFECT, Flag.GATEWAY_ONLY)
        .newerThan15();
  }

  private static UUID ordered(Interval shift, EvaluationContext context) {
    if (shift.infinite()) {
      throw new SqlException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "interval out of range for UUID version 7",
          "UUID version 7 does not support infinite intervals.",
          null);
    }
    long nanos = context.ascendingNanos(STEP_NANOS);
    long micros =
        shift.equals(Interval.ZERO)
            ? nanos / 1000
            : DateTimes.addZoned(nanos / 1000, shift, context.timeZone());
    if (micros < 0 || micros / 1000 >= 1L << MILLIS_BITS) {
      throw new SqlException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "timestamp out of range for UUID version 7",
          "UUID version 7 supports timestamps from 1970-01-01 to approximately year 10889.",
          null);
    }
    long fraction = ((micros % 1000 * 1000 + nanos % 1000) << FRACTION_BITS) / NANOS_PER_MILLI;
    return UuidFunctions.versioned(
        7, ((micros / 1000) << (Long.SIZE - MILLIS_BITS)) | fraction, context.randomLong());
  }

  private static @Nullable Long version(UUID id) {
    return id.variant() == RFC_VARIANT ? (Long) (long) id.version() : null;
  }

  private static @Nullable Long micros(UUID id) {
    return switch (id.variant() == RFC_VARIANT ? id.version() : 0) {
      case 1 -> id.timestamp() / 10 - UuidFunctions.EPOCH_TICKS / 10;
      case 7 -> (id.getMostSignificantBits() >>> (Long.SIZE - MILLIS_BITS)) * 1000;
      default -> null;
    };
  }
}
