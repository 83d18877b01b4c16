package io.massifdb.expression.function.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Tids;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Computes `ctid` from a row's storage key and stamp, and the key from a `ctid` (ADR 0158).
///
/// A key of one integer is that number without its sign. Of any other key, each value's text
/// follows a separator, and the bytes of it all are the number. The stamp follows in the lowest 32
/// bits, so `ctid` changes when the row does.
///
/// @param types those of the key's columns
public record RowAddress(List<SqlType> types) implements Function.Scalar {
  public static final SqlType TYPE = SqlType.of(TypeKind.TID);

  /// No text contains a zero byte, and a number cannot begin with one.
  private static final String SEPARATOR = "\1\0";

  private static final int BYTES_MAX = 8_000;

  /// Keeps small keys from fitting into the binary form, which would fail only when a table grows.
  private static final BigInteger FIRST = BigInteger.ONE.shiftLeft(Tids.OFFSET_BITS);

  public RowAddress {
    types = List.copyOf(types);
  }

  /// Takes the key's columns and then `xmin`, and returns `ctid`.
  public Function function() {
    List<SqlType> arguments = new ArrayList<>(types);
    arguments.add(SqlType.XID);
    return function("ctid", arguments, TYPE, this);
  }

  /// Takes a `tid` and returns one column of the key, or NULL if no key has that `ctid`.
  public Function part(int place) {
    return function(
        "ctid_key_" + (place + 1), List.of(TYPE), types.get(place), new Part(this, place));
  }

  /// As [#part], for each element of an array.
  public Function parts(int place) {
    Part part = new Part(this, place);
    return function(
        "ctid_keys_" + (place + 1),
        List.of(SqlType.array(TYPE)),
        SqlType.array(types.get(place)),
        new Parts(part));
  }

  private static Function function(
      String name, List<SqlType> arguments, SqlType result, Function.Scalar implementation) {
    return new Function(
        name,
        arguments,
        0,
        result,
        Function.Kind.SCALAR,
        false,
        Set.of(Function.Flag.STRICT, Function.Flag.GATEWAY_ONLY),
        implementation);
  }

  private boolean isInteger() {
    return types.size() == 1 && types.getFirst().kind().isInteger();
  }

  @Override
  public Object call(@Nullable Object[] row, Function.CallSite site) {
    BigInteger stamp = BigInteger.valueOf((Long) requireNonNull(row[types.size()]));
    return Tids.datum(number(row).add(FIRST).shiftLeft(Integer.SIZE).or(stamp));
  }

  private BigInteger number(@Nullable Object[] key) {
    if (isInteger()) {
      return new BigInteger(Long.toUnsignedString((Long) requireNonNull(key[0])));
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < types.size(); i++) {
      text.append(SEPARATOR)
          .append(TextFormat.format(requireNonNull(key[i]), types.get(i), EvaluationContext.NONE));
    }
    byte[] bytes = text.toString().getBytes(UTF_8);
    if (bytes.length > BYTES_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a row whose key has more than " + BYTES_MAX + " bytes has no ctid");
    }
    return new BigInteger(1, bytes);
  }

  /// Returns null if the number is the address of no possible row.
  private @Nullable Object @Nullable [] key(BigInteger number) {
    List<String> texts =
        isInteger()
            ? List.of("", Long.toString(number.longValue()))
            : Arrays.asList(new String(number.toByteArray(), UTF_8).split(SEPARATOR, -1));
    if (texts.size() != types.size() + 1) {
      return null;
    }
    @Nullable Object[] key = new @Nullable Object[types.size()];
    try {
      for (int i = 0; i < key.length; i++) {
        key[i] = TextParser.parse(texts.get(i + 1), types.get(i), EvaluationContext.NONE);
      }
    } catch (SqlException e) {
      if (e.state().code().startsWith("57")) {
        throw e; // The statement was cancelled, which says nothing of the number.
      }
      return null;
    }
    return number(key).equals(number) ? key : null;
  }

  private record Part(RowAddress address, int place) implements Function.Scalar {
    @Override
    public @Nullable Object call(@Nullable Object[] arguments, Function.CallSite site) {
      return of(arguments[0]);
    }

    @Nullable Object of(@Nullable Object tid) {
      if (tid == null) {
        return null;
      }
      @Nullable Object[] key =
          address.key(Tids.number((byte[]) tid).shiftRight(Integer.SIZE).subtract(FIRST));
      return key == null ? null : key[place];
    }
  }

  private record Parts(Part part) implements Function.Scalar {
    @Override
    public Object call(@Nullable Object[] arguments, Function.CallSite site) {
      List<@Nullable Object> values = new ArrayList<>();
      ((ArrayValue) requireNonNull(arguments[0])).values().forEach(it -> values.add(part.of(it)));
      return ArrayValue.of(site.result().elementType(), values);
    }
  }
}
