package io.massifdb.expression.function.string;

import static io.massifdb.expression.function.Arguments.bytes;
import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.scalar.ByteaType;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.LongTexts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.CheckedArithmetic;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Functions on bytea, digests, encodings, and the making of UUIDs.
public final class BinaryFunctions {
  private BinaryFunctions() {}

  public static void register(FunctionRegistry registry) {
    registerDigests(registry);
    registerParts(registry);
    registry.strict("encode(bytea,text) text", (a, _) -> encode(bytes(a, 0), text(a, 1)));
    registry.strict("decode(text,text) bytea", (a, _) -> decode(text(a, 0), text(a, 1)));
    Encodings.register(registry);
    registerRandomUuid(registry, "gen_random_uuid");
    registerRandomUuid(registry, "uuidv4").newerThan15();
    registry.extension(Extension.UUID_OSSP, it -> registerRandomUuid(it, "uuid_generate_v4"));
  }

  private static FunctionRegistry.Entry registerRandomUuid(FunctionRegistry registry, String name) {
    return registry
        .strict(name + "() uuid", (_, site) -> randomUuid(site.context()))
        .with(Function.Flag.VOLATILE, Function.Flag.NO_EFFECT, Function.Flag.GATEWAY_ONLY);
  }

  private static UUID randomUuid(EvaluationContext context) {
    long high = (context.randomLong() & ~0xf000L) | 0x4000L;
    long low = (context.randomLong() & 0x3fff_ffff_ffff_ffffL) | 0x8000_0000_0000_0000L;
    return new UUID(high, low);
  }

  private static byte[] digest(String algorithm, byte[] bytes) {
    try {
      return MessageDigest.getInstance(algorithm).digest(bytes);
    } catch (NoSuchAlgorithmException exception) {
      throw new AssertionError(exception);
    }
  }

  /// Registers the digest functions of `pgcrypto`.
  private static void registerNamedDigests(FunctionRegistry registry) {
    registry.strict(
        "digest(bytea,text) bytea", (a, _) -> digest(algorithm(text(a, 1)), bytes(a, 0)));
    registry.strict(
        "digest(text,text) bytea",
        (a, _) -> digest(algorithm(text(a, 1)), text(a, 0).getBytes(StandardCharsets.UTF_8)));
    registry.strict(
        "hmac(bytea,bytea,text) bytea", (a, _) -> hmac(bytes(a, 0), bytes(a, 1), text(a, 2)));
    registry.strict(
        "hmac(text,text,text) bytea",
        (a, _) ->
            hmac(
                text(a, 0).getBytes(StandardCharsets.UTF_8),
                text(a, 1).getBytes(StandardCharsets.UTF_8),
                text(a, 2)));
  }

  private static String algorithm(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "md5" -> "MD5";
      case "sha1" -> "SHA-1";
      case "sha224" -> "SHA-224";
      case "sha256" -> "SHA-256";
      case "sha384" -> "SHA-384";
      case "sha512" -> "SHA-512";
      default ->
          throw new SqlException(
              SqlState.INVALID_PARAMETER_VALUE,
              "Cannot use \"" + name + "\": No such hash algorithm");
    };
  }

  private static byte[] hmac(byte[] data, byte[] key, String name) {
    String algorithm = "Hmac" + algorithm(name).replace("-", "");
    try {
      Mac mac = Mac.getInstance(algorithm);
      // Keys are filled up with zeros, and Java takes no empty one.
      mac.init(new SecretKeySpec(key.length == 0 ? new byte[1] : key, algorithm));
      return mac.doFinal(data);
    } catch (GeneralSecurityException exception) {
      throw new AssertionError(exception);
    }
  }

  private static void registerDigests(FunctionRegistry registry) {
    registry.extension(Extension.PGCRYPTO, BinaryFunctions::registerNamedDigests);
    registry.strict(
        "md5(text) text",
        (a, _) ->
            HexFormat.of().formatHex(digest("MD5", text(a, 0).getBytes(StandardCharsets.UTF_8))));
    registry.strict(
        "md5(bytea) text", (a, _) -> HexFormat.of().formatHex(digest("MD5", bytes(a, 0))));
    Map.of("sha224", "SHA-224", "sha256", "SHA-256", "sha384", "SHA-384", "sha512", "SHA-512")
        .entrySet()
        .stream()
        .sorted(Map.Entry.comparingByKey())
        .forEach(entry ->
            registry.strict(
                entry.getKey() + "(bytea) bytea", (a, _) -> digest(entry.getValue(), bytes(a, 0))));
    registry.strict("crc32(bytea) int8", (a, _) -> checksum(new CRC32(), bytes(a, 0)));
    registry
        .strict("crc32c(bytea) int8", (a, _) -> checksum(new CRC32C(), bytes(a, 0)))
        .newerThan15();
  }

  private static long checksum(Checksum sum, byte[] bytes) {
    sum.update(bytes);
    return sum.getValue();
  }

  private static void registerParts(FunctionRegistry registry) {
    registry.strict("length(bytea) int4", (a, _) -> (long) bytes(a, 0).length);
    registry.strict(
        "||(bytea,bytea) bytea",
        (a, _) ->
            ByteBuffer.allocate(bytes(a, 0).length + bytes(a, 1).length)
                .put(bytes(a, 0))
                .put(bytes(a, 1))
                .array());
    for (String name : List.of("substr", "substring")) {
      registry.strict(
          name + "(bytea,int4) bytea",
          (a, _) -> part(bytes(a, 0), Math.max(1, small(a, 1)), Integer.MAX_VALUE));
      registry.strict(
          name + "(bytea,int4,int4) bytea",
          (a, _) -> {
            if (small(a, 2) < 0) {
              throw new SqlException(
                  SqlState.SUBSTRING_ERROR, "negative substring length not allowed");
            }
            return part(bytes(a, 0), small(a, 1), small(a, 2));
          });
    }
    for (String name : List.of("position", "strpos")) {
      registry.strict(
          name + "(bytea,bytea) int4", (a, _) -> (long) indexOf(bytes(a, 0), bytes(a, 1)) + 1);
    }
    registry.strict(
        "get_byte(bytea,int4) int4",
        (a, _) -> (long) (bytes(a, 0)[index(small(a, 1), bytes(a, 0).length)] & 0xff));
    registry.strict(
        "set_byte(bytea,int4,int4) bytea",
        (a, _) -> {
          byte[] copy = bytes(a, 0).clone();
          copy[index(small(a, 1), copy.length)] = (byte) small(a, 2);
          return copy;
        });
    registry.strict(
        "set_bit(bytea,int8,int4) bytea",
        (a, _) -> {
          byte[] copy = bytes(a, 0).clone();
          int bit = index(integer(a, 1), copy.length * 8L);
          if (small(a, 2) != 0 && small(a, 2) != 1) {
            throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "new bit must be 0 or 1");
          }
          int mask = 1 << (bit % 8);
          copy[bit / 8] = (byte) (small(a, 2) == 1 ? copy[bit / 8] | mask : copy[bit / 8] & ~mask);
          return copy;
        });
    registerTrims(registry);
    registry.strict(
        "overlay(bytea,bytea,int4,int4=) bytea",
        (a, _) ->
            overlay(
                bytes(a, 0),
                bytes(a, 1),
                small(a, 2),
                a.length > 3 ? small(a, 3) : bytes(a, 1).length));
    registry.strict(
        "get_bit(bytea,int8) int4",
        (a, _) -> {
          byte[] data = bytes(a, 0);
          int bit = index(integer(a, 1), data.length * 8L);
          return (long) ((data[bit / 8] >> (bit % 8)) & 1);
        });
    registry.strict(
        "reverse(bytea) bytea",
        (a, _) -> {
          byte[] data = bytes(a, 0);
          byte[] copy = new byte[data.length];
          for (int i = 0; i < data.length; i++) {
            copy[i] = data[data.length - 1 - i];
          }
          return copy;
        });
  }

  private static void registerTrims(FunctionRegistry registry) {
    registry.strict(
        "btrim(bytea,bytea) bytea", (a, _) -> trim(bytes(a, 0), bytes(a, 1), true, true));
    registry.strict(
        "ltrim(bytea,bytea) bytea", (a, _) -> trim(bytes(a, 0), bytes(a, 1), true, false));
    registry.strict(
        "rtrim(bytea,bytea) bytea", (a, _) -> trim(bytes(a, 0), bytes(a, 1), false, true));
  }

  private static byte[] trim(byte[] data, byte[] set, boolean left, boolean right) {
    int from = 0;
    int to = data.length;
    boolean[] trimmed = new boolean[256];
    for (byte member : set) {
      trimmed[member & 0xff] = true;
    }
    while (left && from < to && trimmed[data[from] & 0xff]) {
      from++;
    }
    while (right && to > from && trimmed[data[to - 1] & 0xff]) {
      to--;
    }
    return Arrays.copyOfRange(data, from, to);
  }

  /// @param count how many bytes to replace; -1 for as many as there are new ones
  private static byte[] overlay(byte[] data, byte[] placed, int start, int count) {
    if (start <= 0) {
      throw new SqlException(SqlState.SUBSTRING_ERROR, "negative substring length not allowed");
    }
    byte[] before = part(data, 1, start - 1);
    int end = CheckedArithmetic.checkedInteger((long) start + count, SqlType.INT4).intValue();
    byte[] after = part(data, Math.max(1, end), Integer.MAX_VALUE);
    return ByteBuffer.allocate(before.length + placed.length + after.length)
        .put(before)
        .put(placed)
        .put(after)
        .array();
  }

  private static int index(long index, long length) {
    if (index < 0 || index >= length) {
      throw new SqlException(
          SqlState.ARRAY_SUBSCRIPT_ERROR,
          "index " + index + " out of valid range, 0.." + (length - 1));
    }
    return (int) index;
  }

  private static byte[] part(byte[] data, int start, int count) {
    long end = Math.min((long) start - 1 + count, data.length);
    int from = Math.max(0, start - 1);
    return from >= end ? new byte[0] : Arrays.copyOfRange(data, from, (int) end);
  }

  private static int indexOf(byte[] data, byte[] wanted) {
    return LongTexts.indexOf(
        new String(data, StandardCharsets.ISO_8859_1),
        new String(wanted, StandardCharsets.ISO_8859_1),
        0);
  }

  private static SqlException unknownEncoding(String name) {
    return new SqlException(
        SqlState.INVALID_PARAMETER_VALUE, "unrecognized encoding: \"" + name + "\"");
  }

  private static String encode(byte[] data, String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "hex" -> HexFormat.of().formatHex(data);
      case "base64" -> Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(data);
      case "escape" -> {
        StringBuilder out = new StringBuilder();
        LongLoop loop = new LongLoop();
        for (byte next : data) {
          loop.turn();
          int code = next & 0xff;
          if (code == 0 || code >= 0x80) {
            out.append(String.format(Locale.ROOT, "\\%03o", code));
          } else {
            out.append(code == '\\' ? "\\\\" : Character.toString((char) code));
          }
        }
        yield out.toString();
      }
      default -> throw unknownEncoding(name);
    };
  }

  private static byte[] decode(String text, String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "hex" -> ByteaType.parseHex(text);
      case "base64" -> {
        try {
          yield Base64.getDecoder().decode(text.replaceAll("[ \\t\\r\\n]", ""));
        } catch (IllegalArgumentException _) {
          throw new SqlException(
              SqlState.INVALID_PARAMETER_VALUE,
              "invalid base64 end sequence",
              null,
              "Input data is missing padding, is truncated, or is otherwise corrupted.");
        }
      }
      case "escape" -> ByteaType.parseBytes(text);
      default -> throw unknownEncoding(name);
    };
  }
}
