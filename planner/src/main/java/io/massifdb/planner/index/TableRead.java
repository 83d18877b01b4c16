package io.massifdb.planner.index;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Locking;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A read of a table, before its access path is chosen.
///
/// @param output ordinals of the columns to deliver
/// @param conjuncts over the ordinals
/// @param generated the expressions of the indexes' hidden columns, by ordinal
/// @param exactPredicates the ordinals of the predicates that every entry of their index is sure to
///   satisfy
public record TableRead(
    TableLayout table,
    List<Integer> output,
    List<Expression> conjuncts,
    Locking locking,
    Map<Integer, Expression> generated,
    Set<Integer> exactPredicates) {
  public TableRead(
      TableLayout table,
      List<Integer> output,
      List<Expression> conjuncts,
      Locking locking,
      Map<Integer, Expression> generated) {
    this(table, output, conjuncts, locking, generated, Set.of());
  }

  /// The conjuncts of a partial index's predicate, in the form that those of the read have.
  public List<Expression> predicate(IndexLayout index) {
    return Each.map(
        ExpressionTree.conjuncts(generated.get(index.condition())),
        part -> IndexExpressions.replace(part, table, generated));
  }

  /// The conditions that an entry of the index may still fail.
  public List<Expression> openOn(IndexLayout index) {
    if (!exactPredicates.contains(index.condition())) {
      return conjuncts;
    }
    List<Expression> known = predicate(index);
    return Each.filter(conjuncts, it -> !known.contains(it));
  }

  public TableRead keysWhere(List<Expression> conditions) {
    // Locked rows are tested again later, and a volatile condition must be evaluated only once.
    List<Expression> tested =
        Each.filter(conditions, it -> !(locking.locks() && ExpressionTree.isVolatile(it)));
    return new TableRead(
        table,
        table.primary().keyOrdinals(),
        tested,
        locking.ofCandidates(),
        generated,
        exactPredicates);
  }

  /// Conditions as they are tested on the entries of an index, which may be the primary one.
  public List<Expression> testedOn(IndexLayout index, List<Expression> conditions) {
    return generated.isEmpty()
        ? conditions
        : Each.map(conditions, it -> IndexExpressions.restore(it, this, index));
  }

  /// Returns this read with further output columns appended.
  public TableRead with(Set<Integer> ordinals) {
    Set<Integer> all = new LinkedHashSet<>(output);
    all.addAll(ordinals);
    return new TableRead(table, List.copyOf(all), conjuncts, locking, generated, exactPredicates);
  }
}
