package io.massifdb.expression.function.regex;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/// Translates PostgreSQL's advanced regular expressions to java.util.regex. Bracket expressions are
/// rewritten, since Java gives `[`, `&&` and a backslash inside of them other meanings; word
/// boundaries have other letters. Where a match ends, [MatchExtent] says.
public final class RegularExpressions {
  /// @param extent null where Java's first match is PostgreSQL's too
  public record Compiled(
      String source, String options, Pattern pattern, @Nullable MatchExtent extent) {}

  /// By hash, the last one wins: most expressions are asked for with every row.
  private static final AtomicReferenceArray<Compiled> RECENT = new AtomicReferenceArray<>(256);

  private static final int RECENT_LENGTH_MAX = 4096;

  /// Compiling cannot be cancelled.
  private static final int LENGTH_MAX = 1 << 20;

  private final String source;
  private final boolean byLines;
  private final StringBuilder out = new StringBuilder();
  private int at;

  private RegularExpressions(String source, boolean byLines) {
    this.byLines = byLines;
    this.source = source;
  }

  /// The pattern of an expression; 2201B when it is malformed.
  ///
  /// @param options letters of the third argument of the regexp functions
  public static Compiled compile(String source, String options) {
    int slot = Math.floorMod(source.hashCode() + options.hashCode(), RECENT.length());
    Compiled known = RECENT.get(slot);
    if (known != null && known.source().equals(source) && known.options().equals(options)) {
      return known;
    }
    Pattern pattern = compileAnew(source, options);
    Compiled compiled = new Compiled(source, options, pattern, MatchExtent.of(pattern));
    if (source.length() <= RECENT_LENGTH_MAX) {
      RECENT.set(slot, compiled);
    }
    return compiled;
  }

  private static Pattern compileAnew(String source, String options) {
    if (source.length() > LENGTH_MAX) {
      throw invalid("regular expression is too complex");
    }
    int flags = Pattern.DOTALL | Pattern.UNIX_LINES | Pattern.UNICODE_CHARACTER_CLASS;
    String expression = source;
    String letters = options;
    if (expression.startsWith("***=")) {
      return pattern(Pattern.quote(expression.substring(4)), 0);
    }
    if (expression.startsWith("***:")) {
      expression = expression.substring(4);
    }
    if (expression.startsWith("(?") && expression.matches("(?s)\\(\\?[a-z]+\\).*")) {
      int close = expression.indexOf(')');
      letters = letters + expression.substring(2, close);
      expression = expression.substring(close + 1);
    }
    boolean quoted = false;
    boolean expanded = false;
    for (int i = 0; i < letters.length(); i++) {
      switch (letters.charAt(i)) {
        case 'i' -> flags |= Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE;
        case 'c' -> flags &= ~Pattern.CASE_INSENSITIVE;
        case 'n', 'm' -> flags = (flags | Pattern.MULTILINE) & ~Pattern.DOTALL;
        case 'p' -> flags &= ~Pattern.DOTALL;
        case 'w' -> flags |= Pattern.MULTILINE;
        case 's' -> flags = (flags | Pattern.DOTALL) & ~Pattern.MULTILINE;
        case 'x' -> expanded = true;
        case 'q' -> quoted = true;
        case 'g', 'e', 't', 'b' -> {}
        default ->
            throw new SqlException(
                SqlState.INVALID_PARAMETER_VALUE,
                "invalid regular expression option: \"" + letters.charAt(i) + "\"");
      }
    }
    try {
      if (quoted) {
        return expression.length() > RECENT_LENGTH_MAX
            ? pattern(Pattern.quote(expression), flags)
            : Pattern.compile(expression, flags | Pattern.LITERAL);
      }
      String translated =
          new RegularExpressions(expression, (flags & Pattern.MULTILINE) != 0).translate();
      return pattern(translated, expanded ? flags | Pattern.COMMENTS : flags);
    } catch (PatternSyntaxException exception) {
      throw invalid(exception.getDescription());
    }
  }

  /// For an expression that begins with plain characters the JDK builds a table, in quadratic time.
  /// An empty group in front of a long one prevents that.
  private static Pattern pattern(String expression, int flags) {
    return Pattern.compile(
        expression.length() > RECENT_LENGTH_MAX ? "(?:)" + expression : expression, flags);
  }

  private static SqlException invalid(String reason) {
    return new SqlException(
        SqlState.INVALID_REGULAR_EXPRESSION, "invalid regular expression: " + reason);
  }

  private String translate() {
    while (at < source.length()) {
      char c = source.charAt(at++);
      switch (c) {
        case '[' -> bracket();
        // Java's matches before a last line break, too.
        case '$' -> out.append(byLines ? "$" : "\\z");
        // Java's does not match at the end of the text.
        case '^' -> out.append(byLines ? "(?<![^\\n])" : "^");
        case '\\' -> escape();
        case '{' -> {
          boolean bound = at < source.length() && Character.isDigit(source.charAt(at));
          out.append(bound ? "{" : "\\{");
        }
        default -> out.append(c);
      }
    }
    return out.toString();
  }

  private void escape() {
    if (at >= source.length()) {
      throw invalid("invalid escape \\ sequence");
    }
    char c = source.charAt(at++);
    switch (c) {
      case 'm' -> out.append("\\b(?=\\w)");
      case 'M' -> out.append("\\b(?<=\\w)");
      case 'y' -> out.append("\\b");
      case 'Y' -> out.append("\\B");
      case 'A' -> out.append("\\A");
      case 'Z' -> out.append("\\z");
      default -> out.append(escaped(c));
    }
  }

  /// What means the same within brackets and outside.
  private static String escaped(char c) {
    return switch (c) {
      case 'b' -> "\\x08";
      case 'B' -> "\\\\";
      case 'v' -> "\\x0B";
      case 'd' -> "[0-9]";
      case 'D' -> "[^0-9]";
      default -> "\\" + c;
    };
  }

  private void bracket() {
    if (source.startsWith("[:<:]]", at)) {
      out.append("\\b(?=\\w)");
      at += 6;
      return;
    }
    if (source.startsWith("[:>:]]", at)) {
      out.append("\\b(?<=\\w)");
      at += 6;
      return;
    }
    out.append('[');
    if (at < source.length() && source.charAt(at) == '^') {
      out.append('^');
      at++;
    }
    boolean first = true;
    while (true) {
      if (at >= source.length()) {
        throw invalid("brackets [] not balanced");
      }
      char c = source.charAt(at++);
      if (c == ']' && !first) {
        out.append(']');
        return;
      }
      first = false;
      bracketMember(c);
    }
  }

  private void bracketMember(char c) {
    if (c == '[' && at < source.length() && ":.=".indexOf(source.charAt(at)) >= 0) {
      char kind = source.charAt(at);
      int end = source.indexOf(kind + "]", at + 1);
      if (end < 0) {
        throw invalid("brackets [] not balanced");
      }
      String name = source.substring(at + 1, end);
      at = end + 2;
      out.append(kind == ':' ? characterClass(name) : Pattern.quote(name));
    } else if (c == '\\') {
      if (at >= source.length()) {
        throw invalid("invalid escape \\ sequence");
      }
      out.append(escaped(source.charAt(at++)));
    } else if (c == '[' || c == '&' || c == '~' || c == ']') {
      out.append('\\').append(c);
    } else {
      out.append(c);
    }
  }

  private static String characterClass(String name) {
    return switch (name) {
      case "alpha" -> "\\p{IsAlphabetic}";
      case "digit" -> "0-9";
      case "alnum" -> "\\p{IsAlphabetic}0-9";
      case "upper" -> "\\p{Lu}";
      case "lower" -> "\\p{Ll}";
      case "space" -> "\\s";
      case "punct" -> "\\p{P}\\p{S}";
      case "blank" -> " \\t";
      case "cntrl" -> "\\p{Cntrl}";
      case "graph" -> "\\p{Graph}";
      case "print" -> "\\p{Print}";
      case "xdigit" -> "0-9A-Fa-f";
      case "word" -> "\\w";
      default -> throw invalid("invalid character class");
    };
  }
}
