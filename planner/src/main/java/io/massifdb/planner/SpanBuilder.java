package io.massifdb.planner;

import io.massifdb.expression.Expression;
import io.massifdb.expression.Expression.Or;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.SpanTemplate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the part of an index that a conjunction leaves: equalities on the first key columns, then
/// at most one range. An OR whose operands each leave less than that gives a branch for each, as `a
/// < 1 OR a > 9`, `(a, b) > (1, 2)` and `(a, b) IN ((1, 2), (3, 4))` do.
final class SpanBuilder {
  private static final int COMBINATIONS_MAX = 5000;

  /// @param used conjuncts that the spans express completely
  record Spans(SpanTemplate template, Set<Expression> used) {}

  private record Branch(List<ColumnSpan> columns, Set<Expression> used, long combinations) {}

  private final List<ColumnFact> facts = new ArrayList<>();

  /// For each OR its operands.
  private final List<List<SpanBuilder>> disjunctions = new ArrayList<>();

  SpanBuilder(List<Expression> conjuncts) {
    for (Expression conjunct : conjuncts) {
      ColumnFact fact = ColumnFact.of(conjunct);
      if (fact != null) {
        facts.add(fact);
      } else if (conjunct instanceof Or or) {
        disjunctions.add(Disjunctions.branches(or).stream().map(SpanBuilder::new).toList());
      }
    }
  }

  /// @param keyColumns columns, as the conjuncts count them, of the index key
  Spans spans(List<Integer> keyColumns) {
    List<Branch> branches = branches(keyColumns, List.of());
    Set<Expression> used = new LinkedHashSet<>(branches.getFirst().used());
    branches.forEach(branch -> used.retainAll(branch.used()));
    return new Spans(new SpanTemplate(branches.stream().map(Branch::columns).toList()), used);
  }

  /// Spans below each value of the first key column; null when nothing is known of the second.
  @Nullable Spans skipping(List<Integer> keyColumns) {
    List<ColumnSpan> columns = new ArrayList<>(List.of(new ColumnSpan.Each()));
    columns.addAll(branch(keyColumns.subList(1, keyColumns.size()), facts).columns());
    return columns.size() == 1 ? null : new Spans(SpanTemplate.of(columns), Set.of());
  }

  /// @param around what the conjunctions say within which this one stands
  private List<Branch> branches(List<Integer> keyColumns, List<ColumnFact> around) {
    List<ColumnFact> known = new ArrayList<>(around);
    known.addAll(facts);
    Branch whole = branch(keyColumns, known);
    for (List<SpanBuilder> operands : disjunctions) {
      List<Branch> parts = new ArrayList<>();
      operands.forEach(operand -> parts.addAll(operand.branches(keyColumns, known)));
      if (parts.stream().noneMatch(part -> part.columns().equals(whole.columns()))
          && parts.stream().mapToLong(Branch::combinations).sum() <= COMBINATIONS_MAX) {
        return parts;
      }
    }
    return List.of(whole);
  }

  private static Branch branch(List<Integer> keyColumns, List<ColumnFact> facts) {
    List<ColumnSpan> spans = new ArrayList<>();
    Set<Expression> used = new LinkedHashSet<>();
    long combinations = 1;
    for (int column : keyColumns) {
      List<ColumnFact> own = facts.stream().filter(fact -> fact.column() == column).toList();
      ColumnFact points = points(own, combinations);
      if (points == null) {
        if (own.stream().anyMatch(fact -> fact.span() instanceof ColumnSpan.Range)) {
          spans.add(range(own, used));
        }
        break;
      }
      spans.add(points.span());
      combinations *= Math.max(1, points.span().count());
      if (points.exact()) {
        used.add(points.conjunct());
      }
    }
    return new Branch(spans, used, combinations);
  }

  private static @Nullable ColumnFact points(List<ColumnFact> facts, long combinations) {
    return facts.stream()
        .filter(fact -> !(fact.span() instanceof ColumnSpan.Range))
        .filter(fact -> combinations * fact.span().count() <= COMBINATIONS_MAX)
        .min(Comparator.comparingInt(fact -> fact.span().count()))
        .orElse(null);
  }

  /// Of several bounds on one side the first counts.
  private static ColumnSpan.Range range(List<ColumnFact> facts, Set<Expression> used) {
    ColumnSpan.Range low = ColumnSpan.Range.NOT_NULL;
    ColumnSpan.Range high = ColumnSpan.Range.NOT_NULL;
    for (ColumnFact fact : facts) {
      if (fact.span() instanceof ColumnSpan.Range range) {
        boolean whole =
            (range.lower() == null || low.lower() == null)
                && (range.upper() == null || high.upper() == null);
        if (whole && fact.exact()) {
          used.add(fact.conjunct());
        }
        low = low.lower() == null ? range : low;
        high = high.upper() == null ? range : high;
      }
    }
    return new ColumnSpan.Range(
        low.lower(), low.lowerInclusive(), high.upper(), high.upperInclusive());
  }
}
