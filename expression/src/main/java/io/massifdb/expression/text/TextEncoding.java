package io.massifdb.expression.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An encoding in which a client sends and receives text, under PostgreSQL's name and number. In
/// each of them a byte below 128 is always an ASCII character, so a parser can find delimiters
/// before it decodes.
public enum TextEncoding {
  /// No conversion: the bytes are those of the database, which is UTF8.
  SQL_ASCII(0, "UTF-8"),
  UTF8(6, "UTF-8"),
  LATIN1(8, "ISO-8859-1"),
  LATIN2(9, "ISO-8859-2"),
  LATIN3(10, "ISO-8859-3"),
  LATIN4(11, "ISO-8859-4"),
  LATIN5(12, "ISO-8859-9"),
  LATIN7(14, "ISO-8859-13"),
  LATIN9(16, "ISO-8859-15"),
  LATIN10(17, "ISO-8859-16"),
  WIN1256(18, "windows-1256"),
  WIN1258(19, "windows-1258"),
  WIN866(20, "IBM866"),
  WIN874(21, "x-windows-874"),
  KOI8R(22, "KOI8-R"),
  WIN1251(23, "windows-1251"),
  WIN1252(24, "windows-1252"),
  ISO_8859_5(25, "ISO-8859-5"),
  ISO_8859_6(26, "ISO-8859-6"),
  ISO_8859_7(27, "ISO-8859-7"),
  ISO_8859_8(28, "ISO-8859-8"),
  WIN1250(29, "windows-1250"),
  WIN1253(30, "windows-1253"),
  WIN1254(31, "windows-1254"),
  WIN1255(32, "windows-1255"),
  WIN1257(33, "windows-1257"),
  KOI8U(34, "KOI8-U");

  /// The JDK's lenient decoders substitute this character for invalid bytes.
  private static final char REPLACEMENT = '\uFFFD';

  private static final HexFormat BYTES = HexFormat.ofDelimiter(" ").withPrefix("0x");
  private static final Map<String, TextEncoding> BY_NAME = byName();

  /// PostgreSQL's other encodings.
  private static final Set<String> UNSUPPORTED =
      Set.of(
          ("BIG5 EUCCN EUCJIS2004 EUCJP EUCKR EUCTW GB18030 GBK JOHAB LATIN6 LATIN8 MULEINTERNAL"
                  + " SHIFTJIS SHIFTJIS2004 SJIS UHC WIN932 WIN936 WIN949 WIN950")
              .split(" "));

  private final int number;
  private final String charsetName;
  private final boolean utf8;

  TextEncoding(int number, String charsetName) {
    this.number = number;
    this.charsetName = charsetName;
    this.utf8 = charsetName.equals("UTF-8");
  }

  private static Map<String, TextEncoding> byName() {
    Map<String, TextEncoding> names = new HashMap<>();
    for (TextEncoding each : values()) {
      for (String name :
          List.of(each.name(), each.name().replace("WIN", "WINDOWS"), each.charsetName)) {
        names.put(key(name), each);
      }
    }
    names.putAll(Map.of("UTF8", UTF8, "UNICODE", UTF8, "KOI8", KOI8R, "WIN", WIN1251));
    return Map.copyOf(names);
  }

  private static String key(String name) {
    return name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "");
  }

  /// Case and punctuation do not count. Null for an unknown or unsupported name.
  public static @Nullable TextEncoding find(String name) {
    return BY_NAME.get(key(name));
  }

  public static @Nullable TextEncoding ofNumber(long number) {
    for (TextEncoding each : values()) {
      if (each.number == number) {
        return each;
      }
    }
    return null;
  }

  /// @param unknown the message for a name that PostgreSQL does not know either
  /// @throws SqlException 0A000 for an unsupported encoding, 22023 for an unknown one
  public static TextEncoding named(String name, String unknown) {
    TextEncoding found = find(name);
    if (found != null) {
      return found;
    }
    if (UNSUPPORTED.contains(key(name))) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "conversion between " + name + " and UTF8 is not supported")
          .withHint("Use UTF8.");
    }
    throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, unknown);
  }

  public int number() {
    return number;
  }

  /// Whether text travels as UTF-8, without conversion.
  public boolean isUtf8() {
    return utf8;
  }

  private Charset charset() {
    return utf8 ? UTF_8 : Charset.forName(charsetName);
  }

  public String decode(byte[] bytes) {
    return decode(bytes, 0, bytes.length);
  }

  /// @throws SqlException 22021 for a zero byte or invalid UTF-8, 22P05 for an unassigned byte
  public String decode(byte[] bytes, int from, int to) {
    // The lenient decoder is several times as fast, and marks what it could not read.
    String text = new String(bytes, from, to - from, charset());
    if (text.indexOf(REPLACEMENT) >= 0 || text.indexOf(0) >= 0) {
      verify(bytes, from, to);
    }
    return text;
  }

  private void verify(byte[] bytes, int from, int to) {
    int zero = from;
    while (zero < to && bytes[zero] != 0) {
      zero++;
    }
    ByteBuffer in = ByteBuffer.wrap(bytes, from, zero - from);
    if (charset().newDecoder().decode(in, CharBuffer.allocate(zero - from), true).isError()) {
      int at = in.position();
      throw utf8
          ? invalid(BYTES.formatHex(bytes, at, Math.min(to, at + utf8Length(bytes[at]))))
          : untranslatable(BYTES.formatHex(bytes, at, at + 1), this, UTF8);
    }
    if (zero < to) {
      throw invalid("0x00");
    }
  }

  /// The length of the sequence that this byte announces.
  private static int utf8Length(byte first) {
    int ones = Integer.numberOfLeadingZeros(~(first << 24));
    return ones >= 2 && ones <= 4 ? ones : 1;
  }

  /// @throws SqlException 22P05 for a character that the encoding lacks
  public byte[] encode(String text) {
    if (utf8) {
      return text.getBytes(UTF_8);
    }
    byte[] bytes = text.getBytes(charset());
    // One byte stands for each character, and a question mark for one that is missing.
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == '?' && text.charAt(i) != '?') {
        byte[] missing = Character.toString(text.codePointAt(i)).getBytes(UTF_8);
        throw untranslatable(BYTES.formatHex(missing), UTF8, this);
      }
    }
    return bytes;
  }

  /// The text with a question mark for each character that the encoding lacks.
  public String approximate(String text) {
    return utf8 ? text : new String(text.getBytes(charset()), charset());
  }

  private SqlException invalid(String bytes) {
    return new SqlException(
        SqlState.CHARACTER_NOT_IN_REPERTOIRE,
        "invalid byte sequence for encoding \"%s\": %s".formatted(utf8 ? UTF8 : this, bytes));
  }

  private static SqlException untranslatable(String bytes, TextEncoding from, TextEncoding to) {
    return new SqlException(
        SqlState.UNTRANSLATABLE_CHARACTER,
        "character with byte sequence %s in encoding \"%s\" has no equivalent in encoding \"%s\""
            .formatted(bytes, from, to));
  }
}
