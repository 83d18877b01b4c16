package io.massifdb.planner.effects;

import io.massifdb.expression.call.Effect;
import io.massifdb.expression.collect.Each;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/// The nodes of a plan that work row by row (ADR 0092). All others work in batches. Immutable.
///
/// - A node that reads finishes one row, and makes no call for the next until it is asked again.
/// - A node that writes stores each row before it asks its input for the next.
/// - A MERGE hands each joined row to its clause before it computes the next.
/// - Other steps run only as far as their readers ask.
public final class EvaluationOrder {
  public static final EvaluationOrder BATCHES = new EvaluationOrder(List.of());

  private final Set<PhysicalPlan> nodes = Collections.newSetFromMap(new IdentityHashMap<>());

  private EvaluationOrder(List<PhysicalPlan> rowByRow) {
    nodes.addAll(rowByRow);
  }

  /// @param routines gives the effect of the routine with an id
  /// @param isCursor whether other statements may run between two rows of the result
  public static EvaluationOrder of(
      PhysicalPlan plan, LongFunction<Effect> routines, boolean isCursor) {
    List<PhysicalPlan> rowByRow = OrderAnalysis.rowByRowNodes(plan, routines, isCursor);
    return rowByRow.isEmpty() ? BATCHES : new EvaluationOrder(rowByRow);
  }

  public boolean isRowByRow(PhysicalPlan node) {
    return !nodes.isEmpty() && nodes.contains(node);
  }

  public EvaluationOrder withRowByRow(PhysicalPlan node) {
    return new EvaluationOrder(Stream.concat(nodes.stream(), Stream.of(node)).toList());
  }

  /// For DDL that fills or rewrites a table: no function sees the new rows before the end.
  public EvaluationOrder withBatchedWrites() {
    return new EvaluationOrder(Each.filter(nodes, it -> !(it instanceof PhysicalPlan.Mutation)));
  }
}
