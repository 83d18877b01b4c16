package io.massifdb.expression.function.regex;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/// Where a match ends. Java takes the first way through an expression that succeeds; PostgreSQL
/// (section 9.7.3.5 of its manual) the longest match, or the shortest if the first quantifier is
/// reluctant. This follows all ways at once, as sets of positions, and leaves single characters and
/// assertions to Java. Which part a group gets of that match is still Java's choice.
final class MatchExtent {
  private static final Pattern BOUNDS = Pattern.compile("[*+?]|\\{(\\d+)(,(\\d*))?}");
  private static final Pattern LOOK_AROUND = Pattern.compile("\\(\\?<?[=!]");
  private static final Pattern ESCAPE =
      Pattern.compile(
          "\\\\(?:[pPx]\\{[^}]*}|x..|u....|0[0-7]{1,3}|c.|Q.*?\\\\E|.)", Pattern.DOTALL);

  /// References back to groups are beyond sets of positions.
  private static final Pattern BACK_REFERENCE = Pattern.compile("\\\\[1-9]");

  /// Some 50 MB, which no account of memory sees.
  private static final int POSITIONS_MAX = 1 << 20;

  /// From where a part may begin to where it may end.
  private interface Part {
    Set<Integer> ends(Set<Integer> starts, CharSequence text);
  }

  private final String source;
  private final int flags;
  private final Part whole;
  private int at;
  private @Nullable Boolean shortest;
  private boolean choices;

  private MatchExtent(Pattern pattern) {
    this.source = pattern.pattern();
    this.flags = pattern.flags();
    this.whole = alternatives();
  }

  /// Null for an expression without alternatives, repeated groups and reluctant quantifiers, and
  /// for one that cannot be followed.
  static @Nullable MatchExtent of(Pattern pattern) {
    if ((pattern.flags() & (Pattern.LITERAL | Pattern.COMMENTS)) != 0
        || BACK_REFERENCE.matcher(pattern.pattern()).find()) {
      return null;
    }
    try {
      MatchExtent extent = new MatchExtent(pattern);
      return extent.choices ? extent : null;
    } catch (PatternSyntaxException _) {
      return null; // Java's own syntax, which PostgreSQL has not
    }
  }

  /// The end of the match that begins at this place, where there is one.
  int end(CharSequence text, int start) {
    Set<Integer> ends = whole.ends(Set.of(start), text);
    return Boolean.TRUE.equals(shortest) ? Collections.min(ends) : Collections.max(ends);
  }

  private Part alternatives() {
    boolean decided = shortest != null;
    List<Part> branches = new ArrayList<>(List.of(sequence()));
    while (accept("|")) {
      branches.add(sequence());
    }
    if (branches.size() == 1) {
      return branches.getFirst();
    }
    choices = true;
    shortest = decided ? shortest : Boolean.FALSE;
    return (starts, text) -> {
      Set<Integer> ends = new HashSet<>();
      branches.forEach(branch -> ends.addAll(branch.ends(starts, text)));
      return ends;
    };
  }

  private Part sequence() {
    List<Part> parts = new ArrayList<>();
    while (at < source.length() && source.charAt(at) != '|' && source.charAt(at) != ')') {
      parts.add(quantified());
    }
    return (starts, text) -> {
      Set<Integer> ends = starts;
      for (int i = 0; i < parts.size() && !ends.isEmpty(); i++) {
        ends = parts.get(i).ends(ends, text);
      }
      return ends;
    };
  }

  private Part quantified() {
    boolean decided = shortest != null;
    boolean group = source.charAt(at) == '(';
    Part atom = group && match(LOOK_AROUND) == null ? group() : single();
    Matcher bounds = match(BOUNDS);
    if (bounds == null) {
      return atom;
    }
    at = bounds.end();
    boolean reluctant = accept("?");
    boolean fixed = bounds.group(1) != null && bounds.group(2) == null;
    if (!decided && !fixed) {
      shortest = reluctant;
    }
    choices |= group || reluctant;
    return switch (bounds.group()) {
      case "*" -> repeated(atom, 0, Integer.MAX_VALUE);
      case "+" -> repeated(atom, 1, Integer.MAX_VALUE);
      case "?" -> repeated(atom, 0, 1);
      default -> {
        String most = bounds.group(fixed ? 1 : 3);
        yield repeated(
            atom,
            Integer.parseInt(bounds.group(1)),
            most.isEmpty() ? Integer.MAX_VALUE : Integer.parseInt(most));
      }
    };
  }

  /// Once there were enough rounds, a position that was reached before leads to nothing new.
  private static Part repeated(Part atom, int least, int most) {
    return (starts, text) -> {
      Set<Integer> ends = new HashSet<>();
      Set<Integer> reached = new HashSet<>(starts);
      for (int round = 0; !reached.isEmpty(); round++) {
        if (round >= least) {
          reached.removeIf(position -> !ends.add(position));
        }
        if (ends.size() > POSITIONS_MAX) {
          throw new SqlException(
              SqlState.INVALID_REGULAR_EXPRESSION, "regular expression is too complex");
        }
        reached = round == most ? Set.of() : new HashSet<>(atom.ends(reached, text));
      }
      return ends;
    };
  }

  private Part group() {
    at += source.startsWith("(?:", at) ? 3 : 1;
    Part inner = alternatives();
    at++;
    return inner;
  }

  private Part single() {
    int start = at;
    skipSingle(false);
    Pattern pattern = Pattern.compile(source.substring(start, at), flags);
    return (starts, text) -> {
      Matcher matcher = pattern.matcher(text).useTransparentBounds(true).useAnchoringBounds(false);
      Set<Integer> ends = new HashSet<>();
      for (int position : starts) {
        if (matcher.region(position, text.length()).lookingAt()) {
          ends.add(matcher.end());
        }
      }
      return ends;
    };
  }

  /// A character, an escape, or all up to the end of a bracket or a parenthesis.
  private void skipSingle(boolean inBrackets) {
    Matcher escape = match(ESCAPE);
    int first = source.codePointAt(at);
    at = escape != null ? escape.end() : at + Character.charCount(first);
    if (first == '[' || (first == '(' && !inBrackets)) {
      while (at < source.length() && !accept(first == '[' ? "]" : ")")) {
        skipSingle(first == '[');
      }
    }
  }

  private @Nullable Matcher match(Pattern pattern) {
    Matcher matcher = pattern.matcher(source).region(at, source.length());
    return matcher.lookingAt() ? matcher : null;
  }

  private boolean accept(String symbol) {
    boolean here = source.startsWith(symbol, at);
    at += here ? symbol.length() : 0;
    return here;
  }
}
