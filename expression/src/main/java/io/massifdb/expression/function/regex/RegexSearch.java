package io.massifdb.expression.function.regex;

import io.massifdb.expression.eval.EvaluationContext;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The matches of a regular expression in one text, from left to right.
public final class RegexSearch {
  private final SearchedText text;
  private final Matcher matcher;
  private final @Nullable MatchExtent extent;
  private int from;

  /// @param options letters of the third argument of the regexp functions
  public RegexSearch(String text, String expression, String options, EvaluationContext context) {
    RegularExpressions.Compiled compiled = RegularExpressions.compile(expression, options);
    this.text = new SearchedText(text, context);
    this.matcher = compiled.pattern().matcher(this.text);
    this.matcher.useTransparentBounds(true).useAnchoringBounds(false);
    this.extent = compiled.extent();
  }

  /// @param start where to look for the first match; -1 for behind the end
  RegexSearch from(int start) {
    from = start < 0 ? Integer.MAX_VALUE : start;
    return this;
  }

  /// Whether there is one, for who does not ask how long it is.
  public boolean exists() {
    return from <= text.length() && matcher.find(from);
  }

  /// Null after the last.
  @Nullable MatchResult next() {
    if (!exists()) {
      return null;
    }
    int start = matcher.start();
    int end = extent == null ? matcher.end() : extent.end(text, start);
    if (end != matcher.end() && !matcher.region(start, end).matches()) {
      throw new AssertionError(
          "no match of " + matcher.pattern() + " from " + start + " to " + end);
    }
    boolean empty = end == start;
    from =
        empty && end < text.length()
            ? Character.offsetByCodePoints(text, end, 1)
            : empty ? end + 1 : end;
    return matcher.toMatchResult();
  }

  Stream<MatchResult> all() {
    return Stream.iterate(next(), Objects::nonNull, _ -> next()).map(Objects::requireNonNull);
  }
}
