package io.massifdb.expression.datatype.bit;

import static io.massifdb.expression.datatype.bit.BitType.datum;
import static io.massifdb.expression.function.Arguments.bytes;
import static io.massifdb.expression.function.Arguments.small;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.aggregate.AggregateFunctions;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.text.LongTexts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.CheckedArithmetic;
import java.util.List;
import java.util.Locale;
import java.util.function.BinaryOperator;
import java.util.function.IntBinaryOperator;
import org.jspecify.annotations.Nullable;

/// The operators, functions and aggregates of bit strings.
public final class BitFunctions {
  private BitFunctions() {}

  public static void register(FunctionRegistry registry) {
    bitwise(registry, "&", "AND", (a, b) -> a & b);
    bitwise(registry, "|", "OR", (a, b) -> a | b);
    bitwise(registry, "#", "XOR", (a, b) -> a ^ b);
    registry.strict(
        "~(bit) bit",
        (a, _) -> datum(digits(a, 0).replace('0', '2').replace('1', '0').replace('2', '1')));
    registry.strict("<<(bit,int4) bit", (a, _) -> shifted(digits(a, 0), small(a, 1)));
    registry.strict(">>(bit,int4) bit", (a, _) -> shifted(digits(a, 0), -(long) small(a, 1)));
    registry.strict("||(varbit,varbit) varbit", (a, _) -> datum(digits(a, 0) + digits(a, 1)));
    for (String name : List.of("length", "bit_length")) {
      registry.strict(name + "(bit) int4", (a, _) -> (long) BitType.length(bytes(a, 0)));
    }
    registry.strict("octet_length(bit) int4", (a, _) -> bytes(a, 0).length - 1L);
    registry.strict(
        "bit_count(bit) int8", (a, _) -> digits(a, 0).chars().filter(c -> c == '1').count());
    registry.strict(
        "position(bit,bit) int4",
        (a, _) ->
            digits(a, 0).isEmpty() ? 0 : LongTexts.indexOf(digits(a, 0), digits(a, 1), 0) + 1L);
    registry.strict("substring(bit,int4,int4=) bit", (a, _) -> substring(a));
    registry.strict("overlay(bit,bit,int4,int4=) bit", (a, _) -> overlay(a));
    registry.strict(
        "get_bit(bit,int4) int4", (a, _) -> (long) (digits(a, 0).charAt(index(a)) - '0'));
    registry.strict("set_bit(bit,int4,int4) bit", (a, _) -> withBit(a));
  }

  private static String digits(@Nullable Object[] a, int index) {
    return BitType.digits(bytes(a, index));
  }

  private static void bitwise(
      FunctionRegistry registry, String symbol, String word, IntBinaryOperator step) {
    BinaryOperator<Object> combine =
        (left, right) -> {
          if (BitType.length(left) != BitType.length(right)) {
            throw new SqlException(
                SqlState.STRING_DATA_LENGTH_MISMATCH,
                "cannot " + word + " bit strings of different sizes");
          }
          byte[] result = ((byte[]) left).clone();
          for (int i = 0; i < result.length - 1; i++) {
            result[i] = (byte) step.applyAsInt(result[i], ((byte[]) right)[i]);
          }
          return result;
        };
    registry.strict(symbol + "(bit,bit) bit", (a, _) -> combine.apply(bytes(a, 0), bytes(a, 1)));
    registry.mergeable(
        "bit_" + word.toLowerCase(Locale.ROOT) + "(bit) bit",
        (_, result) -> AggregateFunctions.fold(result, combine));
  }

  private static byte[] shifted(String digits, long left) {
    int by = (int) Math.min(Math.abs(left), digits.length());
    String zeros = "0".repeat(by);
    return datum(
        left > 0
            ? digits.substring(by) + zeros
            : zeros + digits.substring(0, digits.length() - by));
  }

  private static byte[] substring(@Nullable Object[] a) {
    long start = small(a, 1);
    if (a.length > 2 && small(a, 2) < 0) {
      throw negativeLength();
    }
    return datum(part(digits(a, 0), start, a.length > 2 ? start + small(a, 2) : Long.MAX_VALUE));
  }

  private static byte[] overlay(@Nullable Object[] a) {
    String digits = digits(a, 0);
    String placed = digits(a, 1);
    long start = small(a, 2);
    if (start <= 0) {
      throw negativeLength();
    }
    long end =
        CheckedArithmetic.checkedInteger(
            start + (a.length > 3 ? small(a, 3) : placed.length()), SqlType.INT4);
    return datum(part(digits, 1, start) + placed + part(digits, end, Long.MAX_VALUE));
  }

  /// Positions count from 1, and `end` is exclusive.
  private static String part(String digits, long start, long end) {
    int from = Math.clamp(start - 1, 0, digits.length());
    return digits.substring(from, Math.clamp(end - 1, from, digits.length()));
  }

  private static SqlException negativeLength() {
    return new SqlException(SqlState.SUBSTRING_ERROR, "negative substring length not allowed");
  }

  private static int index(@Nullable Object[] a) {
    int length = BitType.length(bytes(a, 0));
    int index = small(a, 1);
    if (index < 0 || index >= length) {
      throw new SqlException(
          SqlState.ARRAY_SUBSCRIPT_ERROR,
          "bit index " + index + " out of valid range (0.." + (length - 1) + ")");
    }
    return index;
  }

  private static byte[] withBit(@Nullable Object[] a) {
    int index = index(a);
    int bit = small(a, 2);
    if (bit != 0 && bit != 1) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "new bit must be 0 or 1");
    }
    StringBuilder digits = new StringBuilder(digits(a, 0));
    digits.setCharAt(index, (char) ('0' + bit));
    return datum(digits);
  }
}
