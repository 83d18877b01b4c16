package io.massifdb.expression.datatype.network;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/// `macaddr`: six bytes.
public class MacaddrType implements DataType {
  private static final List<Pattern> HARDWARE =
      List.of(
          Pattern.compile("[0-9a-fA-F]{12}"),
          Pattern.compile("([0-9a-fA-F]{1,2}:){5}[0-9a-fA-F]{1,2}"),
          Pattern.compile("([0-9a-fA-F]{1,2}-){5}[0-9a-fA-F]{1,2}"),
          Pattern.compile("[0-9a-fA-F]{6}[:-][0-9a-fA-F]{6}"),
          Pattern.compile("[0-9a-fA-F]{4}([.-])[0-9a-fA-F]{4}\\1[0-9a-fA-F]{4}"));

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    String trimmed = text.trim();
    if (HARDWARE.stream().noneMatch(form -> form.matcher(trimmed).matches())) {
      throw type.invalidInput(text);
    }
    byte[] address = new byte[6];
    String[] parts = trimmed.split("[:-]", -1);
    if (parts.length == 6) {
      for (int i = 0; i < 6; i++) {
        address[i] = (byte) Integer.parseInt(parts[i], 16);
      }
      return address;
    }
    return HexFormat.of().parseHex(trimmed.replaceAll("[.:-]", ""));
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return HexFormat.ofDelimiter(":").formatHex((byte[]) value);
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeBytes((byte[]) value);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return in.readBytes(6);
  }
}
