package io.massifdb.expression.function.string;

import static io.massifdb.expression.function.Arguments.bytes;
import static io.massifdb.expression.function.Arguments.value;

import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.CheckedArithmetic;
import java.util.List;

/// The casts between integers and `bytea`: two's complement, the most significant byte first.
public final class IntegerBytes {
  private IntegerBytes() {}

  public static void register(FunctionRegistry registry) {
    for (SqlType type : List.of(SqlType.INT2, SqlType.INT4, SqlType.INT8)) {
      registry
          .cast(type, SqlType.BYTEA, (a, _) -> BinaryFormat.encode(value(a, 0), type))
          .newerThan15();
      registry.cast(SqlType.BYTEA, type, (a, _) -> integer(bytes(a, 0), type)).newerThan15();
    }
  }

  /// Zeros stand for the leading bytes that are missing, so only a full value can be negative.
  private static long integer(byte[] bytes, SqlType type) {
    if (bytes.length > type.kind().length()) {
      throw CheckedArithmetic.integerOutOfRange(type);
    }
    long bits = 0;
    for (byte next : bytes) {
      bits = (bits << Byte.SIZE) | (next & 0xff);
    }
    int unused = Long.SIZE - Byte.SIZE * type.kind().length();
    return (bits << unused) >> unused;
  }
}
