package io.massifdb.expression.function.trigram;

import io.massifdb.expression.Limits;
import io.massifdb.expression.inverted.TermQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Finds the pieces of text that every match of a regular expression has. It passes over what it
/// does not understand, which only makes the query wider.
final class RegexLiterals {
  /// Options, constraints, named classes and escapes with arguments.
  private static final Pattern UNCOMMON =
      Pattern.compile("^\\*\\*\\*|\\(\\?[^:]|\\[[:.=]|\\\\[0-9cuUxQ]");

  private final String pattern;
  private final java.util.function.Function<String, TermQuery> containing;
  private int at;

  private RegexLiterals(String pattern, java.util.function.Function<String, TermQuery> containing) {
    this.pattern = pattern;
    this.containing = containing;
  }

  static TermQuery query(
      String pattern, java.util.function.Function<String, TermQuery> containing) {
    boolean deep = pattern.chars().filter(it -> it == '(').count() > Limits.PARENTHESES;
    if (deep || UNCOMMON.matcher(pattern).find()) {
      return TermQuery.ALL;
    }
    RegexLiterals reader = new RegexLiterals(pattern, containing);
    TermQuery query = reader.alternatives();
    return reader.at == pattern.length() ? query : TermQuery.ALL;
  }

  private boolean isAt(String oneOf) {
    return at < pattern.length() && oneOf.indexOf(pattern.charAt(at)) >= 0;
  }

  private TermQuery alternatives() {
    List<TermQuery> branches = new ArrayList<>(List.of(branch()));
    while (isAt("|")) {
      at++;
      branches.add(branch());
    }
    return TermQuery.or(branches);
  }

  private TermQuery branch() {
    List<TermQuery> parts = new ArrayList<>();
    StringBuilder literal = new StringBuilder();
    while (at < pattern.length() && !isAt("|)")) {
      int next = pattern.codePointAt(at);
      at += Character.charCount(next);
      TermQuery group = TermQuery.ALL;
      switch (next) {
        case '(' -> {
          at += pattern.startsWith("?:", at) ? 2 : 0;
          group = alternatives();
          at++;
        }
        case '[' -> skipClass();
        case '{' -> at = Math.max(at, pattern.indexOf('}', at) + 1);
        case '\\' -> at++;
        default -> {}
      }
      boolean optional = isAt("*?{");
      if (next == '{' && pattern.lastIndexOf('|', at - 1) > pattern.lastIndexOf('{', at - 1)) {
        at = pattern.length() + 1; // No bound: give up.
      }
      if ("([{\\.^$*+?".indexOf(next) < 0 && !optional) {
        literal.appendCodePoint(next);
      } else {
        parts.add(containing.apply(literal.toString()));
        parts.add(optional ? TermQuery.ALL : group);
        literal.setLength(0);
      }
    }
    parts.add(containing.apply(literal.toString()));
    return TermQuery.and(parts);
  }

  private void skipClass() {
    at += isAt("^") ? 1 : 0;
    do {
      at += isAt("\\") ? 2 : 1;
    } while (at < pattern.length() && !isAt("]"));
    at++;
  }
}
