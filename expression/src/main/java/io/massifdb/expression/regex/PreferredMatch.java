package io.massifdb.expression.regex;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.regex.RegexNode.Alternatives;
import io.massifdb.expression.regex.RegexNode.BackReference;
import io.massifdb.expression.regex.RegexNode.Group;
import io.massifdb.expression.regex.RegexNode.Leaf;
import io.massifdb.expression.regex.RegexNode.Preference;
import io.massifdb.expression.regex.RegexNode.Repetition;
import io.massifdb.expression.regex.RegexNode.Sequence;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Chooses among the matches that start at one position. The JDK takes the first way through an
/// expression that succeeds. PostgreSQL takes the longest or the shortest match, and then lets each
/// part, from left to right, take as much or as little of it as the rest allows (section 9.7.3.5 of
/// its manual).
final class PreferredMatch {
  private final RegexNode whole;
  private final CharSequence text;
  private final boolean ignoreCase;
  private final Reach reach;

  /// The start and the end of each group; -1 for one that took no part in the match.
  private final int[] bounds;

  PreferredMatch(RegexNode whole, Matcher matcher, CharSequence text) {
    this.whole = whole;
    this.text = text;
    this.ignoreCase = (matcher.pattern().flags() & Pattern.CASE_INSENSITIVE) != 0;
    this.reach = new Reach(text);
    this.bounds = new int[2 * (matcher.groupCount() + 1)];
  }

  /// Returns null if no match starts there by PostgreSQL's rules for back references.
  @Nullable MatchResult at(int start) {
    for (int end : ordered(reach.ends(whole, start, text.length()), whole.preference())) {
      Arrays.fill(bounds, -1);
      if (divide(new Group(0, whole), start, end)) {
        return new Found(text, bounds.clone());
      }
    }
    return null;
  }

  /// Sets the groups of a part that is known to reach from `start` to `end`. Only a back reference
  /// can make this fail.
  private boolean divide(RegexNode node, int start, int end) {
    if (!node.captures()) {
      return true;
    }
    return switch (node) {
      case Leaf _ -> true;
      case Group(int number, RegexNode body) -> {
        bounds[2 * number] = start;
        bounds[2 * number + 1] = end;
        yield divide(body, start, end);
      }
      case BackReference reference -> repeatsGroup(reference.group(), start, end);
      case Alternatives(List<RegexNode> branches) ->
          Each.any(branches, it -> spans(it, start, end) && retry(it, start, end));
      case Sequence(List<RegexNode> parts) -> sequence(parts, start, end);
      case Repetition repetition -> repetition(repetition, start, end);
    };
  }

  /// Divides a part, and unsets its groups if that fails.
  private boolean retry(RegexNode node, int start, int end) {
    unset(node);
    boolean divided = divide(node, start, end);
    if (!divided) {
      unset(node);
    }
    return divided;
  }

  private void unset(RegexNode node) {
    if (node instanceof Group group) {
      Arrays.fill(bounds, 2 * group.number(), 2 * group.number() + 2, -1);
    }
    node.children().forEach(this::unset);
  }

  private boolean sequence(List<RegexNode> parts, int start, int end) {
    RegexNode first = parts.getFirst();
    if (parts.size() == 1) {
      return divide(first, start, end);
    }
    RegexNode rest = new Sequence(parts.subList(1, parts.size()));
    return split(
        first,
        first.preference(),
        start,
        startsOf(rest, start, end),
        end,
        middle -> retry(first, start, middle) && retry(rest, middle, end));
  }

  /// The groups of a repetition keep what they got in its last round.
  private boolean repetition(Repetition repetition, int start, int end) {
    RegexNode body = repetition.body();
    if (body instanceof BackReference reference && bounds[2 * reference.group()] < 0) {
      // PostgreSQL wants the group to have matched, even for no round of the reference.
      return false;
    }
    if (repetition.least() > 0 && !body.refersBack()) {
      return split(
          repetition.without(1),
          repetition.preference(),
          start,
          startsOf(body, start, end),
          end,
          middle -> divide(body, middle, end));
    }
    if (start < end) {
      return rounds(repetition, start, end);
    }
    // An empty text is one empty round if the body allows that, and otherwise none.
    boolean none = repetition.least() == 0;
    return (none && body.preference() == Preference.SHORTEST)
        || (spans(body, start, end) && retry(body, start, end))
        || none;
  }

  /// Cuts the text into rounds that are not empty, each by the preference of the body. It keeps its
  /// own stack, because a long text has many rounds.
  private boolean rounds(Repetition repetition, int start, int end) {
    RegexNode body = repetition.body();
    boolean checked = body.refersBack();
    int[] unbounded =
        repetition.most() == Repetition.UNBOUNDED
            ? startsOf(repetition.without(repetition.least()), start, end)
            : null;
    Deque<Round> open = new ArrayDeque<>(List.of(new Round(0, start, start)));
    while (!open.isEmpty()) {
      Round round = open.pop();
      boolean last = round.end() == end;
      if (round.number() > 0 && (checked || last) && !retry(body, round.start(), round.end())) {
        continue;
      }
      if (last) {
        if (round.number() >= repetition.least() || spans(body, end, end)) {
          return true;
        }
        continue;
      }
      int number = round.number() + 1;
      int[] viable =
          unbounded != null ? unbounded : startsOf(repetition.without(number), round.end(), end);
      if (!checked) {
        open.clear();
      }
      int[] ends = ordered(reach.ends(body, round.end(), end), body.preference());
      for (int i = ends.length - 1; i >= 0; i--) {
        if (ends[i] > round.end() && contains(viable, ends[i])) {
          open.push(new Round(number, round.end(), ends[i]));
        }
      }
    }
    return false;
  }

  private record Round(int number, int start, int end) {}

  /// Tries the positions where `first` can end and the rest can start, in the preferred order.
  private boolean split(
      RegexNode first,
      Preference preference,
      int start,
      int[] restStarts,
      int end,
      IntPredicate attempt) {
    for (int middle : ordered(reach.ends(first, start, end), preference)) {
      if (contains(restStarts, middle) && attempt.test(middle)) {
        return true;
      }
    }
    return false;
  }

  private boolean repeatsGroup(int group, int start, int end) {
    int from = bounds[2 * group];
    if (from < 0 || bounds[2 * group + 1] - from != end - start) {
      return false;
    }
    for (int i = 0; i < end - start; i++) {
      char original = text.charAt(from + i);
      char again = text.charAt(start + i);
      if (original != again
          && !(ignoreCase && Character.toLowerCase(original) == Character.toLowerCase(again))) {
        return false;
      }
    }
    return true;
  }

  private int[] startsOf(RegexNode node, int limit, int end) {
    return reach.starts(node, new int[] {end}, limit);
  }

  private boolean spans(RegexNode node, int start, int end) {
    return contains(reach.ends(node, start, end), end);
  }

  private static boolean contains(int[] positions, int position) {
    return Arrays.binarySearch(positions, position) >= 0;
  }

  private static int[] ordered(int[] ascending, Preference preference) {
    if (preference == Preference.SHORTEST) {
      return ascending;
    }
    int[] descending = new int[ascending.length];
    Arrays.setAll(descending, i -> ascending[ascending.length - 1 - i]);
    return descending;
  }

  private record Found(CharSequence text, int[] bounds) implements MatchResult {
    @Override
    public int start() {
      return start(0);
    }

    @Override
    public int start(int group) {
      return bounds[2 * group];
    }

    @Override
    public int end() {
      return end(0);
    }

    @Override
    public int end(int group) {
      return bounds[2 * group + 1];
    }

    @Override
    public String group() {
      return text.subSequence(start(), end()).toString();
    }

    @Override
    public @Nullable String group(int group) {
      return start(group) < 0 ? null : text.subSequence(start(group), end(group)).toString();
    }

    @Override
    public int groupCount() {
      return bounds.length / 2 - 1;
    }
  }
}
