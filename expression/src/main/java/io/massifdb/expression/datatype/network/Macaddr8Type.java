package io.massifdb.expression.datatype.network;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntBinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `macaddr8`: eight bytes. An address of six gets `ff:fe` in its middle.
public final class Macaddr8Type extends MacaddrType {
  /// Pairs of digits with one kind of separator, which may be left out.
  private static final List<Pattern> FORMS =
      Stream.of(":", "-", "\\.")
          .map(it -> Pattern.compile("(?:\\p{XDigit}{2}" + it + "?){6,8}"))
          .toList();

  /// With the bitwise operators of `macaddr`.
  public static void register(FunctionRegistry registry) {
    registry.strict(
        "trunc(macaddr8) macaddr8",
        (a, _) -> Arrays.copyOf(Arrays.copyOf(Arguments.bytes(a, 0), 3), 8));
    registry.strict(
        "macaddr8_set7bit(macaddr8) macaddr8",
        (a, _) -> {
          byte[] address = Arguments.bytes(a, 0).clone();
          address[0] |= 2;
          return address;
        });
    for (String type : List.of("macaddr", "macaddr8")) {
      String pair = "(" + type + "," + type + ") " + type;
      registry.strict("~(" + type + ") " + type, (a, _) -> combined(a, 0, (x, _) -> ~x));
      registry.strict("&" + pair, (a, _) -> combined(a, 1, (x, y) -> x & y));
      registry.strict("|" + pair, (a, _) -> combined(a, 1, (x, y) -> x | y));
    }
  }

  private static byte[] combined(@Nullable Object[] a, int other, IntBinaryOperator operator) {
    byte[] result = Arguments.bytes(a, 0).clone();
    for (int i = 0; i < result.length; i++) {
      result[i] = (byte) operator.applyAsInt(result[i], Arguments.bytes(a, other)[i]);
    }
    return result;
  }

  private static byte[] widened(byte[] a) {
    return a.length == 8
        ? a
        : new byte[] {a[0], a[1], a[2], (byte) 0xff, (byte) 0xfe, a[3], a[4], a[5]};
  }

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    String trimmed = text.trim();
    String digits = trimmed.replaceAll("[.:-]", "");
    if (digits.length() == 14 || !Each.any(FORMS, form -> form.matcher(trimmed).matches())) {
      throw type.invalidInput(text);
    }
    return widened(HexFormat.of().parseHex(digits));
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return widened(in.readBytes(in.remaining() == 6 ? 6 : 8));
  }

  @Override
  public String casts(Casts.Context context) {
    return context == Casts.Context.IMPLICIT ? "macaddr>macaddr8 macaddr8>macaddr" : "";
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    byte[] a = (byte[]) value;
    if (to.kind() == TypeKind.MACADDR8) {
      return widened(a);
    }
    if (a[3] != (byte) 0xff || a[4] != (byte) 0xfe) {
      throw new SqlException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "macaddr8 data out of range to convert to macaddr",
          null,
          "Only an address with ff:fe as its fourth and fifth byte has a form of six bytes.");
    }
    return new byte[] {a[0], a[1], a[2], a[5], a[6], a[7]};
  }
}
