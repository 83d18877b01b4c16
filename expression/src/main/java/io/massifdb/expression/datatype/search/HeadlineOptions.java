package io.massifdb.expression.datatype.search;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The last argument of `ts_headline`.
record HeadlineOptions(
    String start,
    String stop,
    String delimiter,
    int wordsMin,
    int wordsMax,
    int shortWord,
    int fragments,
    boolean all) {
  private static final Pattern OPTION =
      Pattern.compile(
          "\\G[\\s,]*+([^\\s=]++)\\s*+=\\s*+(?:\"((?:[^\"]++|\"\")*+)\"|'((?:[^']++|'')*+)'|([^\\s,]++))");

  static HeadlineOptions parse(String text) {
    Map<String, String> given = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    int end = 0;
    for (Matcher it = OPTION.matcher(text); it.find(); end = it.end()) {
      given.put(
          it.group(1),
          it.group(2) != null
              ? it.group(2).replace("\"\"", "\"")
              : it.group(3) != null ? it.group(3).replace("''", "'") : it.group(4));
    }
    if (!text.substring(end).matches("[\\s,]*")) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR, "invalid parameter list format: \"" + text + "\"");
    }
    HeadlineOptions options =
        new HeadlineOptions(
            marker(given, "StartSel", "<b>"),
            marker(given, "StopSel", "</b>"),
            marker(given, "FragmentDelimiter", " ... "),
            number(take(given, "MinWords", "15")),
            number(take(given, "MaxWords", "35")),
            number(take(given, "ShortWord", "3")),
            number(take(given, "MaxFragments", "0")),
            take(given, "HighlightAll", "").matches("(?i)1|on|t|true|y|yes"));
    given
        .keySet()
        .forEach(name -> require(false, "unrecognized headline parameter: \"" + name + "\""));
    if (!options.all) {
      require(options.wordsMin < options.wordsMax, "MinWords should be less than MaxWords");
      require(options.wordsMin > 0, "MinWords should be positive");
      require(options.shortWord >= 0, "ShortWord should be >= 0");
      require(options.fragments >= 0, "MaxFragments should be >= 0");
    }
    return options;
  }

  private static String take(Map<String, String> given, String name, String otherwise) {
    return Objects.requireNonNullElse(given.remove(name), otherwise);
  }

  /// The bound is PostgreSQL's. A marker is repeated for each match, so it multiplies the text.
  private static String marker(Map<String, String> given, String name, String otherwise) {
    String value = take(given, name, otherwise);
    require(
        value.getBytes(StandardCharsets.UTF_8).length <= Short.MAX_VALUE,
        "value for \"" + name + "\" is too long");
    return value;
  }

  private static int number(String text) {
    return ((Long) TextParser.parse(text, SqlType.INT4, EvaluationContext.NONE)).intValue();
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, message);
    }
  }
}
