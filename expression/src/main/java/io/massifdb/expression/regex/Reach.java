package io.massifdb.expression.regex;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.regex.RegexNode.Alternatives;
import io.massifdb.expression.regex.RegexNode.BackReference;
import io.massifdb.expression.regex.RegexNode.Group;
import io.massifdb.expression.regex.RegexNode.Leaf;
import io.massifdb.expression.regex.RegexNode.Repetition;
import io.massifdb.expression.regex.RegexNode.Sequence;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;

/// Finds the positions of a text to which a part of an expression can lead. It follows all ways at
/// once, so it never backtracks. A set of positions is an ascending array.
final class Reach {
  /// Limits the sets to about 50 MB, because no memory account tracks them.
  private static final int POSITIONS_MAX = 1 << 22;

  private final CharSequence text;
  private final Map<Integer, Matcher> matchers = new HashMap<>();
  private final LongLoop loop = new LongLoop();

  Reach(CharSequence text) {
    this.text = text;
  }

  /// Returns where a match from `start` can end, up to `limit`.
  int[] ends(RegexNode node, int start, int limit) {
    return follow(node, new int[] {start}, limit, true);
  }

  /// Returns where a match up to one of the `ends` can start, down to `limit`.
  int[] starts(RegexNode node, int[] ends, int limit) {
    return follow(node, ends, limit, false);
  }

  private int[] follow(RegexNode node, int[] from, int limit, boolean forward) {
    if (from.length == 0) {
      return from;
    }
    loop.turn();
    return switch (node) {
      case Leaf leaf -> step(leaf, from, limit, forward);
      case Group group -> follow(group.body(), from, limit, forward);
      case BackReference reference -> follow(reference.shape(), from, limit, forward);
      case Repetition repetition -> repeat(repetition, from, limit, forward);
      case Sequence(List<RegexNode> parts) -> {
        int[] reached = from;
        for (RegexNode part : forward ? parts : parts.reversed()) {
          reached = follow(part, reached, limit, forward);
        }
        yield reached;
      }
      case Alternatives(List<RegexNode> branches) -> {
        Positions all = new Positions(from, forward);
        for (RegexNode branch : branches) {
          all.add(follow(branch, from, limit, forward));
        }
        yield all.toArray();
      }
    };
  }

  /// Once there were enough rounds, a position that was reached before leads to nothing new.
  private int[] repeat(Repetition repetition, int[] from, int limit, boolean forward) {
    Positions all = new Positions(from, forward);
    int[] reached = from;
    for (int round = 0; reached.length > 0; round++) {
      if (round >= repetition.least()) {
        reached = all.add(reached);
      }
      if (round == repetition.most()) {
        break;
      }
      reached = follow(repetition.body(), reached, limit, forward);
    }
    return all.toArray();
  }

  private int[] step(Leaf leaf, int[] from, int limit, boolean forward) {
    Matcher matcher =
        matchers.computeIfAbsent(
            leaf.number(),
            _ -> leaf.pattern().matcher(text).useTransparentBounds(true).useAnchoringBounds(false));
    int[] reached = new int[from.length];
    int count = 0;
    for (int position : from) {
      if (position == limit && !leaf.assertion()) {
        continue;
      }
      int start =
          forward || leaf.assertion() ? position : Character.offsetByCodePoints(text, position, -1);
      if (matcher.region(start, text.length()).lookingAt()) {
        reached[count++] = forward ? matcher.end() : start;
      }
    }
    return count == reached.length ? reached : Arrays.copyOf(reached, count);
  }

  /// A growing set of positions. It counts from where the search begins, so its size does not
  /// depend on how far into the text that is.
  private static final class Positions {
    private final BitSet distances = new BitSet();
    private final int origin;
    private final boolean forward;
    private int size;

    Positions(int[] from, boolean forward) {
      this.origin = forward ? from[0] : from[from.length - 1];
      this.forward = forward;
    }

    /// Returns those of the positions that are new.
    int[] add(int[] positions) {
      int[] added = new int[positions.length];
      int count = 0;
      for (int position : positions) {
        int distance = Math.abs(position - origin);
        if (!distances.get(distance)) {
          distances.set(distance);
          added[count++] = position;
        }
      }
      size += count;
      if (size > POSITIONS_MAX) {
        throw new SqlException(
            SqlState.INVALID_REGULAR_EXPRESSION, "regular expression is too complex");
      }
      return count == added.length ? added : Arrays.copyOf(added, count);
    }

    int[] toArray() {
      int[] all = new int[size];
      int distance = -1;
      for (int i = 0; i < size; i++) {
        distance = distances.nextSetBit(distance + 1);
        all[forward ? i : size - 1 - i] = forward ? origin + distance : origin - distance;
      }
      return all;
    }
  }
}
