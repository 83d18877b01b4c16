package io.massifdb.sqltests.postgresql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Splits a script as psql does, into statements and backslash commands, and puts in the values of
/// variables. It reads one step at a time, because a step may set a variable that the next one
/// uses.
final class PsqlScript {
  private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?:[\\p{L}_][\\p{L}\\w]*)?\\$");
  private static final Pattern WORD = Pattern.compile("[\\p{L}_][\\p{L}\\w$]*");
  private static final Pattern VARIABLE = Pattern.compile(":(['\"]?)(\\w+)\\1");
  private static final Pattern ROUTINE =
      Pattern.compile("(?i)create\\s+(or\\s+replace\\s+)?(function|procedure)\\b");
  private static final Pattern ARGUMENT =
      Pattern.compile("'((?:[^']|'')*)'|:(['\"]?)(\\w+)\\2|\\S+");
  private static final Pattern READS_SCRIPT =
      Pattern.compile("(?is)\\bcopy\\b.*\\bfrom\\s+std(in|out)\\b");

  /// @param position where the step ends in the script, which is the same on every server
  /// @param sql the text that has gathered, which may be empty before a command
  /// @param command the backslash command that ends the step, without the backslash, or empty
  record Step(String position, String sql, String command) {}

  private final String text;
  private final Map<String, String> variables;
  private int at;
  private int line = 1;
  private int counted;

  PsqlScript(String text, Map<String, String> variables) {
    this.text = text;
    this.variables = variables;
  }

  @Nullable Step next() {
    StringBuilder sql = new StringBuilder();
    int parentheses = 0;
    int blocks = 0;
    while (at < text.length()) {
      int from = at;
      char c = text.charAt(at);
      Matcher match;
      if (text.startsWith("--", at)) {
        at = lineEnd();
        continue;
      } else if (text.startsWith("/*", at)) {
        skipComment();
        sql.append(sql.isEmpty() ? "" : " ");
        continue;
      } else if (text.startsWith("\\;", at) || text.startsWith("\\:", at)) {
        from = at + 1;
        at += 2;
      } else if (c == '\\') {
        int end = lineEnd();
        int second = text.indexOf(" \\", at + 1);
        at = second >= 0 && second < end ? second : end;
        return step(sql, text.substring(from + 1, at).strip());
      } else if (c == '\'' || c == '"') {
        skipQuoted(c == '\'' && "off".equals(variables.get("standard_conforming_strings")));
      } else if (c == '$' && (match = here(DOLLAR_QUOTE)) != null) {
        int end = text.indexOf(match.group(), match.end());
        at = end < 0 ? text.length() : end + match.group().length();
      } else if (text.startsWith("::", at)) {
        at += 2;
      } else if (c == ':' && (match = here(VARIABLE)) != null) {
        at = match.end();
        sql.append(value(match.group(1), match.group(2), match.group()));
        continue;
      } else if ((match = here(WORD)) != null) {
        at = match.end();
        String word = match.group().toLowerCase(Locale.ROOT);
        if (word.equals("e") && text.startsWith("'", at)) {
          skipQuoted(true);
        } else if (parentheses == 0 && ROUTINE.matcher(sql).lookingAt()) {
          blocks +=
              switch (word) {
                case "begin" -> 1;
                case "case" -> blocks > 0 ? 1 : 0;
                case "end" -> blocks > 0 ? -1 : 0;
                default -> 0;
              };
        }
      } else {
        at++;
        parentheses = Math.max(0, parentheses + (c == '(' ? 1 : c == ')' ? -1 : 0));
        if (c == ';' && parentheses == 0 && blocks == 0) {
          return step(sql, "");
        } else if (sql.isEmpty() && Character.isWhitespace(c)) {
          continue;
        }
      }
      sql.append(text, from, at);
    }
    return sql.isEmpty() ? null : step(sql, "");
  }

  /// Takes the lines that follow a COPY from the script. A COPY that is meant to fail may have
  /// none, and then the next end marker belongs to a later one.
  List<String> copyData(String sql) {
    List<String> lines = new ArrayList<>();
    if (!READS_SCRIPT.matcher(sql).find()) {
      return List.of();
    }
    int start = at;
    at = lineEnd();
    while (at < text.length()) {
      int from = ++at;
      at = lineEnd();
      String data = text.substring(from, at);
      if (data.equals("\\.")) {
        return List.copyOf(lines);
      } else if (READS_SCRIPT.matcher(data).find()) {
        break;
      }
      lines.add(data);
    }
    at = start;
    return List.of();
  }

  /// The words of a backslash command, unquoted and with the values of variables.
  List<String> words(String command) {
    return ARGUMENT
        .matcher(command)
        .results()
        .map(it ->
            it.group(1) != null
                ? it.group(1).replace("''", "'")
                : it.group(3) != null ? value(it.group(2), it.group(3), it.group()) : it.group())
        .toList();
  }

  private String value(String quote, String name, String otherwise) {
    String value = variables.get(name);
    return value == null ? otherwise : quote + value.replace(quote, quote + quote) + quote;
  }

  private Step step(StringBuilder sql, String command) {
    for (; counted < at; counted++) {
      line += text.charAt(counted) == '\n' ? 1 : 0;
    }
    return new Step(
        line + ":" + (at - text.lastIndexOf('\n', at - 1)), sql.toString().strip(), command);
  }

  private @Nullable Matcher here(Pattern pattern) {
    Matcher matcher = pattern.matcher(text).region(at, text.length());
    return matcher.lookingAt() ? matcher : null;
  }

  private int lineEnd() {
    int end = text.indexOf('\n', at);
    return end < 0 ? text.length() : end;
  }

  private void skipQuoted(boolean escapes) {
    char quote = text.charAt(at++);
    while (at < text.length()) {
      char c = text.charAt(at++);
      if (c == '\\' && escapes) {
        at++;
      } else if (c == quote) {
        if (at == text.length() || text.charAt(at) != quote) {
          return;
        }
        at++;
      }
    }
    at = text.length();
  }

  private void skipComment() {
    int depth = 0;
    do {
      int change = text.startsWith("/*", at) ? 1 : text.startsWith("*/", at) ? -1 : 0;
      depth += change;
      at += change == 0 ? 1 : 2;
    } while (depth > 0 && at < text.length());
  }
}
