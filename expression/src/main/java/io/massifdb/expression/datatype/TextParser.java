package io.massifdb.expression.datatype;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.composite.ArrayParser;
import io.massifdb.expression.datatype.composite.RecordParser;
import io.massifdb.expression.datatype.datetime.DateTimeParser;
import io.massifdb.expression.datatype.network.NetworkParser;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.datetime.IntervalParser;
import io.massifdb.expression.json.JsonPathParser;
import io.massifdb.expression.json.JsonPathText;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.SearchedText;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Lsns;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.ZonedTimes;
import io.massifdb.kvapi.admission.Work;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// PostgreSQL's input routines: text to datum, with the modifiers of the type applied as in an
/// assignment of a literal.
public final class TextParser {
  /// So many digits fit into a long.
  private static final int SHORT_NUMERIC_LENGTH = 18;

  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([eE][+-]?[0-9]+)?");
  private static final Pattern BLANK = Pattern.compile("[ \\t\\n\\r]");
  private static final Pattern UUID_TEXT =
      Pattern.compile("\\{?([0-9a-fA-F]{4}-?){7}[0-9a-fA-F]{4}\\}?");

  /// No date, address or amount of money has a longer text.
  private static final int SHORT_LENGTH = 1024;

  private static final int INTEGER_DIGITS_MAX = 131_072;
  private static final int FRACTION_DIGITS_MAX = 16_383;

  private TextParser() {}

  /// Throws 22P02, 22003, 22007, 22008 as PostgreSQL.
  public static Object parse(String text, SqlType type, EvaluationContext context) {
    return read(text.length() > SHORT_LENGTH ? checkedLength(text, type) : text, type, context);
  }

  /// Refuses a long text before any work is done on it, if its type or the heap has no room for it.
  private static String checkedLength(String text, SqlType type) {
    Work.checkpoint();
    if (type.kind().category() != 'S') {
      Headroom.require(4L * text.length());
    }
    SqlState state =
        switch (type.kind()) {
          case DATE, TIME, TIMETZ, TIMESTAMP, TIMESTAMPTZ, INTERVAL ->
              SqlState.INVALID_DATETIME_FORMAT;
          case BOOLEAN, INET, CIDR, MACADDR, MACADDR8, PG_LSN, MONEY ->
              SqlState.INVALID_TEXT_REPRESENTATION;
          default -> null;
        };
    if (state == null) {
      return text;
    }
    String plain = trim(text);
    if (plain.length() > SHORT_LENGTH) {
      throw new SqlException(
          state, invalid(type, plain.substring(0, SHORT_LENGTH) + "...").message());
    }
    return plain;
  }

  private static Object read(String text, SqlType type, EvaluationContext context) {
    return switch (type.kind()) {
      case BOOLEAN -> parseBoolean(text);
      case INT2 -> parseInteger(text, type, Short.MIN_VALUE, Short.MAX_VALUE);
      case INT4 -> parseInteger(text, type, Integer.MIN_VALUE, Integer.MAX_VALUE);
      case INT8 -> parseInteger(text, type, Long.MIN_VALUE, Long.MAX_VALUE);
      case OID, XID -> parseOid(text, type);
      case REGPROC,
          REGPROCEDURE,
          REGOPER,
          REGOPERATOR,
          REGCOLLATION,
          REGCONFIG,
          REGDICTIONARY,
          REGCLASS,
          REGTYPE,
          REGROLE,
          REGNAMESPACE ->
          parseRegistered(text, type, context);
      case NUMERIC -> Casts.applyModifiers(parseNumeric(text), type, false);
      case FLOAT4 -> parseFloat(text);
      case FLOAT8 -> parseDouble(text);
      case TEXT, UNKNOWN, CSTRING, PG_NODE_TREE, ACLITEM -> text;
      case VARCHAR, CHAR -> Casts.applyModifiers(text, type, false);
      case NAME -> cutName(text);
      case INTERNAL_CHAR -> parseInternalChar(text);
      case BYTEA -> parseBytes(text);
      case UUID -> parseUuid(text);
      case INET, CIDR -> NetworkParser.parse(text, type);
      case PG_LSN -> Lsns.datum(Lsns.parse(text));
      case MACADDR -> NetworkParser.parseHardware(text, type);
      case DATE -> DateTimeParser.parseDate(text, context);
      case TIME -> DateTimes.round(DateTimeParser.parseTime(text, context), type.precision());
      case TIMETZ -> ZonedTimes.round(DateTimeParser.parseTimeTz(text, context), type.precision());
      case TIMESTAMP ->
          DateTimes.roundTimestamp(DateTimeParser.parseTimestamp(text, context), type.precision());
      case TIMESTAMPTZ ->
          DateTimes.roundTimestamp(
              DateTimeParser.parseTimestampTz(text, context), type.precision());
      case INTERVAL ->
          Casts.applyModifiers(
              IntervalParser.parse(text, type.scale(), context.textStyle().intervals()),
              type,
              false);
      case JSON -> {
        JsonText.check(text);
        yield text;
      }
      case JSONB -> JsonText.canonical(text);
      case JSONPATH -> JsonPathText.of(JsonPathParser.parse(text));
      case ARRAY -> ArrayParser.parse(text, type.elementType(), context);
      case INT2VECTOR, OIDVECTOR -> ArrayParser.parseVector(text, type.elementType(), context);
      case VOID -> "";
      case ENUM -> type.place(text);
      case RECORD -> {
        RowType row = type.row();
        if (row == null) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "input of anonymous composite types is not implemented");
        }
        yield row.checked(RecordParser.parse(text, row, context), context);
      }
      default -> {
        DataType own = type.kind().dataType();
        if (own == null) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "cannot accept a value of type " + type.displayName());
        }
        yield Casts.applyModifiers(own.parse(text, type, context), type, false);
      }
    };
  }

  public static SqlException invalid(SqlType type, String text) {
    return new SqlException(
        SqlState.INVALID_TEXT_REPRESENTATION,
        "invalid input syntax for type " + type.displayName() + ": \"" + text + "\"");
  }

  static SqlException outOfRange(SqlType type, String text) {
    return new SqlException(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        "value \"" + text + "\" is out of range for type " + type.displayName());
  }

  private static Boolean parseBoolean(String text) {
    String word = trim(text).toLowerCase(Locale.ROOT);
    if (!word.isEmpty()) {
      if ("true".startsWith(word)
          || "yes".startsWith(word)
          || word.equals("on")
          || word.equals("1")) {
        return true;
      }
      if ("false".startsWith(word)
          || "no".startsWith(word)
          || word.equals("off")
          || word.equals("of")
          || word.equals("0")) {
        return false;
      }
    }
    throw invalid(SqlType.BOOLEAN, text);
  }

  private static Long parseInteger(String text, SqlType type, long minimum, long maximum) {
    String digits = trim(text);
    if (!isInteger(digits)) {
      throw invalid(type, text);
    }
    try {
      long value = Long.parseLong(digits);
      if (value >= minimum && value <= maximum) {
        return value;
      }
    } catch (NumberFormatException _) {
      // Too many digits: out of range, as below.
    }
    throw outOfRange(type, text);
  }

  private static boolean isInteger(String text) {
    int start = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
    int end = start;
    while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
      LongLoop.turn(end++);
    }
    return end > start && end == text.length();
  }

  private static Long parseOid(String text, SqlType type) {
    String digits = trim(text);
    if (!isInteger(digits)) {
      throw invalid(type, text);
    }
    try {
      long value = Long.parseLong(digits);
      if (value >= Integer.MIN_VALUE && value <= 0xffff_ffffL) {
        return value & 0xffff_ffffL;
      }
    } catch (NumberFormatException _) {
      // Too many digits: out of range, as below.
    }
    throw outOfRange(type, text);
  }

  private static Long parseRegistered(String text, SqlType type, EvaluationContext context) {
    String name = trim(text);
    if (name.equals("-") && type.kind() != TypeKind.REGOPER) {
      return 0L;
    }
    if (!name.isEmpty() && name.chars().allMatch(c -> c >= '0' && c <= '9')) {
      return parseOid(name, SqlType.OID);
    }
    if (type.kind() == TypeKind.REGTYPE) {
      SqlType named = SqlType.fromSettledName(name);
      if (named != null) {
        return (long) named.oid();
      }
    }
    Long builtIn = Configurations.oid(type.kind(), name);
    if (builtIn != null) {
      return builtIn;
    }
    Long oid = context.catalog().lookUp(type.kind(), name);
    if (oid == null) {
      throw undefined(type.kind(), name);
    }
    return oid;
  }

  private static SqlException undefined(TypeKind kind, String name) {
    String quoted = "\"" + name + "\" does not exist";
    return switch (kind) {
      case REGCLASS -> new SqlException(SqlState.UNDEFINED_TABLE, "relation " + quoted);
      case REGTYPE -> new SqlException(SqlState.UNDEFINED_OBJECT, "type " + quoted);
      case REGROLE -> new SqlException(SqlState.UNDEFINED_OBJECT, "role " + quoted);
      case REGCONFIG ->
          new SqlException(SqlState.UNDEFINED_OBJECT, "text search configuration " + quoted);
      case REGDICTIONARY ->
          new SqlException(SqlState.UNDEFINED_OBJECT, "text search dictionary " + quoted);
      case REGCOLLATION -> new SqlException(SqlState.UNDEFINED_OBJECT, "collation " + quoted);
      case REGOPER, REGOPERATOR ->
          new SqlException(SqlState.UNDEFINED_FUNCTION, "operator does not exist: " + name);
      case REGNAMESPACE -> new SqlException(SqlState.INVALID_SCHEMA_NAME, "schema " + quoted);
      default -> new SqlException(SqlState.UNDEFINED_FUNCTION, "function " + quoted);
    };
  }

  /// Digits with at most a minus and a point, so few that they fit into a long; else null.
  private static @Nullable Numeric parseShortNumeric(String text) {
    int first = text.startsWith("-") ? 1 : 0;
    if (text.length() - first > SHORT_NUMERIC_LENGTH) {
      return null;
    }
    long unscaled = 0;
    int point = -1;
    for (int at = first; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c >= '0' && c <= '9') {
        unscaled = unscaled * 10 + (c - '0');
      } else if (c == '.' && point < 0 && at > first) {
        point = at;
      } else {
        return null;
      }
    }
    int scale = point < 0 ? 0 : text.length() - point - 1;
    return text.length() == first ? null : Numeric.of(first == 0 ? unscaled : -unscaled, scale);
  }

  public static Numeric parseNumeric(String text) {
    Numeric small = parseShortNumeric(text);
    if (small != null) {
      return small;
    }
    String plain = trim(text);
    if (DECIMAL.matcher(SearchedText.of(plain)).matches()) {
      int exponent = Math.max(plain.indexOf('e'), plain.indexOf('E'));
      if ((exponent >= 0 && plain.length() - exponent > 7)
          || hasTooManyDigits(plain, exponent < 0 ? plain.length() : exponent)) {
        throw new SqlException(
            SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value overflows numeric format");
      }
      BigDecimal value = new BigDecimal(plain);
      if ((long) value.precision() - value.scale() > INTEGER_DIGITS_MAX
          || value.scale() > FRACTION_DIGITS_MAX) {
        throw new SqlException(
            SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value overflows numeric format");
      }
      return Numeric.of(value);
    }
    return switch (plain.toLowerCase(Locale.ROOT)) {
      case "nan" -> Numeric.NAN;
      case "infinity", "+infinity", "inf", "+inf" -> Numeric.INFINITY;
      case "-infinity", "-inf" -> Numeric.NEGATIVE_INFINITY;
      default -> throw invalid(SqlType.NUMERIC, text);
    };
  }

  /// Converting digits takes quadratic time, so they are counted first. Leading zeros cost nothing.
  private static boolean hasTooManyDigits(String number, int end) {
    int first = 0;
    while (first < end && number.charAt(first) < '1') {
      LongLoop.turn(first++);
    }
    return end - first > INTEGER_DIGITS_MAX + FRACTION_DIGITS_MAX + 1;
  }

  private static @Nullable Double parseSpecial(String plain) {
    return switch (plain.toLowerCase(Locale.ROOT)) {
      case "nan" -> Double.NaN;
      case "infinity", "+infinity", "inf", "+inf" -> Double.POSITIVE_INFINITY;
      case "-infinity", "-inf" -> Double.NEGATIVE_INFINITY;
      default -> null;
    };
  }

  private static Double parseDouble(String text) {
    String plain = trim(text);
    Double special = parseSpecial(plain);
    if (special != null) {
      return special;
    }
    if (!DECIMAL.matcher(SearchedText.of(plain)).matches()) {
      throw invalid(SqlType.FLOAT8, text);
    }
    double value = Double.parseDouble(plain);
    if (Double.isInfinite(value) || (value == 0 && hasDigit(plain))) {
      throw new SqlException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "\"" + plain + "\" is out of range for type double precision");
    }
    return value;
  }

  private static Double parseFloat(String text) {
    String plain = trim(text);
    Double special = parseSpecial(plain);
    if (special != null) {
      return special;
    }
    if (!DECIMAL.matcher(SearchedText.of(plain)).matches()) {
      throw invalid(SqlType.FLOAT4, text);
    }
    float value = Float.parseFloat(plain);
    if (Float.isInfinite(value) || (value == 0 && hasDigit(plain))) {
      throw new SqlException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "\"" + plain + "\" is out of range for type real");
    }
    return (double) value;
  }

  /// Whether the mantissa has a digit other than 0, so that a value of 0 is an underflow.
  private static boolean hasDigit(String number) {
    for (int i = 0; i < number.length(); i++) {
      char c = number.charAt(i);
      if (c == 'e' || c == 'E') {
        return false;
      }
      if (c >= '1' && c <= '9') {
        return true;
      }
    }
    return false;
  }

  public static String cutName(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length < 64) {
      return text;
    }
    int end = 63;
    while ((bytes[end] & 0xc0) == 0x80) {
      end--;
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8);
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

  private static UUID parseUuid(String text) {
    if (!UUID_TEXT.matcher(text).matches() || text.startsWith("{") != text.endsWith("}")) {
      throw invalid(SqlType.UUID, text);
    }
    String digits = text.replaceAll("[-{}]", "");
    BigInteger value = new BigInteger(digits, 16);
    return new UUID(value.shiftRight(64).longValue(), value.longValue());
  }

  public static String trim(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && isSpace(text.charAt(start))) {
      LongLoop.turn(start++);
    }
    while (end > start && isSpace(text.charAt(end - 1))) {
      LongLoop.turn(end--);
    }
    return text.substring(start, end);
  }

  public static boolean isSpace(char c) {
    return c == ' ' || (c >= 9 && c <= 13);
  }

  /// A value of `"char"` is the first character, or the one that an octal escape names.
  public static String parseInternalChar(String text) {
    if (text.length() == 4 && text.matches("\\\\[0-7]{3}")) {
      int code = Integer.parseInt(text, 1, 4, 8);
      if (code > Byte.MAX_VALUE) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "an escape beyond ASCII is not supported for type \"char\"");
      }
      return code == 0 ? "" : Character.toString(code);
    }
    return text.isEmpty() ? "" : Character.toString(text.codePointAt(0));
  }
}
