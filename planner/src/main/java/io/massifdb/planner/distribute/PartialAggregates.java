package io.massifdb.planner.distribute;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.program.ScanAggregation;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.plan.AggregateCall;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Aggregate;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.PartialAggregate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Splits an aggregation over a scan into two phases: a partial aggregation at the ranges, and a
/// merge of its results. This is done if the ranges then send at most half of the rows and the
/// result is exactly the same ([io.massifdb.expression.call.Function.Flag#MERGEABLE]). If there are
/// many groups they are shuffled, so that each node finishes a share of them.
public final class PartialAggregates {
  private static final double GAIN_MIN = 2;

  private final CardinalityEstimator estimator;
  private final boolean allowed;
  private final Exchanges exchanges;

  public PartialAggregates(CardinalityEstimator estimator, Exchanges exchanges, boolean allowed) {
    this.exchanges = exchanges;
    this.estimator = estimator;
    this.allowed = allowed;
  }

  /// Returns the plan unchanged if it cannot be split.
  public PhysicalPlan split(Aggregate plan) {
    Aggregate shuffled = exchanges.shuffles().mayPay() ? shuffled(plan) : null;
    if (shuffled != null) {
      return new PhysicalPlan.Gather(shuffled);
    }
    if (!allowed || !isSplittable(plan)) {
      return plan;
    }
    IndexScan scan = scan(plan.input());
    if (scan == null) {
      return inFlows(plan);
    }
    PartialAggregate partial = partial(plan, scan);
    return estimator.rows(partial) * GAIN_MIN <= estimator.rows(scan)
        ? merging(plan, partial)
        : plan;
  }

  private @Nullable Aggregate shuffled(Aggregate plan) {
    if (plan.groups().isEmpty()
        || Each.any(plan.calls(), it -> it.function().isGatewayOnly())
        || !plan.groupSets().equals(List.of(places(plan)))
        || !RowOrderEffects.isOrderInsensitive(plan)) {
      return null;
    }
    PhysicalPlan rows = exchanges.distributed(plan.input());
    if (rows == null) {
      return null;
    }
    ShuffleCosts costs = exchanges.shuffles();
    IndexScan scan = allowed && isSplittable(plan) ? scan(plan.input()) : null;
    if (scan != null) {
      PartialAggregate partial = partial(plan, scan);
      if (costs.areForced() || estimator.rows(partial) * GAIN_MIN <= estimator.rows(scan)) {
        return costs.pays(estimator.rows(partial), estimator.rows(plan))
            ? merging(plan, by(partial, places(plan)))
            : null;
      }
    }
    return costs.pays(estimator.rows(rows), estimator.rows(plan))
        ? new Aggregate(
            plan.columns(), by(rows, plan.groups()), plan.groups(), plan.groupSets(), plan.calls())
        : null;
  }

  private static PhysicalPlan by(PhysicalPlan rows, List<Integer> columns) {
    List<SqlType> types = rows.types();
    return new PhysicalPlan.Shuffle(
        rows, Each.map(columns, column -> new Expression.Column(column, types.get(column))));
  }

  private static List<Integer> places(Aggregate plan) {
    return IntStream.range(0, plan.groups().size()).boxed().toList();
  }

  /// Runs the first phase in flows, because a scan program cannot do the joins below it.
  private PhysicalPlan inFlows(Aggregate plan) {
    PhysicalPlan rows =
        exchanges.shuffles().mayPay() && RowOrderEffects.isOrderInsensitive(plan)
            ? exchanges.distributed(plan.input())
            : exchanges.spread(plan.input());
    return rows != null
            && (exchanges.areForced()
                || estimator.rows(plan) * GAIN_MIN * GAIN_MIN <= estimator.rows(rows))
        ? merging(plan, new PhysicalPlan.Gather(partial(plan, rows)))
        : plan;
  }

  private static boolean isSplittable(Aggregate plan) {
    return plan.groupSets().size() == 1
        && !plan.columns().isEmpty()
        && Each.all(
            plan.calls(),
            call -> call.function().isMergeable() && !call.distinct() && call.order().isEmpty());
  }

  /// Returns the input as a single scan with its projections merged in, or null if it has other
  /// nodes or needs the gateway.
  private static @Nullable IndexScan scan(PhysicalPlan input) {
    return switch (input) {
      case IndexScan scan when scan.limit() == null && !scan.locking().locks() -> scan;
      case Compute(var columns, IndexScan scan, Expression filter, List<Expression> projections)
          when filter == null
              && projections != null
              && scan.limit() == null
              && !scan.locking().locks()
              && Each.all(projections, ExpressionTree::isPushable) ->
          projected(scan, columns, projections);
      default -> null;
    };
  }

  private static IndexScan projected(
      IndexScan scan, List<OutputColumn> columns, List<Expression> projections) {
    List<Expression> own = scan.projections();
    return new IndexScan(
        columns,
        scan.tableName(),
        scan.index(),
        scan.sources(),
        scan.spans(),
        scan.filter(),
        own.isEmpty()
            ? projections
            : Each.map(projections, it -> ExpressionTree.substitute(it, own)),
        null,
        scan.reverse(),
        scan.locking());
  }

  private static PartialAggregate partial(Aggregate plan, PhysicalPlan rows) {
    List<ScanAggregation.Call> calls = new ArrayList<>();
    for (AggregateCall call : plan.calls()) {
      calls.add(
          new ScanAggregation.Call(
              call.function(), call.arguments(), call.filterColumn(), call.type()));
    }
    ScanAggregation aggregation = new ScanAggregation(plan.groups(), calls);
    List<SqlType> types = aggregation.outputTypes(rows.types());
    List<OutputColumn> columns = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      columns.add(new OutputColumn(plan.columns().get(i).name(), types.get(i)));
    }
    return new PartialAggregate(columns, rows, aggregation);
  }

  private static Aggregate merging(Aggregate plan, PhysicalPlan partial) {
    int groups = plan.groups().size();
    List<AggregateCall> calls = new ArrayList<>();
    for (AggregateCall call : plan.calls()) {
      calls.add(AggregateCall.merging(call.function(), groups + calls.size(), call.type()));
    }
    return new Aggregate(plan.columns(), partial, places(plan), plan.groupSets(), calls);
  }
}
