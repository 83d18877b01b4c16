package io.massifdb.jdbc.internal.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.postgresql.core.Parser;

/// Splits a text into statements and those into tokens, with PgJDBC's rules for quotes and
/// comments. Tokens are in lower case. A quoted name loses its quotes; a literal keeps the opening
/// one.
final class SqlTokens {
  private SqlTokens() {}

  static List<List<String>> statements(String sql) {
    char[] text = sql.toCharArray();
    List<List<String>> statements = new ArrayList<>();
    List<String> tokens = new ArrayList<>();
    for (int start = 0; start < text.length; ) {
      char first = text[start];
      int end = Math.min(text.length, last(text, start) + 1);
      boolean comment = (first == '-' || first == '/') && end > start + 1;
      if (first == ';') {
        statements.add(tokens);
        tokens = new ArrayList<>();
      } else if (!comment && !Character.isWhitespace(first)) {
        int from = first == '"' ? start + 1 : start;
        int to = first == '"' || first == '\'' ? Math.max(start + 1, end - 1) : end;
        tokens.add(sql.substring(from, to).toLowerCase(Locale.ROOT));
      }
      start = end;
    }
    statements.add(tokens);
    statements.removeIf(List::isEmpty);
    return statements;
  }

  /// The index of the last character of the token or comment that begins at `start`.
  private static int last(char[] text, int start) {
    return switch (text[start]) {
      case '\'' -> Parser.parseSingleQuotes(text, start, true);
      case '"' -> Parser.parseDoubleQuotes(text, start);
      case '-' -> Parser.parseLineComment(text, start);
      case '/' -> Parser.parseBlockComment(text, start);
      case '$' -> Parser.parseDollarQuotes(text, start);
      default -> lastOfWord(text, start);
    };
  }

  private static int lastOfWord(char[] text, int start) {
    int last = start;
    if (Parser.isIdentifierContChar(text[start])) {
      while (last + 1 < text.length && Parser.isIdentifierContChar(text[last + 1])) {
        last++;
      }
    }
    return last;
  }
}
