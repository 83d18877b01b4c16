package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.SearchedText;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/// `bytea`.
public final class ByteaType implements DataType {
  private static final Pattern BLANK = Pattern.compile("[ \\t\\n\\r]");

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return parseBytes(text);
  }

  public static byte[] parseBytes(String text) {
    if (text.startsWith("\\x")) {
      return parseHex(text.substring(2));
    }
    ByteWriter out = new ByteWriter(text.length());
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    LongLoop loop = new LongLoop();
    for (int i = 0; i < bytes.length; i++) {
      loop.turn();
      if (bytes[i] != '\\') {
        out.writeByte(bytes[i]);
      } else if (i + 1 < bytes.length && bytes[i + 1] == '\\') {
        out.writeByte('\\');
        i++;
      } else if (i + 3 < bytes.length
          && octal(bytes[i + 1], 3)
          && octal(bytes[i + 2], 7)
          && octal(bytes[i + 3], 7)) {
        out.writeByte(
            ((bytes[i + 1] - '0') << 6) | ((bytes[i + 2] - '0') << 3) | (bytes[i + 3] - '0'));
        i += 3;
      } else {
        throw new SqlException(
            SqlState.INVALID_TEXT_REPRESENTATION, "invalid input syntax for type bytea");
      }
    }
    return out.toBytes();
  }

  private static boolean octal(byte digit, int highest) {
    return digit >= '0' && digit <= '0' + highest;
  }

  public static byte[] parseHex(String text) {
    String digits = BLANK.matcher(SearchedText.of(text)).replaceAll("");
    for (int i = 0; i < digits.length(); i++) {
      LongLoop.turn(i);
      if (!HexFormat.isHexDigit(digits.charAt(i))) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE,
            "invalid hexadecimal digit: \"" + digits.charAt(i) + "\"");
      }
    }
    if (digits.length() % 2 != 0) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "invalid hexadecimal data: odd number of digits");
    }
    return HexFormat.of().parseHex(digits);
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    byte[] bytes = (byte[]) value;
    Headroom.require(6L * bytes.length);
    if (!context.textStyle().escapedBytes()) {
      return "\\x" + HexFormat.of().formatHex(bytes);
    }
    StringBuilder text = new StringBuilder();
    LongLoop loop = new LongLoop();
    for (byte next : bytes) {
      loop.turn();
      if (next < ' ' || next > '~') {
        text.append(String.format(Locale.ROOT, "\\%03o", next & 0xff));
      } else {
        text.repeat(next, next == '\\' ? 2 : 1);
      }
    }
    return text.toString();
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeBytes((byte[]) value);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return in.readBytes(in.remaining());
  }
}
