package io.massifdb.planner.distribute;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.plan.Distribution;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.OlderNodes;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.Gather;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.NestedLoopJoin;
import io.massifdb.planner.plan.PhysicalPlan.Shuffle;
import io.massifdb.planner.plan.PhysicalPlan.Sort;
import io.massifdb.planner.plan.PhysicalPlan.TopN;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Moves work from the gateway to the nodes of a large scan (ADR 0038). For example,
/// `TopN(HashJoin(big, small))` becomes `TopN(Gather(TopN(HashJoin(big, Broadcast(small)))))`,
/// where the part below the Gather runs once for each range of `big`.
///
/// The same is done below a sort and, by [PartialAggregates], below an aggregation. All three
/// consume their whole input before they deliver a row, so no flow waits for a client.
///
/// A join of two large inputs gets a Shuffle over each instead of the Broadcast (ADR 0063).
public final class Exchanges {
  /// A limit, because every range receives the broadcast rows and hashes them again.
  private static final double BROADCAST_ROWS_MAX = 50_000;

  private static final double BROADCAST_SHARE_MAX = 0.1;

  /// A row with an embedding has kilobytes, and so counts as this many ordinary rows.
  private static final double EMBEDDING_ROWS = 100;

  private final CardinalityEstimator estimator;
  private final PlannerSettings settings;
  private final ShuffleCosts shuffles;

  public Exchanges(CardinalityEstimator estimator, PlannerSettings settings) {
    this.estimator = estimator;
    this.settings = settings;
    this.shuffles = new ShuffleCosts(estimator, settings);
  }

  ShuffleCosts shuffles() {
    return shuffles;
  }

  /// Whether flows must be used wherever possible, regardless of cost.
  boolean areForced() {
    return settings.flowRowsMin() == 0;
  }

  /// A plan that ends in ORDER BY, with the sorting done at the ranges if that pays.
  public PhysicalPlan sorted(PhysicalPlan plan) {
    return switch (plan) {
      case Compute compute ->
          new Compute(
              compute.columns(), sorted(compute.input()), compute.filter(), compute.projections());
      case Sort sort when sort.presorted().isEmpty() -> {
        PhysicalPlan rows = distributed(sort.input());
        yield rows == null || estimator.rows(rows) < settings.flowRowsMin()
            ? sort
            : new Gather(new Sort(rows, sort.keys()));
      }
      case TopN top -> first(top);
      default -> plan;
    };
  }

  private PhysicalPlan first(TopN top) {
    PhysicalPlan rows = distributed(top.input());
    if (rows == null) {
      return top;
    }
    Expression count = FirstRows.withSkipped(top.limit(), top.offset());
    return ExpressionTree.isVolatile(count)
        ? top
        : new TopN(
            new Gather(new TopN(rows, top.keys(), count, null)),
            top.keys(),
            top.limit(),
            top.offset());
  }

  /// Returns the best distributed form of the plan, or null if it stays at the gateway.
  @Nullable PhysicalPlan distributed(PhysicalPlan plan) {
    PhysicalPlan spread = spread(plan);
    if (!shuffles.mayPay() || (spread != null && !shuffles.areForced())) {
      return spread;
    }
    PhysicalPlan shuffled = shuffled(plan);
    return shuffled != null && Distribution.of(shuffled) == Distribution.PARTITIONS
        ? shuffled
        : spread;
  }

  private @Nullable PhysicalPlan shuffled(PhysicalPlan plan) {
    return switch (plan) {
      case Gather(PhysicalPlan.Aggregate aggregate) -> aggregate;
      case Compute compute -> {
        PhysicalPlan input = shuffled(compute.input());
        yield input == null
            ? null
            : new Compute(compute.columns(), input, compute.filter(), compute.projections());
      }
      case HashJoin join -> shuffledJoin(join);
      default -> null;
    };
  }

  private @Nullable PhysicalPlan shuffledJoin(HashJoin join) {
    PhysicalPlan left = join.ordered() ? null : distributed(join.left());
    if (left == null) {
      return null;
    }
    PhysicalPlan right = shuffles.pays(join) ? distributed(join.right()) : null;
    if (right != null) {
      return with(join, new Shuffle(left, join.leftKeys()), new Shuffle(right, join.rightKeys()));
    }
    return join.right().isReadOnly()
            && OlderNodes.allow(join.right().types())
            && (areForced() || estimator.rows(join.right()) <= BROADCAST_ROWS_MAX)
        ? with(join, left, new PhysicalPlan.Broadcast(join.right()))
        : null;
  }

  /// Returns the plan in [Distribution#SPANS], or null if that is impossible or does not pay.
  @Nullable PhysicalPlan spread(PhysicalPlan plan) {
    if (!settings.allows(Technique.FLOWS)
        || !(Distribution.stages(plan).getLast() instanceof IndexScan scan)) {
      return null;
    }
    double scanned = estimator.spanRows(scan.index(), scan.spans());
    if (scanned * (readsEmbeddings(scan) ? EMBEDDING_ROWS : 1) < settings.flowRowsMin()) {
      return null;
    }
    PhysicalPlan spread =
        withBroadcasts(
            plan,
            areForced()
                ? Double.MAX_VALUE
                : Math.min(BROADCAST_ROWS_MAX, scanned * BROADCAST_SHARE_MAX));
    return Distribution.of(spread) == Distribution.SPANS ? spread : null;
  }

  private static boolean readsEmbeddings(IndexScan scan) {
    return scan.hasEmbeddings()
        || Each.any(
            scan.projections(),
            it -> ExpressionTree.any(it, part -> part.type().kind().isEmbedding()));
  }

  private PhysicalPlan withBroadcasts(PhysicalPlan plan, double rowsMax) {
    return switch (plan) {
      case Compute compute ->
          new Compute(
              compute.columns(),
              withBroadcasts(compute.input(), rowsMax),
              compute.filter(),
              compute.projections());
      case HashJoin join
          when join.right().isReadOnly()
              && OlderNodes.allow(join.right().types())
              && estimator.rows(join.right()) <= rowsMax ->
          with(
              join, withBroadcasts(join.left(), rowsMax), new PhysicalPlan.Broadcast(join.right()));
      case NestedLoopJoin join when join.right().hasEmbeddings() -> {
        PhysicalPlan hashed = withBroadcasts(withConstantKey(join), rowsMax);
        yield hashed.children().getLast() instanceof PhysicalPlan.Broadcast ? hashed : plan;
      }
      default -> plan;
    };
  }

  /// A flow runs no nested loop, so a join with the embeddings that a search looks for becomes a
  /// hash join in which all rows have the same key.
  private static HashJoin withConstantKey(NestedLoopJoin join) {
    List<Expression> key = List.of(new Expression.Constant(0L, SqlType.INT4));
    return new HashJoin(
        join.columns(),
        join.left(),
        join.right(),
        join.kind(),
        key,
        key,
        List.of(false),
        join.condition(),
        /* ordered= */ false);
  }

  private static HashJoin with(HashJoin join, PhysicalPlan left, PhysicalPlan right) {
    return new HashJoin(
        join.columns(),
        left,
        right,
        join.kind(),
        join.leftKeys(),
        join.rightKeys(),
        join.nullEqual(),
        join.condition(),
        join.ordered());
  }
}
