package io.massifdb.expression;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A template for numbers without the text that it only passes on, which keeps its case and whose
/// digits and letters are no patterns: `"sum: "999`.

final class TemplateTexts {
  /// Stands for a text; SQL strings have no such character.
  private static final char MARK = 0;

  private static final Pattern PATTERNS =
      Pattern.compile("EEEE|FM|MI|PL|PR|RN|SG|TH|eeee|fm|mi|pl|pr|rn|sg|th|[09.,$ DGLSVdglsv]");

  private TemplateTexts() {}

  /// @param format from a template of patterns alone to the text of the number
  static String around(String template, UnaryOperator<String> format) {
    StringBuilder patterns = new StringBuilder();
    Deque<StringBuilder> texts = new ArrayDeque<>();
    Matcher pattern = PATTERNS.matcher(template);
    int at = 0;
    while (at < template.length()) {
      if (pattern.region(at, template.length()).lookingAt()) {
        patterns.append(pattern.group());
        at = pattern.end();
      } else {
        patterns.append(MARK);
        texts.add(new StringBuilder());
        at = text(template, at, texts.getLast());
      }
    }
    String number = format.apply(patterns.toString());
    boolean lower = patterns.indexOf("th") >= 0 || patterns.indexOf("rn") >= 0;
    StringBuilder out = new StringBuilder();
    (lower ? number.toLowerCase(Locale.ROOT) : number)
        .chars()
        .forEach(c -> out.append(c == MARK ? texts.removeFirst() : Character.toString(c)));
    return out.toString();
  }

  private static int text(String template, int at, StringBuilder out) {
    if (template.charAt(at) == '"') {
      return DateTemplate.appendQuoted(template, at + 1, out);
    }
    int own = template.startsWith("\\\"", at) ? at + 1 : at;
    out.append(template.charAt(own));
    return own + 1;
  }
}
