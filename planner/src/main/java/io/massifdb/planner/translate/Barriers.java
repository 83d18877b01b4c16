package io.massifdb.planner.translate;

import io.massifdb.expression.Expression;
import io.massifdb.expression.collect.Each;
import io.massifdb.planner.access.FirstRows;
import io.massifdb.planner.algebra.Leaks;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.sqlfrontend.algebra.SecurityBarrier;
import java.util.List;
import java.util.SortedSet;
import org.apache.calcite.rel.RelNode;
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
      RelTranslator translator,
      Leaves leaves) {
    List<Expression> kept = Each.filter(conditions, Barriers::mayLeak);
    List<Expression> pushed = Each.filter(conditions, it -> !mayLeak(it));
    if (first != null && kept.isEmpty() && !Each.any(first.values(), Barriers::mayLeak)) {
      return translator.first(barrier.getInput(), needed, pushed, first);
    }
    SortedSet<Integer> carried =
        RelTranslator.withColumns(
            RelTranslator.withColumns(needed, kept), first == null ? List.of() : first.values());
    if (kept.isEmpty()) {
      Piece rows = translator.translate(barrier.getInput(), carried, pushed);
      return first == null ? rows : first.of(rows);
    }
    // Only the rows that pass all conditions are locked.
    LateLocks locks = LateLocks.below(barrier, leaves);
    Piece rows =
        RelTranslator.filtered(
            translator.translate(locks.rest(), locks.withKeys(carried), pushed), kept);
    if (first == null || locks.isEmpty()) {
      return first == null ? locks.above(rows) : first.of(rows);
    }
    return first.limited(
        locks.above(
            new Piece(first.map(rows::map).sorted(rows.plan()), rows.positions(), rows.rows())));
  }

  private static boolean mayLeak(Expression condition) {
    return Leaks.mayLeak(condition, _ -> true);
  }

  /// An input of a join. A lookup tests the join's conditions among those of the table, so there is
  /// none behind a barrier if one of them may leak.
  public static Piece joined(Piece piece, RelNode input, List<Expression> conditions) {
    boolean leaks =
        piece.lookup() != null
            && Trees.anyNode(input, SecurityBarrier.class::isInstance)
            && Each.any(conditions, it -> Leaks.mayLeak(it, piece::has));
    return leaks ? new Piece(piece.plan(), piece.positions(), piece.rows()) : piece;
  }
}
