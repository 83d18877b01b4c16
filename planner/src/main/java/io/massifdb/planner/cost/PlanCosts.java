package io.massifdb.planner.cost;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Aggregate;
import io.massifdb.planner.plan.PhysicalPlan.Apply;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.KeyLookup;
import io.massifdb.planner.plan.PhysicalPlan.Limit;
import io.massifdb.planner.plan.PhysicalPlan.LookupJoin;
import io.massifdb.planner.plan.PhysicalPlan.MergeJoin;
import io.massifdb.planner.plan.PhysicalPlan.NestedLoopJoin;
import io.massifdb.planner.plan.PhysicalPlan.PointGet;
import io.massifdb.planner.plan.PhysicalPlan.SetOperation;
import io.massifdb.planner.plan.PhysicalPlan.Sort;
import io.massifdb.planner.plan.PhysicalPlan.SystemTableScan;
import io.massifdb.planner.plan.PhysicalPlan.TopN;
import io.massifdb.planner.plan.PhysicalPlan.Window;
import io.massifdb.planner.plan.SortKey;
import java.util.IdentityHashMap;
import java.util.List;

/// Estimates the start-up and the total [Cost] of physical plans. For one statement.
public final class PlanCosts {
  /// A safety factor, because the wanted rows may come later than their share of all rows suggests.
  public static final double CAUTION = 2;

  /// The cost of a read before it meets its first entry.
  public static final double READ = JoinCosts.REQUEST + JoinCosts.SEEK;

  /// The cost of each row that a search of a vector index passes. It is far below that of a seek,
  /// because the scan that it competes with must compute a distance for each unit of its cost.
  public static final double VECTOR_FETCH = 10;

  /// One comparison of two rows; a sort makes log2(n) of them for each row.
  private static final double COMPARISON = 0.25;

  /// About four milliseconds.
  private static final double PAGE_PREMIUM_MAX = 50_000;

  private final CardinalityEstimator estimator;
  private final IdentityHashMap<PhysicalPlan, Cost> known = new IdentityHashMap<>(4);

  public PlanCosts(CardinalityEstimator estimator) {
    this.estimator = estimator;
  }

  public Cost of(PhysicalPlan plan) {
    Cost cost = known.get(plan);
    if (cost == null) {
      cost = compute(plan);
      known.put(plan, cost);
    }
    return cost;
  }

  public double total(PhysicalPlan plan) {
    return of(plan).total();
  }

  /// How much more a plan that stops early may cost, if it replaces one of this cost that scans a
  /// whole table. Such a scan conflicts with every writer of the table, is six times slower where
  /// writes have dropped its rows from the row cache, and grows with the table while a page does
  /// not.
  public static double pagePremium(PhysicalPlan whole, double cost) {
    return scansWholeTable(whole) ? Math.min(cost, PAGE_PREMIUM_MAX) : 0;
  }

  private static boolean scansWholeTable(PhysicalPlan plan) {
    return plan instanceof IndexScan scan
        ? scan.spans().isAll() && scan.limit() == null && !readsOuterRow(scan)
        : Each.any(plan.children(), PlanCosts::scansWholeTable);
  }

  /// Whether the scan is correlated. It then runs for many outer rows but conflicts only once,
  /// while a plan that searches for its first rows would be slower for each outer row without a
  /// match.
  private static boolean readsOuterRow(IndexScan scan) {
    return scan.filter() != null
        && ExpressionTree.any(scan.filter(), Expression.Correlation.class::isInstance);
  }

  private Cost compute(PhysicalPlan plan) {
    return switch (plan) {
      case IndexScan scan -> scan(scan);
      case PointGet get -> Cost.blocking(JoinCosts.REQUEST + rows(get) * JoinCosts.SEEK);
      case PhysicalPlan.InvertedScan scan -> Cost.blocking(2 * READ + scan.rows() * JoinCosts.SEEK);
      case PhysicalPlan.VectorScan scan ->
          new Cost(
              3 * READ,
              3 * READ
                  + estimator.spanRows(scan.table().index(), scan.table().spans()) * VECTOR_FETCH);
      case SystemTableScan scan -> Cost.blocking(scan.access().cost());
      case PhysicalPlan.Leaf leaf -> new Cost(0, rows(leaf) * JoinCosts.OUTPUT);
      case LookupJoin join -> lookups(join, JoinCosts.SEEK + entriesRead(join));
      case KeyLookup lookup -> lookups(lookup, JoinCosts.SEEK);
      case PhysicalPlan.LockRows lock -> lookups(lock, JoinCosts.SEEK);
      case HashJoin join ->
          builtOnRight(join, JoinCosts.hash(rows(join.left()), rows(join.right()), rows(join)));
      case NestedLoopJoin join ->
          builtOnRight(join, rows(join.left()) * rows(join.right()) * JoinCosts.PROBE);
      case MergeJoin join ->
          sideBySide(join).plus(0, JoinCosts.merge(rows(join.left()), rows(join.right())));
      case Apply apply -> apply(apply);
      case Limit limit -> limit(limit);
      case TopN top -> Cost.blocking(total(top.input()) + rows(top.input()) * JoinCosts.BUILD);
      case Sort sort -> grouped(sort, sorting(sort));
      case Window window -> grouped(window, sorting(window) + JoinCosts.BUILD);
      case Aggregate aggregate -> grouped(aggregate, JoinCosts.BUILD);
      case PhysicalPlan.Append append when append.single() ->
          share(sideBySide(append), append.readShare());
      case PhysicalPlan.Append append -> {
        Cost all = appended(append, append.mergeKeys());
        yield append.mergeKeys().isEmpty()
            ? new Cost(all.startup(), Math.max(all.startup(), all.total() * append.readShare()))
            : share(all, append.readShare());
      }
      case SetOperation union when union.kind() == SetOperation.Kind.UNION ->
          appended(union, union.mergeKeys()).plus(0, union.all() ? 0 : rows(union));
      case SetOperation operation -> Cost.blocking(sideBySide(operation).total() + rows(operation));
      default -> sideBySide(plan);
    };
  }

  private double rows(PhysicalPlan plan) {
    return estimator.rows(plan);
  }

  private Cost scan(IndexScan scan) {
    double entries = estimator.spanRows(scan.index(), scan.spans());
    double before = entries * estimator.passedOver(scan, scan);
    double startup = READ * estimator.requests(scan.index(), scan.spans()) + before;
    Cost all =
        new Cost(
            startup,
            startup + entries - before + JoinCosts.conflicts(scan.index(), scan.spans(), entries));
    return scan.limit() == null
        ? all
        : Cost.blocking(all.until(CAUTION * rows(scan) / estimator.rowsWithoutLimit(scan)));
  }

  /// A separate read for each key costs about as much as a second seek.
  private static double entriesRead(LookupJoin join) {
    return join.needsOnePartner() ? Math.min(join.partners(), JoinCosts.SEEK) : join.partners();
  }

  private Cost lookups(PhysicalPlan.Unary join, double each) {
    Cost cost = of(join.input()).plus(JoinCosts.REQUEST + each, (rows(join.input()) - 1) * each);
    return join instanceof LookupJoin lookup && lookup.input() instanceof IndexScan leading
        ? new Cost(cost.until(estimator.passedOver(leading, lookup.entries())), cost.total())
        : cost;
  }

  private Cost builtOnRight(PhysicalPlan.Binary join, double pairing) {
    double build = Math.min(pairing, rows(join.right()) * JoinCosts.BUILD);
    Cost cost = of(join.left()).plus(total(join.right()) + build, pairing - build);
    return join instanceof HashJoin hash && hash.kind().outputsRightOnly()
        ? Cost.blocking(cost.total())
        : cost;
  }

  private Cost apply(Apply apply) {
    Cost right = of(apply.right());
    double run =
        apply.kind().outputsBothSides()
            ? right.total()
            : right.until(CAUTION / rows(apply.right()));
    return of(apply.left()).plus(right.startup(), rows(apply.left()) * run - right.startup());
  }

  private Cost limit(Limit limit) {
    Cost input = of(limit.input());
    double all = rows(limit.input());
    double skipped = limit.offset() == null ? 0 : CardinalityEstimator.limited(all, limit.offset());
    return new Cost(
        input.until(skipped / all), input.until(CAUTION * (skipped + rows(limit)) / all));
  }

  private double sorting(PhysicalPlan.Incremental node) {
    return COMPARISON * Math.log(2 + rows(node.input()) / groups(node)) / Math.log(2);
  }

  /// The first row comes when the first presorted group has been read.
  private Cost grouped(PhysicalPlan.Incremental node, double each) {
    Cost cost = of(node.input()).plus(0, rows(node.input()) * each);
    return new Cost(cost.until(1 / groups(node)), cost.total());
  }

  private double groups(PhysicalPlan.Incremental node) {
    return estimator.groups(
        node.input(), Each.map(node.presorted(), SortKey::column), rows(node.input()));
  }

  private Cost appended(PhysicalPlan plan, List<SortKey> mergeKeys) {
    Cost all = sideBySide(plan);
    return mergeKeys.isEmpty()
        ? new Cost(all.startup() / Math.max(1, plan.children().size()), all.total())
        : all.plus(0, rows(plan) * JoinCosts.PROBE);
  }

  private Cost sideBySide(PhysicalPlan plan) {
    double startup = 0;
    double total = 0;
    for (PhysicalPlan input : plan.children()) {
      startup += of(input).startup();
      total += total(input);
    }
    return new Cost(startup, total);
  }

  private static Cost share(Cost cost, double share) {
    return new Cost(cost.startup() * share, cost.total() * share);
  }

  public static boolean readsByKey(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Leaf
        ? plan instanceof PhysicalPlan.PointGet
        : !(plan instanceof PhysicalPlan.KeyLookup)
            && Each.all(plan.children(), PlanCosts::readsByKey);
  }
}
