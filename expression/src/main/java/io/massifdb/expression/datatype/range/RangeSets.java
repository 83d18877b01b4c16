package io.massifdb.expression.datatype.range;

import io.massifdb.expression.memory.LongLoop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Sets of values as lists of ranges that are in order, not empty, and neither overlap nor touch.
final class RangeSets {
  private RangeSets() {}

  /// Returns the union of arbitrary ranges.
  static List<Range> of(List<Range> ranges) {
    List<Range> set = new ArrayList<>();
    LongLoop loop = new LongLoop();
    Comparator<Range> order = LongLoop.comparing(Comparator.<Range>naturalOrder());
    for (Range range : ranges.stream().filter(it -> !it.isEmpty()).sorted(order).toList()) {
      loop.turn();
      if (!set.isEmpty() && (set.getLast().overlaps(range) || set.getLast().isAdjacent(range))) {
        set.add(set.removeLast().hull(range));
      } else {
        set.add(range);
      }
    }
    return set;
  }

  static Range hull(List<Range> set) {
    return set.isEmpty() ? Range.EMPTY : new Range(set.getFirst().lower(), set.getLast().upper());
  }

  static List<Range> union(List<Range> left, List<Range> right) {
    return of(Stream.concat(left.stream(), right.stream()).toList());
  }

  static List<Range> intersection(List<Range> left, List<Range> right) {
    List<Range> set = new ArrayList<>();
    int i = 0;
    int j = 0;
    while (i < left.size() && j < right.size()) {
      LongLoop.turn(i + j);
      Range common = left.get(i).intersection(right.get(j));
      if (!common.isEmpty()) {
        set.add(common);
      }
      if (left.get(i).upper().compareTo(right.get(j).upper()) < 0) {
        i++;
      } else {
        j++;
      }
    }
    return set;
  }

  static List<Range> difference(List<Range> left, List<Range> right) {
    return intersection(left, complement(right));
  }

  private static List<Range> complement(List<Range> set) {
    List<Range> gaps = new ArrayList<>();
    Bound from = Bound.none(true);
    for (Range range : set) {
      LongLoop.turn(gaps.size());
      if (range.lower().value() != null) {
        gaps.add(new Range(from, range.lower().opposite()));
      }
      if (range.upper().value() == null) {
        return gaps;
      }
      from = range.upper().opposite();
    }
    gaps.add(new Range(from, Bound.none(false)));
    return gaps;
  }
}
