package io.massifdb.expression.datatype.ltree;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A label of a query, with its flags.
///
/// @param byWords `%`: each of its words, between underscores, is a word of the label

record LabelPattern(String name, boolean byWords, boolean anyCase, boolean prefix) {
  /// The slash stands for a hyphen; see [LtreeType#swapHyphens].
  static final String LABEL = "[\\p{IsAlphabetic}\\p{IsDigit}_/]++";

  static final Pattern WITH_FLAGS = Pattern.compile("(" + LABEL + ")([%@*]*+)");
  private static final int LENGTH_MAX = 1000;

  static LabelPattern of(java.util.regex.MatchResult match) {
    String flags = match.group(2);
    return new LabelPattern(
        checked(match.group(1)), flags.contains("%"), flags.contains("@"), flags.contains("*"));
  }

  static String checked(String label) {
    if (label.codePointCount(0, label.length()) > LENGTH_MAX) {
      throw new SqlException(SqlState.NAME_TOO_LONG, "label string is too long");
    }
    return label;
  }

  boolean matches(String label) {
    if (!byWords) {
      return fits(name, label);
    }
    List<String> words = List.of(label.split("_", -1));
    return Stream.of(name.split("_", -1))
        .allMatch(own -> own.isEmpty() || Each.any(words, it -> fits(own, it)));
  }

  private boolean fits(String own, String word) {
    return (prefix || own.length() == word.length())
        && word.regionMatches(anyCase, 0, own, 0, own.length());
  }

  @Override
  public String toString() {
    return name + (byWords ? "%" : "") + (anyCase ? "@" : "") + (prefix ? "*" : "");
  }
}
