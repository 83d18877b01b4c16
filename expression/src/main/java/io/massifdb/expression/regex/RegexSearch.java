package io.massifdb.expression.regex;

import io.massifdb.expression.call.AsciiFunctions;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.text.SearchedText;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The matches of a regular expression in one text, from left to right.
public final class RegexSearch {
  private final SearchedText text;
  private final Matcher matcher;
  private final @Nullable PreferredMatch preferred;
  private final boolean refersBack;
  private int from;

  /// @param options letters of the third argument of the regexp functions
  public RegexSearch(String text, String expression, String options, EvaluationContext context) {
    this(text, RegularExpressions.compile(expression, options, false), context);
  }

  /// Takes the classes of characters from the collation of the call.
  public RegexSearch(String text, String expression, String options, Function.CallSite site) {
    this(
        text,
        RegularExpressions.compile(expression, options, AsciiFunctions.isAscii(site)),
        site.context());
  }

  private RegexSearch(
      String text, RegularExpressions.Compiled compiled, EvaluationContext context) {
    this.text = new SearchedText(text, context::checkCancelled);
    this.matcher = compiled.pattern().matcher(this.text);
    this.matcher.useTransparentBounds(true).useAnchoringBounds(false);
    this.refersBack = compiled.refersBack();
    RegexNode structure = compiled.structure();
    this.preferred = structure == null ? null : new PreferredMatch(structure, matcher, this.text);
  }

  /// @param start where to look for the first match; -1 means past the end
  public RegexSearch from(int start) {
    from = start < 0 ? Integer.MAX_VALUE : start;
    return this;
  }

  /// Whether there is a match. Cheaper than [#next], which also finds its extent.
  public boolean exists() {
    return refersBack ? next() != null : findStart();
  }

  private boolean findStart() {
    return from <= text.length() && matcher.find(from);
  }

  /// Returns null after the last match.
  public @Nullable MatchResult next() {
    while (findStart()) {
      int start = matcher.start();
      MatchResult match = preferred == null ? matcher.toMatchResult() : preferred.at(start);
      if (match != null && match.end() > start) {
        from = match.end();
      } else {
        from = start < text.length() ? Character.offsetByCodePoints(text, start, 1) : start + 1;
      }
      if (match != null) {
        return match;
      }
    }
    return null;
  }

  public Stream<MatchResult> all() {
    return Stream.iterate(next(), Objects::nonNull, _ -> next()).map(Objects::requireNonNull);
  }
}
