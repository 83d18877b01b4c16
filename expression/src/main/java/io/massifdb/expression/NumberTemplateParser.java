package io.massifdb.expression;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// `to_number`: each pattern of the template takes one character of the text, if that is what it
/// stands for; a digit takes a blank and a sign before it too. What is left of the text is ignored.
final class NumberTemplateParser {
  private static final Pattern PATTERN =
      Pattern.compile("FM|MI|PL|PR|SG|TH|RN|EEEE|\"[^\"]*\"?|.", Pattern.DOTALL);

  private final String text;
  private final String template;
  private final StringBuilder digits = new StringBuilder();
  private int at;
  private boolean negative;
  private int decimalsLeft;

  private NumberTemplateParser(String text, String template) {
    this.text = text;
    this.template = template.toUpperCase(Locale.ROOT);
    this.decimalsLeft = NumberTemplate.decimals(this.template);
  }

  static @Nullable Numeric parse(String text, String template) {
    return template.isEmpty() ? null : new NumberTemplateParser(text, template).parse();
  }

  private Numeric parse() {
    Matcher pattern = PATTERN.matcher(template);
    while (at < text.length() && pattern.find()) {
      read(pattern.group());
    }
    if (digits.isEmpty() || ".".contentEquals(digits)) {
      throw TextParser.invalid(SqlType.NUMERIC, " ");
    }
    BigDecimal value = new BigDecimal(digits.toString());
    return Numeric.of(negative ? value.negate() : value);
  }

  private void read(String pattern) {
    switch (pattern) {
      case "9", "0", ".", "D" -> digit();
      case ",", "G" -> accept(",");
      case "MI", "PL", "SG" -> {
        negative |= !pattern.equals("PL") && text.charAt(at) == '-';
        at += sign() ? 0 : skippable(1);
      }
      case "L" -> at += skippable(1);
      case "TH" -> at += skippable(2);
      case "FM", "PR", "S", "V", "B" -> {}
      case "RN", "EEEE" ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "\"" + pattern + "\" not supported for input");
      default -> at += skippable(pattern.replace("\"", "").length());
    }
  }

  private void digit() {
    accept(" ");
    boolean point = digits.indexOf(".") >= 0;
    if (digits.isEmpty() && !sign() && template.contains("PR")) {
      negative |= accept("<");
    }
    if (isDigit(at) && (!point || decimalsLeft > 0)) {
      decimalsLeft -= point ? 1 : 0;
      digits.append(text.charAt(at++));
    } else if (!point && template.matches("(?s).*[.D].*") && accept(".")) {
      digits.append('.');
    } else if (digits.isEmpty() || !sign()) {
      at += isDigit(at) ? 0 : 1;
    }
    if (!digits.isEmpty() && template.matches("(?s).*[90.D]S(?!G).*")) {
      sign();
    }
  }

  private boolean sign() {
    boolean minus = accept("-");
    negative |= minus;
    return minus || accept("+");
  }

  /// How many of the next characters are no part of a number.
  private int skippable(int most) {
    int count = 0;
    while (count < most
        && at + count < text.length()
        && "0123456789.,+-".indexOf(text.charAt(at + count)) < 0) {
      count++;
    }
    return count;
  }

  private boolean isDigit(int place) {
    return place < text.length() && text.charAt(place) >= '0' && text.charAt(place) <= '9';
  }

  private boolean accept(String symbol) {
    boolean here = text.startsWith(symbol, at);
    at += here ? 1 : 0;
    return here;
  }
}
