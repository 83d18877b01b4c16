package io.massifdb.expression.datatype.pairs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.value.ArrayValue;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Keys with values that may be NULL. The datum is PostgreSQL's binary form in UTF-8.
public final class Hstore {
  /// PostgreSQL's order: short keys first.
  private static final Comparator<String> ORDER =
      Comparator.comparing(
          it -> it.getBytes(UTF_8),
          Comparator.<byte[]>comparingInt(it -> it.length).thenComparing(Arrays::compareUnsigned));

  private Hstore() {}

  public static Map<String, @Nullable String> of(byte[] datum) {
    return read(new ByteReader(datum), TextEncoding.UTF8);
  }

  /// The pair of one key, if there is any; the others are not decoded.
  public static Map<String, @Nullable String> partOf(byte[] datum, String key) {
    byte[] wanted = key.getBytes(UTF_8);
    ByteBuffer in = ByteBuffer.wrap(datum);
    for (int count = in.getInt(); count > 0; count--) {
      int keyEnd = in.getInt() + in.position();
      boolean found = Arrays.equals(datum, in.position(), keyEnd, wanted, 0, wanted.length);
      int length = in.position(keyEnd).getInt();
      if (found) {
        return Collections.singletonMap(
            key, length < 0 ? null : new String(datum, in.position(), length, UTF_8));
      }
      in.position(in.position() + Math.max(0, length));
    }
    return Map.of();
  }

  public static byte[] datum(Map<String, @Nullable String> pairs) {
    ByteWriter out = new ByteWriter(64);
    write(out, pairs, TextEncoding.UTF8);
    return out.toBytes();
  }

  /// PostgreSQL's order: by the bytes of all keys and values in a row, then by the number of pairs,
  /// then by where each key and value ends. A NULL comes after an empty value.
  public static int compare(byte[] left, byte[] right) {
    int order = Arrays.compareUnsigned(strings(left), strings(right));
    return order != 0 ? order : Arrays.compare(shape(left), shape(right));
  }

  private static byte[] strings(byte[] datum) {
    ByteWriter out = new ByteWriter(datum.length);
    ByteReader in = new ByteReader(datum);
    for (int count = 2 * in.readInt(); count > 0; count--) {
      out.writeBytes(in.readBytes(Math.max(0, in.readInt())));
    }
    return out.toBytes();
  }

  /// The number of pairs, and a rank for the length of each key and value.
  private static long[] shape(byte[] datum) {
    ByteBuffer in = ByteBuffer.wrap(datum);
    long[] shape = new long[1 + 2 * in.getInt()];
    shape[0] = shape.length / 2;
    for (int i = 1; i < shape.length; i++) {
      int length = in.getInt();
      shape[i] = length < 0 ? 1 : 2L * length;
      in.position(in.position() + Math.max(0, length));
    }
    return shape;
  }

  /// Adds a pair; the first value of a repeated key wins.
  public static void add(
      Map<String, @Nullable String> pairs, @Nullable Object key, @Nullable Object value) {
    if (!(key instanceof String name)) {
      throw new SqlException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "null value not allowed for hstore key");
    }
    Headroom.requireNext(pairs.size());
    if (!pairs.containsKey(name)) {
      pairs.put(name, (String) value);
    }
  }

  public static Map<String, @Nullable String> read(ByteReader in, TextEncoding encoding) {
    Map<String, @Nullable String> pairs = new LinkedHashMap<>();
    for (int count = in.readInt(); count > 0; count--) {
      LongLoop.turn(count);
      add(pairs, readText(in, encoding), readText(in, encoding));
    }
    return pairs;
  }

  private static @Nullable String readText(ByteReader in, TextEncoding encoding) {
    int length = in.readInt();
    return length < 0 ? null : encoding.decode(in.readBytes(length));
  }

  public static void write(
      ByteWriter out, Map<String, @Nullable String> pairs, TextEncoding encoding) {
    out.writeInt(pairs.size());
    LongLoop loop = new LongLoop();
    for (String key : pairs.keySet().stream().sorted(LongLoop.comparing(ORDER)).toList()) {
      loop.turn();
      writeText(out, key, encoding);
      writeText(out, pairs.get(key), encoding);
    }
  }

  private static void writeText(ByteWriter out, @Nullable String text, TextEncoding encoding) {
    byte[] bytes = text == null ? new byte[0] : encoding.encode(text);
    out.writeInt(text == null ? -1 : bytes.length);
    out.writeBytes(bytes);
  }

  /// @param loose whether what looks like a number or a truth value becomes one
  public static String json(byte[] datum, boolean loose) {
    StringBuilder out = new StringBuilder("{");
    LongLoop loop = new LongLoop();
    of(datum)
        .forEach((key, value) -> {
          loop.turn();
          JsonText.quote(out.append(out.length() > 1 ? ", " : ""), key);
          out.append(": ");
          if (value == null
              || (loose && value.matches("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?"))) {
            out.append(value);
          } else if (loose && (value.equals("t") || value.equals("f"))) {
            out.append(value.equals("t"));
          } else {
            JsonText.quote(out, value);
          }
        });
    return out.append('}').toString();
  }

  /// Builds an hstore from alternating keys and values, or from a two-column array.
  public static byte[] ofArray(ArrayValue array) {
    int dimensions = array.dimensions().size();
    if (dimensions > 2
        || (dimensions == 2 ? array.dimensions().get(1) != 2 : array.size() % 2 != 0)) {
      throw new SqlException(
          SqlState.ARRAY_SUBSCRIPT_ERROR,
          dimensions > 2
              ? "wrong number of array subscripts"
              : dimensions == 2
                  ? "array must have two columns"
                  : "array must have even number of elements");
    }
    Map<String, @Nullable String> pairs = new HashMap<>();
    for (int i = 0; i < array.size(); i += 2) {
      add(pairs, array.values().get(i), array.values().get(i + 1));
    }
    return datum(pairs);
  }
}
