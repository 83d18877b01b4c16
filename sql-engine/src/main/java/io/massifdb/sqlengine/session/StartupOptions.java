package io.massifdb.sqlengine.session;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Parses the start-up parameter `options`: `-c name=value` and `--name=value`. A backslash escapes
/// a space.
public final class StartupOptions {
  private StartupOptions() {}

  /// Skips the words that set nothing, as in the options for another server.
  public static Map<String, String> parse(String text) {
    return parse(text, _ -> {});
  }

  /// @throws SqlException 42601 for a word that sets nothing
  static Map<String, String> parseAll(String text) {
    return parse(
        text,
        word -> {
          throw new SqlException(
                  SqlState.SYNTAX_ERROR,
                  "invalid command-line argument for server process: " + word)
              .withHint("Write each setting as -c name=value.");
        });
  }

  private static Map<String, String> parse(String text, Consumer<String> unknown) {
    Map<String, String> settings = new LinkedHashMap<>();
    List<String> words = words(text);
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      String assignment = "";
      if (word.equals("-c") && i + 1 < words.size()) {
        assignment = words.get(++i);
      } else if (word.startsWith("-c") || word.startsWith("--")) {
        assignment = word.substring(2);
      }
      int equals = assignment.indexOf('=');
      if (equals > 0) {
        settings.put(
            assignment.substring(0, equals).replace('-', '_'), assignment.substring(equals + 1));
      } else {
        unknown.accept(words.get(i));
      }
    }
    return settings;
  }

  private static List<String> words(String text) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\\' && i + 1 < text.length()) {
        word.append(text.charAt(++i));
      } else if (Character.isWhitespace(c)) {
        if (!word.isEmpty()) {
          words.add(word.toString());
          word.setLength(0);
        }
      } else {
        word.append(c);
      }
    }
    if (!word.isEmpty()) {
      words.add(word.toString());
    }
    return words;
  }
}
