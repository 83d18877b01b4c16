package io.massifdb.planner.translate;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.access.VectorPaths;
import io.massifdb.planner.algebra.Leaks;
import io.massifdb.planner.locking.LockPlacement;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.piece.RowGoals;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlfrontend.algebra.SecurityBarrier;
import java.util.List;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// Keeps the conditions that may leak above a [SecurityBarrier], and lets the others choose
/// indexes.
public final class Barriers {
  private Barriers() {}

  /// @param first null = all rows, in any order
  static Piece translate(
      SecurityBarrier barrier,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      @Nullable FirstRows first,
      RelTranslator translator) {
    List<Expression> kept = Each.filter(conditions, Barriers::mayLeak);
    List<Expression> pushed = Each.filter(conditions, it -> !mayLeak(it));
    SortedSet<Integer> carried =
        ExpressionTree.withColumns(
            ExpressionTree.withColumns(needed, kept), first == null ? List.of() : first.values());
    boolean locks = LockPlacement.holdsLock(barrier, false);
    if (kept.isEmpty()) {
      boolean orders = first != null && !Each.any(first.values(), Barriers::orderMayLeak);
      Piece rows =
          first != null && orders
              ? translator.first(barrier.getInput(), needed, pushed, first)
              : translator.translate(barrier.getInput(), carried, pushed);
      if (!locks || locksOnlyItsRows(rows.plan())) {
        return first == null || orders ? rows : first.of(rows);
      }
    }
    if (locks) {
      return translator.lockedLate(barrier, needed, conditions, first);
    }
    Piece below = translator.translate(barrier.getInput(), carried, pushed);
    Piece rows = below.filtered(kept);
    if (first == null) {
      return rows;
    }
    RowGoals.Choice choice = translator.goals().choose(rows, first);
    FirstRows order = first.prefix(it -> !orderMayLeak(it));
    if (!order.keys().isEmpty() && choice.isOpen()) {
      FirstRows goal = choice.goalFor(order, below.rows());
      Piece ordered = translator.first(barrier.getInput(), carried, pushed, goal);
      choice.offer(ordered.filtered(kept), order.keys().size());
    }
    return choice.best();
  }

  /// False for a filtered read by key, which locks before it tests and so would let a role block
  /// rows that it may not see.
  private static boolean locksOnlyItsRows(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.IndexScan _ -> true;
      case PhysicalPlan.PointGet get -> get.filter() == null;
      case PhysicalPlan.Compute compute ->
          compute.filter() == null && locksOnlyItsRows(compute.input());
      case PhysicalPlan.Limit limit -> locksOnlyItsRows(limit.input());
      default -> false;
    };
  }

  private static boolean orderMayLeak(Expression key) {
    return mayLeak(key) && !VectorPaths.failsAlike(key);
  }

  private static boolean mayLeak(Expression condition) {
    return Leaks.mayLeak(condition, _ -> true);
  }
}
