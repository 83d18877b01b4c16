package io.massifdb.expression.function.string;

import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.text;
import static io.massifdb.expression.function.Arguments.value;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.AsciiFunctions;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.collation.CollatedSearch;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.LongTexts;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Functions on text. Positions and lengths count code points.
public final class StringFunctions {
  private static final long LENGTH_MAX = 1 << 28;

  private static final int ASCII_END = 0x80;

  private StringFunctions() {}

  public static void register(FunctionRegistry registry) {
    registerMeasures(registry);
    registerParts(registry);
    registerPadding(registry);
    registerCase(registry);
    registerJoining(registry);
    registerSearch(registry);
    registerCodes(registry);
    registerQuoting(registry);
  }

  private static int[] points(String text) {
    return LongTexts.codePoints(text);
  }

  private static String part(int[] points, int from, int to) {
    return from >= to ? "" : new String(points, from, to - from);
  }

  private static long length(String text) {
    return text.codePointCount(0, text.length());
  }

  /// The code points from `from` to before `to`, counted from 0, as far as there are such.
  private static String between(String text, long from, long to) {
    int length = (int) length(text);
    int first = Math.clamp(from, 0, length);
    int end = Math.clamp(to, first, length);
    return length == text.length()
        ? text.substring(first, end)
        : text.substring(text.offsetByCodePoints(0, first), text.offsetByCodePoints(0, end));
  }

  private static void registerMeasures(FunctionRegistry registry) {
    for (String name : List.of("length", "char_length", "character_length")) {
      registry.strict(name + "(text) int4", (a, _) -> length(text(a, 0)));
      registry.strict(name + "(bpchar) int4", (a, _) -> length(Texts.stripBlanks(text(a, 0))));
    }
    for (String name : List.of("octet_length", "bit_length")) {
      long factor = name.startsWith("bit") ? 8 : 1;
      registry.strict(
          name + "(text) int4",
          (a, _) -> factor * text(a, 0).getBytes(StandardCharsets.UTF_8).length);
      registry.strict(name + "(bytea) int4", (a, _) -> factor * Arguments.bytes(a, 0).length);
    }
    // Unlike the other lengths, this one counts the padding. It stays at the gateway because an
    // older node does not know its signature.
    registry
        .strict(
            "octet_length(bpchar) int4",
            (a, _) -> (long) text(a, 0).getBytes(StandardCharsets.UTF_8).length)
        .with(Flag.GATEWAY_ONLY);
  }

  private static void registerParts(FunctionRegistry registry) {
    for (String name : List.of("substr", "substring")) {
      registry.strict(
          name + "(text,int4) text",
          (a, _) -> between(text(a, 0), small(a, 1) - 1L, Long.MAX_VALUE));
      registry.strict(
          name + "(text,int4,int4) text",
          (a, _) -> substring(text(a, 0), small(a, 1), small(a, 2)));
    }
    registry.strict(
        "left(text,int4) text",
        (a, _) -> between(text(a, 0), 0, (small(a, 1) < 0 ? length(text(a, 0)) : 0) + small(a, 1)));
    registry.strict(
        "right(text,int4) text",
        (a, _) ->
            between(
                text(a, 0),
                (small(a, 1) < 0 ? 0 : length(text(a, 0))) - small(a, 1),
                Long.MAX_VALUE));
    registry.strict(
        "split_part(text,text,int4) text",
        (a, site) -> splitPart(text(a, 0), text(a, 1), small(a, 2), site));
    registry.strict(
        "overlay(text,text,int4) text",
        (a, _) -> overlay(text(a, 0), text(a, 1), small(a, 2), points(text(a, 1)).length));
    registry.strict(
        "overlay(text,text,int4,int4) text",
        (a, _) -> overlay(text(a, 0), text(a, 1), small(a, 2), small(a, 3)));
    registry.strict(
        "reverse(text) text",
        (a, _) -> {
          StringBuilder out = new StringBuilder();
          int[] points = points(text(a, 0));
          for (int i = points.length - 1; i >= 0; i--) {
            LongLoop.turn(i);
            out.appendCodePoint(points[i]);
          }
          return out.toString();
        });
  }

  private static String substring(String text, int start, int count) {
    if (count < 0) {
      throw new SqlException(SqlState.SUBSTRING_ERROR, "negative substring length not allowed");
    }
    return between(text, start - 1L, start - 1L + count);
  }

  /// Returns null unless the call has a nondeterministic collation.
  static @Nullable CollatedSearch collatedSearch(String text, Function.CallSite site) {
    Collation collation = site.arguments().getFirst().statedCollation();
    return collation == null || collation.deterministic()
        ? null
        : new CollatedSearch(collation, text);
  }

  /// Splits at a delimiter that is not empty, under the call's collation.
  public static List<String> split(String text, String delimiter, Function.CallSite site) {
    CollatedSearch search = collatedSearch(text, site);
    return search != null ? search.split(delimiter) : Texts.split(text, delimiter);
  }

  private static String splitPart(
      String text, String delimiter, int field, Function.CallSite site) {
    if (field == 0) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "field position must not be zero");
    }
    if (text.isEmpty()) {
      return "";
    }
    if (delimiter.isEmpty()) {
      return field == 1 || field == -1 ? text : "";
    }
    List<String> parts = split(text, delimiter, site);
    long index = field > 0 ? field - 1L : parts.size() + (long) field;
    return index >= 0 && index < parts.size() ? parts.get((int) index) : "";
  }

  private static String overlay(String text, String replacement, int start, int count) {
    if (start <= 0) {
      throw new SqlException(SqlState.SUBSTRING_ERROR, "negative substring length not allowed");
    }
    return between(text, 0, start - 1L)
        + replacement
        + between(text, start - 1L + count, Long.MAX_VALUE);
  }

  /// Checks the length limit and the free heap before a text of `length` characters is built and
  /// copied.
  public static void requireLength(long length) {
    if (length > LENGTH_MAX) {
      throw new SqlException(SqlState.PROGRAM_LIMIT_EXCEEDED, "requested length too large");
    }
    Headroom.require(4 * length);
  }

  private static String replace(
      String text, String old, String replacement, Function.CallSite site) {
    if (old.isEmpty()) {
      return text;
    }
    CollatedSearch search = collatedSearch(text, site);
    if (search != null) {
      List<String> kept = search.split(old);
      requireLength(text.length() + (long) kept.size() * replacement.length());
      return String.join(replacement, kept);
    }
    long length = text.length();
    LongLoop loop = new LongLoop();
    int first = LongTexts.indexOf(text, old, 0);
    if (first < 0) {
      return text;
    }
    for (int at = first; at >= 0; at = LongTexts.indexOf(text, old, at + old.length())) {
      loop.turn();
      length += replacement.length() - old.length();
    }
    requireLength(length);
    StringBuilder out = new StringBuilder((int) length);
    int from = 0;
    for (int at = first; at >= 0; at = LongTexts.indexOf(text, old, from)) {
      loop.turn();
      out.append(text, from, at).append(replacement);
      from = at + old.length();
    }
    return out.append(text, from, text.length()).toString();
  }

  private static void registerPadding(FunctionRegistry registry) {
    registry.strict(
        "lpad(text,int4,text=) text", (a, _) -> pad(text(a, 0), small(a, 1), fill(a), true));
    registry.strict(
        "rpad(text,int4,text=) text", (a, _) -> pad(text(a, 0), small(a, 1), fill(a), false));
    registry.strict(
        "repeat(text,int4) text",
        (a, _) -> {
          int count = Math.max(0, small(a, 1));
          requireLength((long) count * text(a, 0).length());
          return text(a, 0).repeat(count);
        });
    trim(registry, "btrim", true, true);
    trim(registry, "ltrim", true, false);
    trim(registry, "rtrim", false, true);
  }

  private static String fill(@Nullable Object[] a) {
    return a.length < 3 ? " " : text(a, 2);
  }

  private static String pad(String text, int length, String fill, boolean left) {
    requireLength(length);
    int[] points = points(text);
    int wanted = Math.max(0, length);
    if (points.length >= wanted || fill.isEmpty()) {
      return part(points, 0, Math.min(wanted, points.length));
    }
    int[] filler = points(fill);
    StringBuilder padding = new StringBuilder();
    for (int i = 0; i < wanted - points.length; i++) {
      LongLoop.turn(i);
      padding.appendCodePoint(filler[i % filler.length]);
    }
    return left ? padding + text : text + padding;
  }

  private static void trim(FunctionRegistry registry, String name, boolean left, boolean right) {
    registry.strict(name + "(text) text", (a, _) -> trim(text(a, 0), " ", left, right));
    registry.strict(name + "(text,text) text", (a, _) -> trim(text(a, 0), text(a, 1), left, right));
  }

  private static String trim(String text, String characters, boolean left, boolean right) {
    int[] points = points(text);
    BitSet trimmed = new BitSet();
    for (int point : points(characters)) {
      trimmed.set(point);
    }
    int start = 0;
    int end = points.length;
    while (left && start < end && trimmed.get(points[start])) {
      LongLoop.turn(start++);
    }
    while (right && end > start && trimmed.get(points[end - 1])) {
      LongLoop.turn(end--);
    }
    return part(points, start, end);
  }

  /// Folds case by the collation of a call.
  public static String lower(String text, Function.CallSite site) {
    Collation collation = site.arguments().getFirst().collation();
    return collation != null
        ? collation.lower(text)
        : Texts.mapCase(text, forLetters(Character::toLowerCase, site));
  }

  private static String upper(String text, Function.CallSite site) {
    Collation collation = site.arguments().getFirst().collation();
    return collation != null
        ? collation.upper(text)
        : Texts.mapCase(text, forLetters(Character::toUpperCase, site));
  }

  private static IntUnaryOperator forLetters(IntUnaryOperator mapping, Function.CallSite site) {
    return AsciiFunctions.isAscii(site)
        ? point -> point < ASCII_END ? mapping.applyAsInt(point) : point
        : mapping;
  }

  private static String initcap(String text, Function.CallSite site) {
    Collation collation = site.arguments().getFirst().collation();
    if (collation != null) {
      return collation.title(text);
    }
    boolean ascii = AsciiFunctions.isAscii(site);
    StringBuilder out = new StringBuilder();
    boolean inWord = false;
    LongLoop loop = new LongLoop();
    for (int point : points(text)) {
      loop.turn();
      boolean known = !ascii || point < ASCII_END;
      int mapped = inWord ? Character.toLowerCase(point) : Character.toUpperCase(point);
      out.appendCodePoint(known ? mapped : point);
      inWord = known && Character.isLetterOrDigit(point);
    }
    return out.toString();
  }

  private static void registerCase(FunctionRegistry registry) {
    registry.strict("upper(text) text", (a, site) -> upper(text(a, 0), site));
    registry.strict("lower(text) text", (a, site) -> lower(text(a, 0), site));
    registry.strict("initcap(text) text", (a, site) -> initcap(text(a, 0), site));
    registry.strict("casefold(text) text", (a, site) -> casefold(text(a, 0), site)).newerThan15();
  }

  /// The C library cannot fold, so under its locales PostgreSQL gives the lower case.
  private static String casefold(String text, Function.CallSite site) {
    Collation collation = site.arguments().getFirst().collation();
    return collation != null ? collation.fold(text) : lower(text, site);
  }

  private static void registerJoining(FunctionRegistry registry) {
    registry.strict("||(text,text) text", (a, _) -> text(a, 0).concat(text(a, 1)));
    registry
        .strict(
            "||(text,anynonarray) text",
            (a, site) -> text(a, 0) + asText(value(a, 1), site.arguments().get(1), site))
        .with(Flag.STABLE);
    registry
        .strict(
            "||(anynonarray,text) text",
            (a, site) -> asText(value(a, 0), site.arguments().get(0), site) + text(a, 1))
        .with(Flag.STABLE);
    registry
        .lax(
            "concat(variadic any) text",
            (a, site) -> {
              StringBuilder out = new StringBuilder();
              for (int i = 0; i < a.length; i++) {
                Object next = a[i];
                LongTexts.append(
                    out,
                    next == null
                        ? ""
                        : TextFormat.format(next, site.arguments().get(i), site.context()));
              }
              return out.toString();
            })
        .with(Flag.STABLE);
    registry
        .lax(
            "concat_ws(text,variadic any) text",
            (a, site) -> {
              if (a[0] == null) {
                return null;
              }
              List<String> parts = new ArrayList<>();
              for (int i = 1; i < a.length; i++) {
                Object next = a[i];
                if (next != null) {
                  parts.add(TextFormat.format(next, site.arguments().get(i), site.context()));
                }
              }
              return LongTexts.join(text(a, 0), parts);
            })
        .with(Flag.STABLE);
    registry.lax("format(text) text", (a, site) -> format(a, site)).with(Flag.STABLE);
    registry.lax("format(text,variadic any) text", (a, site) -> format(a, site)).with(Flag.STABLE);
  }

  /// Converts a value as a cast to text does. `concat` uses the output format instead.
  private static String asText(Object value, SqlType type, CallSite site) {
    return String.valueOf(Casts.cast(value, type, SqlType.TEXT, true, site.context()));
  }

  private static @Nullable Object format(@Nullable Object[] a, CallSite site) {
    if (a[0] == null) {
      return null;
    }
    return new FormatString(a, site).format();
  }

  private static void registerSearch(FunctionRegistry registry) {
    for (String name : List.of("strpos", "position")) {
      registry.strict(
          name + "(text,text) int4",
          (a, site) -> {
            CollatedSearch search = collatedSearch(text(a, 0), site);
            int at =
                search != null
                    ? search.indexOf(text(a, 1))
                    : LongTexts.indexOf(text(a, 0), text(a, 1), 0);
            return at < 0 ? 0L : text(a, 0).codePointCount(0, at) + 1L;
          });
    }
    registry.strict(
        "replace(text,text,text) text",
        (a, site) -> replace(text(a, 0), text(a, 1), text(a, 2), site));
    registry.strict(
        "translate(text,text,text) text",
        (a, _) -> {
          int[] from = points(text(a, 1));
          int[] to = points(text(a, 2));
          StringBuilder out = new StringBuilder();
          LongLoop loop = new LongLoop();
          for (int point : points(text(a, 0))) {
            loop.turn();
            int index = 0;
            while (index < from.length && from[index] != point) {
              LongLoop.turn(index++);
            }
            if (index == from.length) {
              out.appendCodePoint(point);
            } else if (index < to.length) {
              out.appendCodePoint(to[index]);
            }
          }
          return out.toString();
        });
    for (String name : List.of("starts_with", "^@")) {
      registry.strict(name + "(text,text) bool", (a, _) -> text(a, 0).startsWith(text(a, 1)));
    }
  }

  private static void registerCodes(FunctionRegistry registry) {
    registry.strict(
        "ascii(text) int4", (a, _) -> text(a, 0).isEmpty() ? 0L : text(a, 0).codePointAt(0));
    registry.strict(
        "chr(int4) text",
        (a, _) -> {
          int code = small(a, 0);
          if (code == 0) {
            throw new SqlException(SqlState.PROGRAM_LIMIT_EXCEEDED, "null character not permitted");
          }
          if (code < 0) {
            throw new SqlException(
                SqlState.INVALID_PARAMETER_VALUE, "character number must be positive");
          }
          if (!Character.isValidCodePoint(code) || (code >= 0xd800 && code <= 0xdfff)) {
            throw new SqlException(
                SqlState.PROGRAM_LIMIT_EXCEEDED,
                "requested character too large for encoding: " + code);
          }
          return Character.toString(code);
        });
    registry.strict("to_hex(int4) text", (a, _) -> Integer.toHexString(small(a, 0)));
    registry.strict("to_hex(int8) text", (a, _) -> Long.toHexString(Arguments.integer(a, 0)));
    registry
        .strict("to_oct(int4) text", (a, _) -> Integer.toOctalString(small(a, 0)))
        .newerThan15();
    registry
        .strict("to_oct(int8) text", (a, _) -> Long.toOctalString(Arguments.integer(a, 0)))
        .newerThan15();
    registry
        .strict("to_bin(int4) text", (a, _) -> Integer.toBinaryString(small(a, 0)))
        .newerThan15();
    registry
        .strict("to_bin(int8) text", (a, _) -> Long.toBinaryString(Arguments.integer(a, 0)))
        .newerThan15();
    registry.strict("unistr(text) text", (a, _) -> unescape(text(a, 0)));
    registry.strict("normalize(text) text", (a, _) -> normalize(text(a, 0), "NFC"));
    registry.strict(
        "is_normalized(text,text=) bool",
        (a, _) -> normalize(text(a, 0), a.length > 1 ? text(a, 1) : "NFC").equals(text(a, 0)));
    registry.strict("normalize(text,text) text", (a, _) -> normalize(text(a, 0), text(a, 1)));
  }

  private static String normalize(String text, String form) {
    try {
      return Normalizer.normalize(text, Normalizer.Form.valueOf(form.toUpperCase(Locale.ROOT)));
    } catch (IllegalArgumentException _) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "invalid normalization form: " + form);
    }
  }

  private static String unescape(String text) {
    StringBuilder out = new StringBuilder();
    LongLoop loop = new LongLoop();
    for (int i = 0; i < text.length(); i++) {
      loop.turn();
      char c = text.charAt(i);
      if (c != '\\') {
        out.append(c);
        continue;
      }
      if (text.startsWith("\\\\", i)) {
        out.append('\\');
        i++;
        continue;
      }
      int start = i + 1;
      int digits = 4;
      if (text.startsWith("u", start)) {
        start++;
      } else if (text.startsWith("U", start)) {
        start++;
        digits = 8;
      } else if (text.startsWith("+", start)) {
        start++;
        digits = 6;
      }
      int codePoint;
      try {
        codePoint = HexFormat.fromHexDigits(text, start, start + digits);
      } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
        throw new SqlException(SqlState.SYNTAX_ERROR, "invalid Unicode escape");
      }
      if (codePoint == 0 || !Character.isValidCodePoint(codePoint)) {
        throw SqlException.invalidParameter(
            "invalid Unicode code point: %04X".formatted(codePoint));
      }
      out.appendCodePoint(codePoint);
      i = start + digits - 1;
    }
    return Texts.requirePaired(out, SqlState.SYNTAX_ERROR);
  }

  private static void registerQuoting(FunctionRegistry registry) {
    registry.strict("quote_ident(text) text", (a, _) -> Quoting.identifier(text(a, 0)));
    registry.strict("quote_literal(text) text", (a, _) -> Quoting.literal(text(a, 0)));
    registry
        .strict(
            "quote_literal(anyelement) text",
            (a, site) -> Quoting.literal(asText(value(a, 0), site.arguments().getFirst(), site)))
        .with(Flag.STABLE);
    registry
        .lax(
            "quote_nullable(anyelement) text",
            (a, site) ->
                a[0] == null
                    ? "NULL"
                    : Quoting.literal(asText(value(a, 0), site.arguments().getFirst(), site)))
        .with(Flag.STABLE);
    registry.strict(
        "parse_ident(text) text[]",
        (a, _) -> ArrayValue.of(SqlType.TEXT, Quoting.parseIdentifier(text(a, 0))));
    registry
        .strict(
            "parse_ident(text,bool) text[]",
            (a, _) ->
                ArrayValue.of(
                    SqlType.TEXT, Quoting.parseIdentifier(text(a, 0), Arguments.truth(a, 1))))
        .added();
    registry
        .strict(
            "nameconcatoid(name,oid) name",
            (a, _) -> withSuffix(text(a, 0), "_" + Arguments.integer(a, 1)))
        .added();
  }

  /// Shortens the name, so that the ASCII suffix always fits.
  private static String withSuffix(String name, String suffix) {
    return Texts.cutName(suffix + name).substring(suffix.length()) + suffix;
  }
}
