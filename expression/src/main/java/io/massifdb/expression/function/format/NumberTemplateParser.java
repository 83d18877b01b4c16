package io.massifdb.expression.function.format;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datetime.DateTimeText;
import io.massifdb.expression.function.format.NumberPattern.Element;
import io.massifdb.expression.function.format.NumberPattern.Kind;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Numeric;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `to_number`: each pattern of the template takes one character of the text, if that is what it
/// stands for; a digit takes a blank and a sign before it too. What is left of the text is ignored.
final class NumberTemplateParser {
  /// The decimals that PostgreSQL's division by the power of ten of `V` adds.
  private static final int SHIFT_SCALE = 16;

  private final int[] text;
  private final NumberPattern pattern;
  private final StringBuilder number = new StringBuilder();
  private int at;
  private int sign;
  private int digits;

  /// -1 before the decimal point.
  private int decimals = -1;

  private NumberTemplateParser(String text, String template) {
    this.text = text.codePoints().toArray();
    this.pattern = NumberPattern.of(template);
  }

  static @Nullable Numeric parse(String text, String template) {
    return template.isEmpty() ? null : new NumberTemplateParser(text, template).parse();
  }

  private Numeric parse() {
    if (pattern.has(Kind.EXPONENT)) {
      throw new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "\"EEEE\" not supported for input");
    }
    if (pattern.has(Kind.ROMAN)) {
      return roman();
    }
    for (Element element : pattern.elements()) {
      if (at < text.length) {
        read(element);
      }
    }
    if (digits == 0) {
      throw SqlType.NUMERIC.invalidInput(sign == 0 ? " " : Character.toString(sign));
    }
    BigDecimal value = new BigDecimal((sign == '-' ? "-" : "") + number);
    if (value.signum() != 0 && value.precision() - value.scale() > pattern.wholeDigits()) {
      throw new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "numeric field overflow");
    }
    int shift = pattern.shift();
    return Numeric.of(
        shift == 0 ? value : value.movePointLeft(shift).setScale(Math.max(shift, SHIFT_SCALE)));
  }

  private Numeric roman() {
    List<Kind> kinds = Each.map(pattern.elements(), Element::kind);
    if (kinds.indexOf(Kind.ROMAN) != kinds.lastIndexOf(Kind.ROMAN)) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "cannot use \"RN\" twice");
    }
    if (!EnumSet.of(Kind.ROMAN, Kind.COMPACT, Kind.LITERAL).containsAll(kinds)) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR,
          "\"RN\" is incompatible with other formats",
          "\"RN\" may only be used together with \"FM\".",
          null);
    }
    pattern.elements().subList(0, kinds.indexOf(Kind.ROMAN)).forEach(this::read);
    if (at >= text.length) {
      throw SqlType.NUMERIC.invalidInput(" ");
    }
    return Numeric.of(RomanNumerals.parse(new String(text, at, text.length - at)));
  }

  private void read(Element element) {
    switch (element.kind()) {
      case NINE, ZERO, POINT -> {
        position(element.kind());
        at++;
      }
      case GROUP -> at += text[at] == ',' && !pattern.has(Kind.COMPACT) ? 1 : 0;
      case MINUS -> fixedSign(text[at] == '-');
      case PLUS -> fixedSign(text[at] == '+');
      case EITHER_SIGN -> fixedSign(isSign(at));
      case CURRENCY -> skipOther(1);
      case ORDINAL -> skipOther(pattern.has(Kind.POINT) ? 0 : 2);
      case LITERAL -> at += element.text().codePointCount(0, element.text().length());
      case SIGN, BRACKETS, ROMAN, SHIFT, EXPONENT, COMPACT, NOTHING -> {}
    }
  }

  /// Reads a digit or the point, with the sign next to it, and stops on the last character taken.
  private void position(Kind kind) {
    at += peek(at) == ' ' ? 1 : 0;
    if (sign == 0 && digits == 0 && kind != Kind.POINT) {
      if (isSign(at)) {
        sign = text[at++];
      } else if (peek(at) == '<' && pattern.has(Kind.BRACKETS)) {
        sign = '-';
        at++;
      }
    }
    boolean isDigit = DateTimeText.isDigit(peek(at));
    if (isDigit && decimals == pattern.decimals()) {
      return;
    }
    boolean taken = isDigit || (peek(at) == '.' && decimals < 0 && pattern.has(Kind.POINT));
    if (taken) {
      number.appendCodePoint(text[at]);
      digits += isDigit ? 1 : 0;
      decimals += !isDigit || decimals >= 0 ? 1 : 0;
    }
    if (sign == 0 && digits > 0) {
      if (taken && pattern.has(Kind.SIGN) && isSign(at + 1)) {
        sign = text[++at];
      } else if (!taken && pattern.hasFixedSign() && isSign(at)) {
        sign = text[at];
      }
    }
  }

  private void fixedSign(boolean present) {
    if (present) {
      sign = text[at++];
    } else {
      skipOther(1);
    }
  }

  /// Skips characters that are no part of a number.
  private void skipOther(int most) {
    for (int i = 0; i < most && at < text.length && "0123456789.,+-".indexOf(text[at]) < 0; i++) {
      at++;
    }
  }

  private boolean isSign(int index) {
    return peek(index) == '-' || peek(index) == '+';
  }

  private int peek(int index) {
    return index < text.length ? text[index] : 0;
  }
}
