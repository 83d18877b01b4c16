package io.massifdb.planner.plan;

import io.massifdb.expression.collect.Each;
import java.util.List;
import java.util.function.Predicate;

/// The part of an index that a scan reads, before parameters are known: the union of its branches.
///
/// A branch tells what is known of the first key columns. Only its last entry may be a range; the
/// entries before it are points or NULL, and its spans are all their combinations. An empty branch
/// is the whole index.
///
/// @param coverage the estimated share of the table's rows that have an entry in the index
public record SpanTemplate(List<List<ColumnSpan>> branches, double coverage) {
  public static final SpanTemplate ALL = of(List.of());

  /// With more combinations of values than this, a branch does without a further column.
  public static final int COMBINATIONS_MAX = 5000;

  public SpanTemplate {
    branches = Each.map(branches, List::copyOf);
    for (List<ColumnSpan> branch : branches) {
      for (int i = 0; i + 1 < branch.size(); i++) {
        if (branch.get(i) instanceof ColumnSpan.Range) {
          throw new AssertionError("a range ends a branch: " + branch);
        }
      }
    }
  }

  public SpanTemplate(List<List<ColumnSpan>> branches) {
    this(branches, 1);
  }

  public static SpanTemplate of(List<ColumnSpan> branch) {
    return new SpanTemplate(List.of(branch));
  }

  public boolean isAll() {
    return branches.getFirst().isEmpty();
  }

  /// Whether this is a skip scan over the first key column.
  public boolean skips() {
    return !isAll() && branches.getFirst().getFirst() instanceof ColumnSpan.Each;
  }

  /// Whether every column of the key is bound to points, so that rows can be fetched by key.
  public boolean isPoints(int keyColumnCount) {
    if (Each.any(branches, SpanTemplate::mayBeCut)) {
      return false;
    }
    for (int place = 0; place < keyColumnCount; place++) {
      if (!all(place, it -> it instanceof ColumnSpan.Points || it instanceof ColumnSpan.Elements)) {
        return false;
      }
    }
    return !isAll();
  }

  /// Whether a branch combines several arrays. Their lengths are not known before the run, which
  /// leaves out the columns from the second array on if the combinations are too many. So the
  /// conditions on those columns must also be tested.
  public static boolean mayBeCut(List<ColumnSpan> branch) {
    return branch.stream().filter(ColumnSpan.Elements.class::isInstance).count() > 1;
  }

  /// Whether all entries have the same value in the key column at that place.
  public boolean isFixed(int place) {
    return all(
        place,
        span ->
            span.equals(branches.getFirst().get(place))
                && (span instanceof ColumnSpan.Null
                    || (span instanceof ColumnSpan.Points points && points.values().size() == 1)));
  }

  /// Whether the spans exclude NULL in the key column at that place.
  public boolean excludesNull(int place) {
    return all(
        place, span -> !(span instanceof ColumnSpan.Null || span instanceof ColumnSpan.Each));
  }

  private boolean all(int place, Predicate<ColumnSpan> test) {
    return Each.all(branches, branch -> place < branch.size() && test.test(branch.get(place)));
  }
}
