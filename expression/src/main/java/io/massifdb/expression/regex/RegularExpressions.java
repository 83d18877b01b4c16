package io.massifdb.expression.regex;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Translates PostgreSQL's advanced regular expressions to java.util.regex. Bracket expressions are
/// rewritten, since Java gives `[`, `&&` and a backslash inside of them other meanings; word
/// boundaries have other letters. [PreferredMatch] says where a match and its groups end.
public final class RegularExpressions {
  /// @param structure null where Java's first match is PostgreSQL's too
  record Compiled(
      String source,
      String options,
      boolean ascii,
      Pattern pattern,
      @Nullable RegexNode structure,
      boolean refersBack) {}

  /// A direct-mapped cache, because most expressions are requested again for every row.
  private static final AtomicReferenceArray<Compiled> RECENT = new AtomicReferenceArray<>(256);

  private static final int RECENT_LENGTH_MAX = 4096;

  /// Compiling cannot be cancelled.
  private static final int LENGTH_MAX = 1 << 20;

  private static final Pattern OTHER_IF_EXTENDED =
      Pattern.compile("\\\\\\w|\\[[^\\]]*\\\\|\\(\\?|[*+?}]\\?");
  private static final Pattern OTHER_IF_BASIC =
      Pattern.compile("(?s)\\\\[^.*\\[]|\\[[^\\]]*\\\\|[|+?(){}]|[^\\[]\\^|\\$.|^\\^?\\*");

  private final String source;
  private final boolean byLines;
  private final boolean dotTakesNewline;
  private final boolean expanded;
  private final boolean ascii;
  private final StringBuilder out = new StringBuilder();
  private int at;

  /// The depth of parentheses within the outermost look-around; 0 outside of one.
  private int lookAround;

  private RegularExpressions(String source, int flags, boolean expanded) {
    this.source = source;
    this.byLines = (flags & Pattern.MULTILINE) != 0;
    this.dotTakesNewline = (flags & Pattern.DOTALL) != 0;
    this.expanded = expanded;
    this.ascii = (flags & Pattern.UNICODE_CHARACTER_CLASS) == 0;
  }

  /// Fails with 2201B if the expression is malformed.
  ///
  /// @param options letters of the third argument of the regexp functions
  public static void check(String source, String options) {
    compile(source, options, false);
  }

  /// @param ascii whether only ASCII has letters, digits and spaces
  static Compiled compile(String source, String options, boolean ascii) {
    int slot = Math.floorMod(source.hashCode() + options.hashCode(), RECENT.length());
    Compiled known = RECENT.get(slot);
    if (known != null
        && known.source().equals(source)
        && known.options().equals(options)
        && known.ascii() == ascii) {
      return known;
    }
    Pattern pattern = compileAnew(source, options, ascii);
    RegexNode structure = RegexParser.parse(pattern);
    Compiled compiled =
        new Compiled(
            source,
            options,
            ascii,
            pattern,
            structure,
            structure != null && structure.refersBack());
    if (source.length() <= RECENT_LENGTH_MAX) {
      RECENT.set(slot, compiled);
    }
    return compiled;
  }

  private static Pattern compileAnew(String source, String options, boolean ascii) {
    if (source.length() > LENGTH_MAX) {
      throw invalid("regular expression is too complex");
    }
    int flags = Pattern.DOTALL | Pattern.UNIX_LINES | (ascii ? 0 : Pattern.UNICODE_CHARACTER_CLASS);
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
        case 'i' -> flags |= Pattern.CASE_INSENSITIVE | (ascii ? 0 : Pattern.UNICODE_CASE);
        case 'c' -> flags &= ~Pattern.CASE_INSENSITIVE;
        case 'n', 'm' -> flags = (flags | Pattern.MULTILINE) & ~Pattern.DOTALL;
        case 'p' -> flags &= ~Pattern.DOTALL;
        case 'w' -> flags |= Pattern.MULTILINE;
        case 's' -> flags = (flags | Pattern.DOTALL) & ~Pattern.MULTILINE;
        case 'x' -> expanded = true;
        case 'q' -> quoted = true;
        case 'b' -> requireSameAsAdvanced(expression, 'b', OTHER_IF_BASIC);
        // As a function's argument, but not within the expression, PostgreSQL takes it for 'b'.
        case 'e' ->
            requireSameAsAdvanced(
                expression, 'e', i < options.length() ? OTHER_IF_BASIC : OTHER_IF_EXTENDED);
        case 'g', 't' -> {}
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
      return pattern(new RegularExpressions(expression, flags, expanded).translate(), flags);
    } catch (PatternSyntaxException exception) {
      throw invalid(exception.getDescription());
    }
  }

  /// Extended and basic expressions are taken only where they mean what an advanced one does.
  private static void requireSameAsAdvanced(String expression, char flavor, Pattern differing) {
    if (differing.matcher(expression).find()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "regular expression option \"" + flavor + "\" is not supported for this expression");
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
      if (expanded && (c == '#' || Character.isWhitespace(c))) {
        int lineEnd = c == '#' ? source.indexOf('\n', at) : at;
        at = lineEnd < 0 ? source.length() : lineEnd;
        continue;
      }
      switch (c) {
        case '[' -> bracket();
        case '(' -> parenthesis();
        case ')' -> {
          lookAround = Math.max(0, lookAround - 1);
          out.append(c);
        }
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

  /// Parentheses within a look-around capture nothing.
  private void parenthesis() {
    boolean plain = !source.startsWith("?", at);
    out.append(plain && lookAround > 0 ? "(?:" : "(");
    if (lookAround > 0
        || Stream.of("?=", "?!", "?<=", "?<!").anyMatch(it -> source.startsWith(it, at))) {
      lookAround++;
    }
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

  /// Translates an escape that means the same inside and outside brackets.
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
    boolean negated = source.startsWith("^", at);
    at += negated ? 1 : 0;
    out.append(negated ? "[^" : "[");
    boolean first = true;
    while (true) {
      if (at >= source.length()) {
        throw invalid("brackets [] not balanced");
      }
      char c = source.charAt(at++);
      if (c == ']' && !first) {
        out.append(negated && !dotTakesNewline ? "[\\n]]" : "]");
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

  private String characterClass(String name) {
    return switch (name) {
      case "alpha" -> "\\p{Alpha}";
      case "digit" -> "0-9";
      case "alnum" -> "\\p{Alpha}0-9";
      case "upper" -> ascii ? "A-Z" : "\\p{Lu}";
      case "lower" -> ascii ? "a-z" : "\\p{Ll}";
      case "space" -> "\\s";
      case "punct" -> ascii ? "\\p{Punct}" : "\\p{P}\\p{S}";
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
