package io.massifdb.expression.function.string;

import static io.massifdb.expression.function.Arguments.bytes;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.text.TextEncoding;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Locale;

/// `convert` and related functions, which take PostgreSQL's encoding names.
final class Encodings {
  private Encodings() {}

  static void register(FunctionRegistry registry) {
    registry
        .strict("pg_client_encoding() name", (_, site) -> site.context().setting("client_encoding"))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry.strict("convert_to(text,name) bytea", (a, _) -> encode(text(a, 0), text(a, 1)));
    registry.strict("convert_from(bytea,name) text", (a, _) -> decode(bytes(a, 0), text(a, 1)));
    registry.strict(
        "convert(bytea,name,name) bytea",
        (a, _) -> encode(decode(bytes(a, 0), text(a, 1)), text(a, 2)));
    registry.strict(
        "length(bytea,name) int4", (a, _) -> decode(bytes(a, 0), text(a, 1)).codePoints().count());
  }

  private static byte[] encode(String text, String encoding) {
    TextEncoding known = TextEncoding.find(encoding);
    if (known != null) {
      return known.encode(text);
    }
    Charset charset = charset(encoding);
    if (!charset.canEncode() || !charset.newEncoder().canEncode(text)) {
      throw new SqlException(
          SqlState.UNTRANSLATABLE_CHARACTER,
          "a character has no equivalent in encoding \"" + encoding + "\"");
    }
    return text.getBytes(charset);
  }

  private static String decode(byte[] bytes, String encoding) {
    TextEncoding known = TextEncoding.find(encoding);
    if (known != null) {
      return known.decode(bytes);
    }
    String text;
    try {
      text = charset(encoding).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException _) {
      throw invalidBytes(encoding);
    }
    if (text.indexOf(0) >= 0) {
      throw invalidBytes(encoding);
    }
    return text;
  }

  private static SqlException invalidBytes(String encoding) {
    return new SqlException(
        SqlState.CHARACTER_NOT_IN_REPERTOIRE,
        "invalid byte sequence for encoding \"" + encoding + "\"");
  }

  /// For the encodings that are no client encodings.
  private static Charset charset(String encoding) {
    String name = encoding.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "");
    try {
      return Charset.forName(
          name.replaceFirst("^WIN(DOWS)?", "cp")
              .replaceFirst("^ISO8859", "ISO-8859-")
              .replaceFirst("^(KOI8|EUC)(?=.)", "$1-"));
    } catch (IllegalArgumentException _) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "invalid encoding name \"" + encoding + "\"");
    }
  }
}
