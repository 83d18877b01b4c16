package io.massifdb.expression.function.format;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.RecentTexts;
import io.massifdb.expression.datetime.TemplateTexts;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A parsed template of to_char for numbers and of to_number.
final class NumberPattern {
  enum Kind {
    NINE,
    ZERO,
    POINT,
    GROUP,
    CURRENCY,
    /// `S`: a sign next to the digits.
    SIGN,
    MINUS,
    PLUS,
    /// `SG`: a sign at a fixed position.
    EITHER_SIGN,
    BRACKETS,
    ORDINAL,
    ROMAN,
    SHIFT,
    EXPONENT,
    /// `FM`: no padding.
    COMPACT,
    /// `B`, `C` and `SP`, which print nothing in PostgreSQL.
    NOTHING,
    LITERAL
  }

  record Element(Kind kind, String text) {}

  private static final Pattern KEYWORD =
      Pattern.compile(
          "EEEE|FM|MI|PL|PR|RN|SG|SP|TH|eeee|fm|mi|pl|pr|rn|sg|sp|th|[09.,BCDGLSVbcdglsv]");

  private static final RecentTexts<NumberPattern> RECENT = new RecentTexts<>(NumberPattern::new);

  private final List<Element> elements = new ArrayList<>();
  private final Set<Kind> kinds = EnumSet.noneOf(Kind.class);
  private int wholeDigits;
  private int decimals;
  private int shift;
  private int firstZero = -1;
  private int zerosEnd;
  private int digitsBeforeSign = -1;

  static NumberPattern of(String template) {
    return RECENT.get(template);
  }

  private NumberPattern(String template) {
    TemplateTexts.requireLength(template);
    Matcher keyword = KEYWORD.matcher(template);
    int at = 0;
    while (at < template.length()) {
      if (keyword.region(at, template.length()).lookingAt()) {
        add(kindOf(keyword.group()), keyword.group());
        at = keyword.end();
      } else {
        StringBuilder text = new StringBuilder();
        at = TemplateTexts.literal(template, at, text);
        elements.add(new Element(Kind.LITERAL, text.toString()));
      }
    }
  }

  private static Kind kindOf(String keyword) {
    return switch (keyword.toUpperCase(Locale.ROOT)) {
      case "9" -> Kind.NINE;
      case "0" -> Kind.ZERO;
      case ".", "D" -> Kind.POINT;
      case ",", "G" -> Kind.GROUP;
      case "L" -> Kind.CURRENCY;
      case "S" -> Kind.SIGN;
      case "MI" -> Kind.MINUS;
      case "PL" -> Kind.PLUS;
      case "SG" -> Kind.EITHER_SIGN;
      case "PR" -> Kind.BRACKETS;
      case "TH" -> Kind.ORDINAL;
      case "RN" -> Kind.ROMAN;
      case "V" -> Kind.SHIFT;
      case "EEEE" -> Kind.EXPONENT;
      case "FM" -> Kind.COMPACT;
      default -> Kind.NOTHING;
    };
  }

  private void add(Kind kind, String text) {
    refuse(
        has(Kind.EXPONENT),
        kind == Kind.EXPONENT
            ? "cannot use \"EEEE\" twice"
            : "\"EEEE\" must be the last pattern used");
    switch (kind) {
      case NINE, ZERO -> addDigit(kind, text);
      case POINT, SHIFT -> {
        refuse(kind == Kind.POINT && has(kind), "multiple decimal points");
        refuse(
            has(kind == Kind.POINT ? Kind.SHIFT : Kind.POINT),
            "cannot use \"V\" and decimal point together");
      }
      case SIGN -> {
        refuse(has(kind), "cannot use \"S\" twice");
        refuse(
            hasFixedSign() || has(Kind.BRACKETS),
            "cannot use \"S\" and \"PL\"/\"MI\"/\"SG\"/\"PR\" together");
        digitsBeforeSign = has(Kind.POINT) ? -1 : wholeDigits;
      }
      case MINUS, PLUS, EITHER_SIGN ->
          refuse(
              has(Kind.SIGN),
              "cannot use \"S\" and \"" + text.toUpperCase(Locale.ROOT) + "\" together");
      case BRACKETS ->
          refuse(
              has(Kind.SIGN) || hasFixedSign(),
              "cannot use \"PR\" and \"S\"/\"PL\"/\"MI\"/\"SG\" together");
      case EXPONENT ->
          refuse(
              hasFixedSign()
                  || EnumSet.of(Kind.COMPACT, Kind.SIGN, Kind.BRACKETS, Kind.ROMAN, Kind.SHIFT)
                      .stream()
                      .anyMatch(this::has),
              "\"EEEE\" is incompatible with other formats");
      case GROUP, CURRENCY, ORDINAL, ROMAN, COMPACT, NOTHING, LITERAL -> {}
    }
    kinds.add(kind);
    elements.add(new Element(kind, text));
  }

  private void addDigit(Kind kind, String text) {
    refuse(has(Kind.BRACKETS), "\"" + text + "\" must be ahead of \"PR\"");
    if (kind == Kind.NINE && has(Kind.SHIFT)) {
      shift++;
    } else if (has(Kind.POINT)) {
      decimals++;
    } else {
      firstZero = kind == Kind.ZERO && firstZero < 0 ? wholeDigits : firstZero;
      wholeDigits++;
    }
    zerosEnd = kind == Kind.ZERO ? wholeDigits + decimals : zerosEnd;
  }

  private static void refuse(boolean wrong, String message) {
    if (wrong) {
      throw new SqlException(SqlState.SYNTAX_ERROR, message);
    }
  }

  List<Element> elements() {
    return elements;
  }

  boolean has(Kind kind) {
    return kinds.contains(kind);
  }

  /// Whether `MI`, `PL` or `SG` gives the sign a position of its own.
  boolean hasFixedSign() {
    return has(Kind.MINUS) || has(Kind.PLUS) || has(Kind.EITHER_SIGN);
  }

  /// Whether `S` has whole digits after it.
  boolean signLeads() {
    return digitsBeforeSign >= 0 && digitsBeforeSign != wholeDigits();
  }

  /// The digits before the decimal point, including those after `V`.
  int wholeDigits() {
    return wholeDigits + shift;
  }

  int decimals() {
    return decimals;
  }

  /// The power of ten by which `V` multiplies.
  int shift() {
    return shift;
  }

  /// The position among the whole digits from which zeros are printed; -1 for none.
  int firstZero() {
    return firstZero;
  }

  /// The number of digits up to and including the last `0`.
  int zerosEnd() {
    return zerosEnd;
  }
}
