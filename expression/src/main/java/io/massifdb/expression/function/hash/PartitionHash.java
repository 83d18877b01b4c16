package io.massifdb.expression.function.hash;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Numeric;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The hash by which rows are divided among hash partitions. It is PostgreSQL's, because a dump
/// loads rows straight into the partitions that they were in.
public final class PartitionHash {
  private static final long SEED = 0x7A5B22367996DCFDL;
  private static final long COMBINER = 0x49a0f4dd15e5a8e3L;

  private PartitionHash() {}

  public static void register(FunctionRegistry registry) {
    registry.lax(
        "satisfies_hash_partition(oid,int4,int4,variadic any) bool",
        (arguments, site) -> {
          if (arguments[0] == null || arguments[1] == null || arguments[2] == null) {
            return false;
          }
          long modulus = Arguments.integer(arguments, 1);
          long remainder = Arguments.integer(arguments, 2);
          if (remainder < 0 || remainder >= modulus) {
            throw new SqlException(
                SqlState.INVALID_PARAMETER_VALUE,
                "remainder for hash partition must be less than modulus");
          }
          long hash =
              of(
                  Arrays.copyOfRange(arguments, 3, arguments.length),
                  site.arguments().subList(3, arguments.length));
          return Long.remainderUnsigned(hash, modulus) == remainder;
        });
  }

  /// The hash functions of the types that can be partitioned, other than those of `text`.
  public static void registerHashes(FunctionRegistry registry) {
    for (String call :
        Texts.words(
            """
            hashint2(int2 hashint4(int4 hashint8(int8 hashoid(oid hashfloat4(float4
            hashfloat8(float8 hashbpchar(bpchar hashname(name hash_numeric(numeric time_hash(time
            timestamp_hash(timestamp uuid_hash(uuid
            """)) {
      registerHash(registry, call, Function.Flag.ADDED);
    }
    for (String call :
        Texts.words(
            "hashbool(bool hashbytea(bytea hashdate(date hashxid(xid"
                + " timestamptz_hash(timestamptz")) {
      registerHash(registry, call, Function.Flag.ADDED, Function.Flag.NEWER_THAN_15);
    }
  }

  /// @param call the name and the type, as in `hashint2(int2`
  private static void registerHash(FunctionRegistry registry, String call, Function.Flag... flags) {
    registry
        .strict(
            call + ") int4",
            (a, site) ->
                (long) (int) of(Arguments.value(a, 0), site.arguments().getFirst().kind(), 0))
        .with(flags);
    registry
        .strict(
            call.replace("(", call.contains("_") ? "_extended(" : "extended(") + ",int8) int8",
            (a, site) ->
                of(
                    Arguments.value(a, 0),
                    site.arguments().getFirst().kind(),
                    Arguments.integer(a, 1)))
        .with(flags);
  }

  public static boolean accepts(SqlType type) {
    return switch (type.kind()) {
      case BOOLEAN, INT2, INT4, INT8, OID, NUMERIC, FLOAT4, FLOAT8 -> true;
      case TEXT, VARCHAR, CHAR, NAME ->
          type.collation() == null || type.collation().deterministic();
      case BYTEA, UUID -> true;
      case DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> true;
      default -> type.kind().isRegistered();
    };
  }

  /// Returns the hash, to be read as unsigned. NULLs do not affect it.
  public static long of(@Nullable Object[] key, List<SqlType> types) {
    long hash = 0;
    for (int i = 0; i < key.length; i++) {
      Object value = key[i];
      if (value != null) {
        hash ^= of(value, types.get(i).kind(), SEED) + COMBINER + (hash << 54) + (hash >>> 7);
      }
    }
    return hash;
  }

  private static long of(Object value, TypeKind kind, long seed) {
    return switch (value) {
      case Boolean truth -> ofInteger(truth ? 1 : 0, seed);
      case Long days when kind == TypeKind.DATE ->
          ofInteger(DateTimes.isInfiniteDate(days) ? days : days - DateTimes.DAYS_2000, seed);
      case Long micros when kind == TypeKind.TIMESTAMP || kind == TypeKind.TIMESTAMPTZ ->
          ofInteger(DateTimes.isInfinite(micros) ? micros : micros - DateTimes.MICROS_2000, seed);
      case Long number -> ofInteger(number, seed);
      case Double number ->
          number == 0
              ? seed
              : PostgresHash.extended(
                  buffer(8).putLong(Double.doubleToLongBits(number)).array(), seed);
      case Numeric number -> number.isFinite() ? ofDecimal(number.value().abs(), seed) : seed;
      case String text ->
          PostgresHash.extended(
              (kind == TypeKind.CHAR ? Texts.stripBlanks(text) : text).getBytes(UTF_8), seed);
      case byte[] bytes -> PostgresHash.extended(bytes, seed);
      case UUID uuid ->
          PostgresHash.extended(
              ByteBuffer.allocate(16)
                  .putLong(uuid.getMostSignificantBits())
                  .putLong(uuid.getLeastSignificantBits())
                  .array(),
              seed);
      default ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "hash partitioning does not support values of this type");
    };
  }

  /// Equal integers of different widths have the same hash.
  private static long ofInteger(long number, long seed) {
    int high = (int) (number >> 32);
    return PostgresHash.extended(
        buffer(4).putInt((int) number ^ (number >= 0 ? high : ~high)).array(), seed);
  }

  /// Hashes the base-10,000 digits and the weight of the first digit.
  private static long ofDecimal(BigDecimal number, long seed) {
    if (number.signum() == 0) {
      return seed - 1;
    }
    BigDecimal bare = number.stripTrailingZeros();
    int fractionDigits = Math.ceilDiv(bare.scale(), 4);
    String decimals = bare.scaleByPowerOfTen(4 * fractionDigits).toBigIntegerExact().toString();
    int count = Math.ceilDiv(decimals.length(), 4);
    ByteBuffer digits = ByteBuffer.allocate(2 * count).order(ByteOrder.LITTLE_ENDIAN);
    for (int end = decimals.length() - 4 * (count - 1); end <= decimals.length(); end += 4) {
      digits.putShort(Short.parseShort(decimals.substring(Math.max(0, end - 4), end)));
    }
    return PostgresHash.extended(digits.array(), seed) ^ (count - fractionDigits - 1);
  }

  private static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
