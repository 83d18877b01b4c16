package io.massifdb.planner.join;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.access.AccessPaths;
import io.massifdb.planner.access.InvertedPaths;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.index.TableRead;
import io.massifdb.planner.piece.LookupTarget;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.plan.Conflict;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Joins by conditions such as `a.during && b.during`: an inverted index of the right table is
/// searched for each left row.
final class InvertedJoins {
  /// The id of the left row as a correlation. Only a read of a table sees it, so these joins never
  /// enclose one another and can share it.
  private static final int LEFT_ROW = Conflict.ROW - 2;

  /// One search and the fetch of its rows.
  private static final double SEARCH = 2 * JoinCosts.REQUEST;

  /// Testing one pair of rows by such a condition, which decodes both values.
  private static final double TEST = 4;

  private InvertedJoins() {}

  /// Returns null if no inverted index supports a condition, or the searches cost more than
  /// `costMax`.
  static @Nullable Piece of(
      JoinKind kind,
      Piece left,
      Piece right,
      List<Expression> conjuncts,
      double costMax,
      CardinalityEstimator estimator) {
    LookupTarget target = right.lookup();
    if (target == null || kind == JoinKind.RIGHT || kind == JoinKind.FULL) {
      return null;
    }
    TableRead read = target.read();
    if (!Each.any(read.table().secondaries(), index -> index.inverted() != null)) {
      return null;
    }
    List<Expression> conditions = Each.map(conjuncts, it -> overTable(it, left, target));
    AccessPaths.Planned search = InvertedPaths.narrowed(read, conditions, estimator);
    if (search == null || left.rows() * (SEARCH + search.cost()) >= costMax) {
      return null;
    }
    List<OutputColumn> found = search.plan().columns();
    List<Expression> unchanged = new ArrayList<>();
    found.forEach(column -> unchanged.add(new Expression.Column(unchanged.size(), column.type())));
    Expression test =
        ExpressionTree.and(
            Each.map(conditions, it -> ExpressionTree.mapColumns(it, read.output()::indexOf)));
    PhysicalPlan partners = new PhysicalPlan.Compute(found, search.plan(), test, unchanged);

    int[] positions = left.positions().clone();
    List<OutputColumn> columns = new ArrayList<>(left.plan().columns());
    if (kind.outputsBothSides()) {
      columns.addAll(found);
      target
          .ordinals()
          .forEach((column, ordinal) ->
              positions[column] = left.width() + read.output().indexOf(ordinal));
    }
    double share = estimator.rows(search.plan()) / Math.max(1, right.rows());
    return new Piece(
        new PhysicalPlan.Apply(columns, left.plan(), partners, kind, LEFT_ROW),
        positions,
        CardinalityEstimator.joinRows(kind, left.rows(), right.rows(), Math.min(1, share)));
  }

  /// Returns the cost of testing the pairs of rows that pass a join's equalities, if an inverted
  /// index could spare that. For the periods of one key, the pairs are their square.
  static double sparedTests(
      Piece left, Piece right, Conditions conditions, CardinalityEstimator estimator) {
    LookupTarget target = right.lookup();
    if (target == null
        || conditions.equalities().isEmpty()
        || !Each.any(target.read().table().secondaries(), index -> index.inverted() != null)) {
      return 0;
    }
    List<Expression> rest = Each.map(conditions.rest(), it -> overTable(it, left, target));
    Set<Integer> equal = new TreeSet<>();
    for (Equality equality : conditions.equalities()) {
      equal.addAll(ExpressionTree.columns(overTable(equality.right(), left, target)));
    }
    return InvertedPaths.narrowed(target.read(), rest, estimator) == null
        ? 0
        : TEST * left.rows() * right.rows() * estimator.tiedShare(target.read().table(), equal);
  }

  /// Rewrites the right table's columns as its ordinals, and the left row's columns as
  /// correlations.
  private static Expression overTable(Expression condition, Piece left, LookupTarget target) {
    return ExpressionTree.transform(
        condition,
        part -> {
          if (!(part instanceof Expression.Column(int index, SqlType type))) {
            return part;
          }
          Integer ordinal = target.ordinals().get(index);
          return ordinal == null
              ? new Expression.Correlation(LEFT_ROW, left.position(index), type)
              : new Expression.Column(ordinal, type);
        });
  }
}
