package io.massifdb.planner.piece;

import static java.util.Objects.requireNonNullElse;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.Distribution;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.TopN;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Keeps the embeddings that a search needs only for its distances out of the sort. A sort with a
/// computed key carries all columns of its input, and copying kilobytes for each row costs several
/// times as much as the distance. Such a column keeps its place, but holds NULL.
public final class UnusedEmbeddings {
  private UnusedEmbeddings() {}

  /// @param needed the logical columns that are read above the piece
  public static Piece dropped(Piece sorted, Set<Integer> needed) {
    if (!Each.any(Distribution.stages(sorted.plan()), PhysicalPlan::hasEmbeddings)) {
      return sorted;
    }
    SortedSet<Integer> used = new TreeSet<>();
    needed.stream().filter(sorted::has).forEach(column -> used.add(sorted.position(column)));
    int[] positions = sorted.positions().clone();
    for (int column = 0; column < positions.length; column++) {
      if (sorted.has(column) && isUnused(sorted.plan(), positions[column], used)) {
        positions[column] = Piece.ABSENT;
      }
    }
    return new Piece(dropped(sorted.plan(), used), positions, sorted.rows());
  }

  private static PhysicalPlan dropped(PhysicalPlan plan, SortedSet<Integer> used) {
    return switch (plan) {
      case TopN top -> {
        SortedSet<Integer> read = new TreeSet<>(used);
        top.keys().forEach(key -> read.add(key.column()));
        PhysicalPlan input = dropped(top.input(), read);
        yield new TopN(input, top.keys(), top.limit(), top.offset());
      }
      case Compute(var columns, var source, var filter, var projections)
          when projections != null -> {
        List<Expression> kept =
            Each.map(
                kept(plan, projections, used),
                it -> source instanceof TopN top ? reusingKeys(it, top) : it);
        SortedSet<Integer> read = ExpressionTree.withColumns(new TreeSet<>(), kept);
        if (filter != null) {
          ExpressionTree.addColumns(filter, read);
        }
        PhysicalPlan input = dropped(source, read);
        yield filter == null && input instanceof IndexScan scan
            ? Computes.merged(columns, scan, kept)
            : new Compute(columns, input, filter, kept);
      }
      case IndexScan scan -> scan.projecting(scan.columns(), kept(plan, scan.projections(), used));
      default -> plan;
    };
  }

  /// Takes a distance that the select list repeats from the sort's key, which needs no embedding.
  private static Expression reusingKeys(Expression value, TopN top) {
    List<Expression> computed =
        switch (top.input()) {
          case IndexScan scan -> scan.projections();
          case Compute compute -> requireNonNullElse(compute.projections(), List.of());
          default -> List.of();
        };
    if (computed.isEmpty()) {
      return value;
    }
    return ExpressionTree.transform(
        value,
        part -> {
          int place =
              part instanceof Expression.Call
                  ? computed.indexOf(ExpressionTree.substitute(part, computed))
                  : -1;
          return place < 0 || ExpressionTree.isVolatile(computed.get(place))
              ? part
              : new Expression.Column(place, part.type());
        });
  }

  private static List<Expression> kept(
      PhysicalPlan plan, List<Expression> projections, Set<Integer> used) {
    List<Expression> kept = new ArrayList<>(projections);
    for (int i = 0; i < kept.size(); i++) {
      if (kept.get(i) instanceof Expression.Column column && isUnused(plan, i, used)) {
        kept.set(i, new Expression.Constant(null, column.type()));
      }
    }
    return kept;
  }

  private static boolean isUnused(PhysicalPlan plan, int column, Set<Integer> used) {
    return plan.columns().get(column).type().kind().isEmbedding() && !used.contains(column);
  }
}
