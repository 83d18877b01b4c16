package io.massifdb.expression.type;

import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/// Tells the two ways to write a built-in type apart. A key word of SQL, such as `integer`, always
/// means it. Any other word is a name in `pg_catalog`, which the search path may not reach first.
public final class TypeSpelling {
  private static final Set<String> KEY_WORDS =
      Set.of(
          "bigint",
          "bit",
          "boolean",
          "char",
          "character",
          "dec",
          "decimal",
          "float",
          "int",
          "integer",
          "interval",
          "nchar",
          "numeric",
          "real",
          "smallint",
          "time",
          "timestamp",
          "varchar");

  private TypeSpelling() {}

  /// @param word unquoted, in lower case
  public static boolean isKeyWord(String word) {
    return KEY_WORDS.contains(word);
  }

  /// Whether the text of a built-in type, such as `date[]`, would mean a user's type.
  ///
  /// @param hides tests whether a name means a user's type
  public static boolean isHidden(String text, Predicate<String> hides) {
    String element = text.replace("[]", "").strip();
    if (element.startsWith("\"")) {
      return hides.test(element.replace("\"", ""));
    }
    String word = element.toLowerCase(Locale.ROOT);
    return !isKeyWord(word) && !word.contains(" ") && !word.contains("(") && hides.test(word);
  }

  /// Puts `pg_catalog` before the text of a built-in type that [#isHidden].
  public static String reachable(String text, Predicate<String> hides) {
    return isHidden(text, hides) ? "pg_catalog." + text : text;
  }
}
