package io.massifdb.expression.datatype.embedding;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.SearchedText;
import io.massifdb.expression.type.TypeKind;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the text `[1,2.5,3e-2]`. An element is what C's `strtof` accepts.
final class EmbeddingParser {
  private static final Pattern NUMBER =
      Pattern.compile(
          "[+-]?+(?:(?<nan>nan)|(?<infinity>inf)"
              + "|(?<hex>0x(?:[0-9a-f]++\\.?+[0-9a-f]*+|\\.[0-9a-f]++))(?<power>p[+-]?+[0-9]++)?+"
              + "|(?:[0-9]++\\.?+[0-9]*+|\\.[0-9]++)(?:e[+-]?+[0-9]++)?+)",
          Pattern.CASE_INSENSITIVE);

  /// The powers of ten that a double holds exactly.
  private static final double[] POWERS = {
    1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16,
    1e17, 1e18, 1e19, 1e20, 1e21, 1e22
  };

  /// One more digit fits into a long below this.
  private static final long DIGITS_LIMIT = Long.MAX_VALUE / 10 - 1;

  /// The bits of a double's fraction that a float lacks.
  private static final long DROPPED_BITS = (1L << 29) - 1;

  private static final long HALFWAY = 1L << 28;

  private final String text;
  private final TypeKind kind;
  private int position;

  private EmbeddingParser(String text, TypeKind kind) {
    this.text = text;
    this.kind = kind;
  }

  static float[] parse(String text, TypeKind kind) {
    return new EmbeddingParser(text, kind).elements();
  }

  private float[] elements() {
    if (!accept('[')) {
      throw malformed("Vector contents must start with \"[\".");
    }
    if (accept(']')) {
      Embeddings.checkDimensions(0, kind);
    }
    float[] elements = new float[Math.min(text.length() / 8 + 4, Embeddings.DIMENSIONS_MAX)];
    int count = 0;
    do {
      Embeddings.checkDimensions(count + 1L, kind);
      if (count == elements.length) {
        elements = Arrays.copyOf(elements, 2 * count);
      }
      elements[count++] = element();
    } while (accept(','));
    if (!accept(']')) {
      throw malformed(null);
    }
    skipBlanks();
    if (position < text.length()) {
      throw malformed("Junk after closing right brace.");
    }
    return Arrays.copyOf(elements, count);
  }

  private float element() {
    skipBlanks();
    int start = position;
    float quick = plainDecimal();
    float value = Embeddings.rounded(Float.isNaN(quick) ? anyNumber() : quick, kind);
    if (Float.isInfinite(value)) {
      throw Embeddings.outOfRange(text.substring(start, position), kind);
    }
    return value;
  }

  /// Reads a short number without an exponent, as nearly all elements are. For any other, returns
  /// NaN and stays where it is.
  private float plainDecimal() {
    boolean negative = charAt(position) == '-';
    int first = negative ? position + 1 : position;
    int at = first;
    int point = -1;
    long digits = 0;
    for (char c = charAt(at); c != ',' && c != ']'; c = charAt(++at)) {
      if (c >= '0' && c <= '9' && digits < DIGITS_LIMIT && at - first < POWERS.length) {
        digits = digits * 10 + (c - '0');
      } else if (c == '.' && point < 0 && at > first) {
        point = at;
      } else {
        return Float.NaN;
      }
    }
    double value = digits / POWERS[point < 0 ? 0 : at - point - 1];
    // The double is off by at most two units in its last place. That changes the nearest float only
    // if the number lies almost halfway between two.
    if (at == first
        || Math.abs((Double.doubleToRawLongBits(value) & DROPPED_BITS) - HALFWAY) <= 4) {
      return Float.NaN;
    }
    position = at;
    return (float) (negative ? -value : value);
  }

  private float anyNumber() {
    Matcher number = NUMBER.matcher(SearchedText.of(text)).region(position, text.length());
    if (!number.lookingAt()) {
      throw malformed(null);
    }
    position = number.end();
    if (number.group("nan") != null || number.group("infinity") != null) {
      Embeddings.checkElement(
          number.group("nan") != null ? Float.NaN : Float.POSITIVE_INFINITY, kind);
    }
    boolean lacksPower = number.group("hex") != null && number.group("power") == null;
    return Float.parseFloat(number.group() + (lacksPower ? "p0" : ""));
  }

  private char charAt(int index) {
    return index < text.length() ? text.charAt(index) : '\0';
  }

  private boolean accept(char expected) {
    skipBlanks();
    if (charAt(position) != expected) {
      return false;
    }
    position++;
    return true;
  }

  private void skipBlanks() {
    for (char c = charAt(position); c == ' ' || (c >= '\t' && c <= '\r'); c = charAt(position)) {
      LongLoop.turn(position++);
    }
  }

  private SqlException malformed(@Nullable String detail) {
    return new SqlException(
        SqlState.INVALID_TEXT_REPRESENTATION,
        "invalid input syntax for type " + kind.catalogName() + ": \"" + text + "\"",
        detail,
        null);
  }
}
