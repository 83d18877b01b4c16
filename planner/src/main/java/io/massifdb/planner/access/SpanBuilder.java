package io.massifdb.planner.access;

import static io.massifdb.planner.plan.SpanTemplate.COMBINATIONS_MAX;

import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Or;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.SpanTemplate;
import io.massifdb.planner.scalar.Disjunctions;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Derives index spans from a conjunction: equalities on the first key columns, then at most one
/// range. If every operand of an OR narrows the spans further, each gets its own branch, as in `a <
/// 1 OR a > 9`, `(a, b) > (1, 2)` and `(a, b) IN ((1, 2), (3, 4))`.
final class SpanBuilder {
  /// @param used conjuncts that the spans express completely
  record Spans(SpanTemplate template, Set<Expression> used) {}

  private record Branch(List<ColumnSpan> columns, Set<Expression> used, long combinations) {}

  private final List<ColumnFact> facts = new ArrayList<>();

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

  /// @param keyColumns the index's key columns, numbered as in the conjuncts
  Spans spans(List<Integer> keyColumns) {
    List<Branch> branches = branches(keyColumns, List.of());
    if (branches.size() == 1 && branches.getFirst().columns().isEmpty()) {
      return new Spans(SpanTemplate.ALL, Set.of());
    }
    Set<Expression> used = new LinkedHashSet<>(branches.getFirst().used());
    branches.forEach(branch -> used.retainAll(branch.used()));
    return new Spans(new SpanTemplate(branches.stream().map(Branch::columns).toList()), used);
  }

  /// Returns the spans of a skip scan over the first key column, or null if the second is
  /// unrestricted.
  @Nullable Spans skipping(List<Integer> keyColumns) {
    List<ColumnSpan> columns = new ArrayList<>(List.of(new ColumnSpan.Each()));
    columns.addAll(branch(keyColumns.subList(1, keyColumns.size()), facts).columns());
    return columns.size() == 1 ? null : new Spans(SpanTemplate.of(columns), Set.of());
  }

  /// @param around the facts of the enclosing conjunctions
  private List<Branch> branches(List<Integer> keyColumns, List<ColumnFact> around) {
    List<ColumnFact> known = new ArrayList<>(around);
    known.addAll(facts);
    Branch whole = branch(keyColumns, known);
    for (List<SpanBuilder> operands : disjunctions) {
      List<Branch> parts = narrower(whole, operands, keyColumns, known);
      if (parts != null) {
        return parts;
      }
    }
    return List.of(whole);
  }

  /// Returns the branches of an OR's operands, or null if one is no narrower than `whole` or there
  /// are too many.
  private static @Nullable List<Branch> narrower(
      Branch whole, List<SpanBuilder> operands, List<Integer> keyColumns, List<ColumnFact> known) {
    List<Branch> parts = new ArrayList<>();
    long combinations = 0;
    for (SpanBuilder operand : operands) {
      for (Branch part : operand.branches(keyColumns, known)) {
        combinations += part.combinations();
        if (part.columns().equals(whole.columns()) || combinations > COMBINATIONS_MAX) {
          return null;
        }
        parts.add(part);
      }
    }
    return parts;
  }

  private static Branch branch(List<Integer> keyColumns, List<ColumnFact> facts) {
    Work.checkpoint();
    List<ColumnSpan> spans = new ArrayList<>();
    Set<Expression> used = new LinkedHashSet<>();
    long combinations = 1;
    for (int column : keyColumns) {
      List<ColumnFact> own = new ArrayList<>();
      boolean bounded = false;
      for (ColumnFact fact : facts) {
        if (fact.column() == column) {
          own.add(fact);
          bounded |= fact.span() instanceof ColumnSpan.Range;
        }
      }
      ColumnFact points = points(own, combinations);
      if (points == null) {
        if (bounded) {
          spans.add(range(own, SpanTemplate.mayBeCut(spans) ? new LinkedHashSet<>() : used));
        }
        break;
      }
      spans.add(points.span());
      combinations *= Math.max(1, points.span().count());
      if (points.exact() && !SpanTemplate.mayBeCut(spans)) {
        used.add(points.conjunct());
      }
    }
    return new Branch(spans, used, combinations);
  }

  private static @Nullable ColumnFact points(List<ColumnFact> facts, long combinations) {
    ColumnFact fewest = null;
    for (ColumnFact fact : facts) {
      if (!(fact.span() instanceof ColumnSpan.Range)
          && combinations * fact.span().count() <= COMBINATIONS_MAX
          && (fewest == null || fact.span().count() < fewest.span().count())) {
        fewest = fact;
      }
    }
    return fewest;
  }

  /// Uses the first bound if one side has several.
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
