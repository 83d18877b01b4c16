package io.massifdb.expression.function.crypto;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.bcpg.CRC24;
import org.jspecify.annotations.Nullable;

/// OpenPGP's ASCII armor, in the layout that PostgreSQL writes.
final class Armor {
  private static final Pattern BLOCK =
      Pattern.compile(
          "(?m)^-----BEGIN[^\\n]*+\\n((?:[^\\r\\n]++\\r?\\n)*+)\\r?\\n([A-Za-z0-9+/=\\s]*)^=(.{4})\\s++-----END");

  private Armor() {}

  static String wrap(byte[] data, List<@Nullable Object> keys, List<@Nullable Object> values) {
    if (keys.size() != values.size()) {
      throw new SqlException(SqlState.ARRAY_SUBSCRIPT_ERROR, "mismatched array dimensions");
    }
    StringBuilder out = new StringBuilder("-----BEGIN PGP MESSAGE-----\n");
    for (int i = 0; i < keys.size(); i++) {
      if (!(keys.get(i) instanceof String key && values.get(i) instanceof String value)) {
        throw new SqlException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "null value not allowed in a header");
      }
      if (key.contains(": ") || (key + value).chars().anyMatch(it -> it == '\n' || it > 127)) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE, "a header must be one line of ASCII");
      }
      out.append(key).append(": ").append(value).append('\n');
    }
    out.append('\n').append(Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(data));
    return out
        + (data.length == 0 ? "=" : "\n=")
        + checksum(data)
        + "\n-----END PGP MESSAGE-----\n";
  }

  private static String checksum(byte[] data) {
    CRC24 crc = new CRC24();
    for (byte next : data) {
      crc.update(next & 0xff);
    }
    return Base64.getEncoder()
        .encodeToString(
            Arrays.copyOfRange(ByteBuffer.allocate(4).putInt(crc.getValue()).array(), 1, 4));
  }

  private static Matcher block(String text) {
    Matcher block = BLOCK.matcher(text);
    if (!block.find()) {
      throw corrupt();
    }
    return block;
  }

  static byte[] unwrap(String text) {
    Matcher block = block(text);
    try {
      byte[] data = Base64.getMimeDecoder().decode(block.group(2));
      if (!checksum(data).equals(block.group(3))) {
        throw corrupt();
      }
      return data;
    } catch (IllegalArgumentException _) {
      throw corrupt();
    }
  }

  static Stream<RecordValue> headers(String text) {
    return block(text)
        .group(1)
        .lines()
        .map(line -> {
          int colon = line.indexOf(": ");
          if (colon < 0) {
            throw corrupt();
          }
          return new RecordValue(
              List.of(SqlType.TEXT, SqlType.TEXT),
              List.of(line.substring(0, colon), line.substring(colon + 2)));
        });
  }

  private static SqlException corrupt() {
    return new SqlException(CryptoFunctions.FAILED, "Corrupt ascii-armor");
  }
}
