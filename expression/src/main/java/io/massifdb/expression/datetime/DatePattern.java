package io.massifdb.expression.datetime;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One element of a template of to_char, to_date or to_timestamp.
public sealed interface DatePattern {
  /// A character that is no pattern.
  record Literal(int character, boolean quoted) implements DatePattern {}

  /// A field of a date or time, with its modifiers.
  ///
  /// @param name in upper case
  /// @param written as in the template, whose case the output follows
  /// @param prefix `FM`, `TM` or empty
  /// @param ordinal `TH`, `th` or empty
  record Keyword(String name, String written, String prefix, String ordinal)
      implements DatePattern {}

  /// Longer keywords stand before their prefixes.
  List<String> KEYWORDS =
      Stream.of(
              """
              A.D. A.M. AD AM B.C. BC CC DAY DDD DD DY Day Dy D FF1 FF2 FF3 FF4 FF5 FF6 FX HH24 \
              HH12 HH IDDD ID IW IYYY IYY IY I J MI MM MONTH MON MS Month Mon OF P.M. PM Q RM \
              SSSSS SSSS SS TZH TZM TZ US WW W Y,YYY YYYY YYY YY Y\
              """
                  .split(" "))
          .flatMap(word -> Stream.of(word, word.toLowerCase(Locale.ROOT)))
          .toList();

  static List<DatePattern> parse(String template) {
    TemplateTexts.requireLength(template);
    List<DatePattern> patterns = new ArrayList<>();
    int at = 0;
    while (at < template.length()) {
      String prefix = wordAt(template, at, List.of("FM", "fm", "TM", "tm"));
      at += prefix == null ? 0 : 2;
      String word = wordAt(template, at, KEYWORDS);
      if (word != null) {
        at += word.length();
        String suffix = wordAt(template, at, List.of("TH", "th", "SP"));
        at += suffix == null ? 0 : 2;
        patterns.add(
            new Keyword(
                word.toUpperCase(Locale.ROOT),
                word,
                prefix == null ? "" : prefix.toUpperCase(Locale.ROOT),
                suffix == null || suffix.equals("SP") ? "" : suffix));
      } else if (at < template.length()) {
        boolean quoted = template.charAt(at) == '"';
        StringBuilder text = new StringBuilder();
        at = TemplateTexts.literal(template, at, text);
        text.codePoints().forEach(c -> patterns.add(new Literal(c, quoted)));
      }
    }
    return patterns;
  }

  /// Parses a template of the SQL standard, which allows only a few separators outside of quotes.
  static List<DatePattern> parseStandard(String template) {
    List<DatePattern> patterns = parse(template);
    for (DatePattern pattern : patterns) {
      if (pattern instanceof Literal(int character, boolean quoted)
          && !quoted
          && "-./,':; ".indexOf(character) < 0) {
        throw new SqlException(
            SqlState.INVALID_DATETIME_FORMAT,
            "invalid datetime format separator: \"" + Character.toString(character) + "\"");
      }
    }
    return patterns;
  }

  private static @Nullable String wordAt(String template, int at, List<String> words) {
    for (String word : words) {
      if (template.startsWith(word, at)) {
        return word;
      }
    }
    return null;
  }
}
