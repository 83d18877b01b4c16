package io.massifdb.planner.access;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.cost.PlanCosts;
import io.massifdb.planner.index.IndexExpressions;
import io.massifdb.planner.index.IndexOrder;
import io.massifdb.planner.index.TableRead;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.SetOperation;
import io.massifdb.planner.plan.SpanTemplate;
import io.massifdb.planner.scalar.Disjunctions;
import io.massifdb.planner.statistics.ColumnStatistics;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Chooses how a table is read, by cost in the unit of [JoinCosts]:
///
/// - spans of one index, for a first key column with few values below each of them (skip scan);
/// - the union of what several indexes find for the operands of an OR;
/// - the intersection of what two indexes find, when that saves enough fetches of rows;
/// - the rows that inverted indexes find for the terms of conditions;
/// - when only the first rows of an order are wanted, an index that has this order or its first
///   keys, or a vector index that has it nearly.
public final class AccessPaths {
  private static final double SPAN_COST = 2;

  /// The cost of comparing a row with the last of the current top rows.
  private static final double SORT_COST = 1;

  /// For a larger share of the rows a full sort is as good, and it can run at the ranges.
  private static final double INCREMENTAL_SHARE_MAX = 0.5;

  /// A full scan conflicts with every writer of the table, however small it is. So it is costed as
  /// at least this many rows, and an index that finds a few rows wins.
  private static final double WHOLE_SCAN_ROWS_MIN = 1000;

  private static final int UNION_INPUTS_MAX = 8;

  /// An access path through one index.
  ///
  /// @param seeks the cost of reaching the entries
  private record Path(IndexLayout index, SpanBuilder.Spans spans, double seeks, double entries) {
    double cost(TableRead read, double share) {
      double each = !isDirect(read, index) ? 1 + JoinCosts.SEEK : index.primary() ? 1 : 0.9;
      return seeks
          + share * (entries * each + JoinCosts.conflicts(index, spans.template(), entries));
    }

    double costWithConflicts(TableRead read) {
      boolean whole = spans.template().isAll() && index.condition() < 0;
      return whole ? Math.max(cost(read, 1), WHOLE_SCAN_ROWS_MIN) : cost(read, 1);
    }

    PhysicalPlan keys(TableRead read) {
      return TableReads.by(read.keysWhere(List.of()), index, spans, /* reverse= */ false);
    }
  }

  private final CardinalityEstimator estimator;
  private final boolean indexScans;

  public AccessPaths(CardinalityEstimator estimator, boolean indexScans) {
    this.estimator = estimator;
    this.indexScans = indexScans;
  }

  /// @param cost in the unit of [JoinCosts]
  public record Planned(PhysicalPlan plan, double cost) {}

  /// The cheapest plan; its output is exactly the wanted columns.
  public Planned plan(TableRead read) {
    List<Path> paths = paths(read);
    Path path = cheapest(paths, read);
    Planned best =
        new Planned(
            TableReads.by(read, path.index(), path.spans(), /* reverse= */ false),
            path.cost(read, 1));
    Planned inverted = indexScans ? InvertedPaths.plan(read, estimator) : null;
    if (inverted != null && inverted.cost() < path.costWithConflicts(read)) {
      best = inverted;
    }
    if (paths.size() == 1 || best.cost() < 2 * JoinCosts.REQUEST) {
      return best;
    }
    for (Expression conjunct : read.conjuncts()) {
      if (conjunct instanceof Expression.Or or) {
        best = unionOr(best, read, Disjunctions.branches(or));
      }
    }
    return intersectionOr(best, read, paths);
  }

  private static Path cheapest(List<Path> paths, TableRead read) {
    Path best = paths.getFirst();
    double least = best.costWithConflicts(read);
    for (Path path : paths.subList(1, paths.size())) {
      double cost = path.costWithConflicts(read);
      if (cost < least) {
        best = path;
        least = cost;
      }
    }
    return best;
  }

  /// Plans a read of only the first rows, which locks no others. The output begins with the wanted
  /// columns.
  ///
  /// @param first over the ordinals
  public PhysicalPlan first(TableRead read, FirstRows first) {
    FirstRows ofRows = first.map(it -> IndexExpressions.restore(it, read, read.table().primary()));
    TableRead wide = read.with(ofRows.columns());
    Planned whole = plan(wide);
    if (first.keys().isEmpty()) {
      return first.limited(whole.plan());
    }
    double rows = estimator.rows(whole.plan());
    double sorting = whole.cost() + rows * SORT_COST;
    double premium = first.count() < rows ? PlanCosts.pagePremium(whole.plan(), sorting) : 0;
    Ordered ordered = inOrder(read, first, rows, sorting + premium);
    if (ordered != null && ordered.order().keys() == first.keys().size()) {
      return first.limited(ordered.read(read));
    }
    if (read.locking().locks()) {
      PhysicalPlan keys = first(read.keysWhere(read.conjuncts()), first.expecting(first.count()));
      return first.limited(TableReads.rows(read, keys, List.of()));
    }
    FirstRows ofOutput = ofRows.over(wide.output()::indexOf);
    if (ordered != null) {
      return ofOutput.of(ordered.read(wide), ordered.order().keys());
    }
    PhysicalPlan nearly =
        indexScans ? VectorPaths.plan(wide, first, rows, sorting, estimator) : null;
    if (nearly != null) {
      return first.limit() == null ? first.limited(nearly) : ofOutput.ofNearlyOrdered(nearly);
    }
    PhysicalPlan nearest =
        indexScans ? NearestPaths.plan(wide, first, rows, sorting, estimator) : null;
    return ofOutput.of(nearest == null ? whole.plan() : nearest, 0);
  }

  private record Ordered(Path path, IndexOrder order) {
    PhysicalPlan read(TableRead read) {
      return TableReads.by(read, path.index(), path.spans(), order.backward());
    }
  }

  /// Returns the path that gives the first rows at the least cost, or null if all cost more than
  /// `costMax`.
  ///
  /// @param rows the number of rows that the read would deliver without a limit
  private @Nullable Ordered inOrder(TableRead read, FirstRows first, double rows, double costMax) {
    Ordered best = null;
    double bestCost = costMax;
    for (Path path : paths(read)) {
      IndexOrder order =
          IndexOrder.of(
              path.index(),
              path.spans().template(),
              first.sortKeys(),
              ordinal -> read.table().columns().get(ordinal).nullable());
      boolean complete = order.keys() == first.keys().size();
      if (!complete && order.places().isEmpty()) {
        continue;
      }
      double share =
          PlanCosts.CAUTION * first.count() / rows
              + passedOver(read, path, rows)
              + (complete ? 0 : shareOfTies(path, order));
      double cost =
          complete
              ? path.cost(read, Math.min(1, share))
              : path.cost(read.with(first.columns()), share) + rows * share * SORT_COST;
      if (cost <= bestCost && (complete || share <= INCREMENTAL_SHARE_MAX)) {
        best = new Ordered(path, order);
        bestCost = cost;
      }
    }
    return best;
  }

  /// The share of a path's entries that agree in the keys which it satisfies. An incremental sort
  /// reads all that tie with the last wanted row.
  private double shareOfTies(Path path, IndexOrder order) {
    int keys = order.places().getLast() + 1;
    return estimator.entriesPerKey(path.index(), keys) / path.entries();
  }

  /// The share of a path's entries before the first that passes.
  private double passedOver(TableRead read, Path path, double rows) {
    double ofCondition =
        read.conjuncts().stream()
            .filter(conjunct -> !path.spans().used().contains(conjunct))
            .map(ExpressionTree::columns)
            // With keyset pagination, a condition on the leading key drops only ties at the index
            // bound.
            .filter(columns -> !columns.contains(path.index().keyOrdinals().getFirst()))
            .flatMap(Set::stream)
            .mapToDouble(ordinal -> estimator.correlation(read.table(), ordinal))
            .max()
            .orElse(0);
    return CardinalityEstimator.passedOver(
        ofCondition * estimator.correlation(read.table(), path.index().keyOrdinals().getFirst()),
        rows / path.entries());
  }

  /// The primary index comes first, unless it gives way to another index.
  private List<Path> paths(TableRead read) {
    SpanBuilder builder = new SpanBuilder(read.conjuncts());
    List<Path> paths = new ArrayList<>();
    addPaths(read, read.table().primary(), builder, paths);
    for (IndexLayout index : read.table().secondaries()) {
      if (indexScans && index.isOrdered() && index.state().isPublic() && applies(read, index)) {
        addPaths(read, index, builder, paths);
      }
    }
    return FixedKey.preferred(
        paths, path -> FixedKey.of(read, path.index(), path.spans().template()), estimator);
  }

  private void addPaths(TableRead read, IndexLayout index, SpanBuilder builder, List<Path> paths) {
    SpanBuilder.Spans spans = spans(read, index, builder);
    paths.add(path(read, index, spans, SPAN_COST));
    ColumnStatistics leading = estimator.keyColumn(index, 0);
    if (indexScans && leading != null && spans.template().isAll()) {
      SpanBuilder.Spans skipping = builder.skipping(index.keyOrdinals());
      if (skipping != null) {
        double seeks = (leading.distinct() + 1) * (JoinCosts.REQUEST + 2 * JoinCosts.SEEK);
        paths.add(path(read, index, skipping, seeks));
      }
    }
  }

  private Planned unionOr(Planned best, TableRead read, List<List<Expression>> branches) {
    if (branches.size() > UNION_INPUTS_MAX) {
      return best;
    }
    List<Path> parts = new ArrayList<>();
    double rows = 0;
    for (List<Expression> branch : branches) {
      List<Expression> all = new ArrayList<>(branch);
      read.conjuncts().stream().filter(it -> !(it instanceof Expression.Or)).forEach(all::add);
      parts.add(
          Collections.min(
              paths(read.keysWhere(all)),
              Comparator.comparingDouble(it -> it.seeks() + it.entries() * JoinCosts.SEEK)));
      rows += parts.getLast().entries();
      if (rows * JoinCosts.SEEK > best.cost()) {
        return best;
      }
    }
    return combinedOr(best, read, SetOperation.Kind.UNION, parts, rows);
  }

  private Planned intersectionOr(Planned best, TableRead read, List<Path> paths) {
    List<Path> narrowed = Each.filter(paths, path -> !path.spans().used().isEmpty());
    if (narrowed.size() < 2) {
      return best;
    }
    List<Path> two =
        narrowed.stream().sorted(Comparator.comparingDouble(Path::entries)).limit(2).toList();
    if (!Collections.disjoint(two.get(0).spans().used(), two.get(1).spans().used())) {
      return best;
    }
    double all = estimator.spanRows(read.table().primary(), SpanTemplate.ALL);
    double share =
        CardinalityEstimator.combinedSelectivity(Each.map(two, path -> path.entries() / all));
    return combinedOr(best, read, SetOperation.Kind.INTERSECT, two, all * share);
  }

  /// Returns a plan that combines primary keys from several indexes and then fetches their rows, or
  /// `best` if that is cheaper.
  private static Planned combinedOr(
      Planned best, TableRead read, SetOperation.Kind kind, List<Path> parts, double rows) {
    double cost = rows * JoinCosts.SEEK;
    for (Path part : parts) {
      cost += JoinCosts.REQUEST + part.seeks() + part.entries() * (1 + JoinCosts.BUILD);
    }
    if (cost >= best.cost()) {
      return best;
    }
    List<PhysicalPlan> inputs = Each.map(parts, part -> part.keys(read));
    PhysicalPlan keys = new SetOperation(inputs.getFirst().columns(), kind, false, inputs);
    return new Planned(TableReads.rows(read, keys, read.conjuncts()), cost);
  }

  private static SpanBuilder.Spans spans(TableRead read, IndexLayout index, SpanBuilder builder) {
    HashShards shards = HashShards.of(index, read.generated());
    if (shards == null) {
      return builder.spans(index.keyOrdinals());
    }
    List<Expression> conjuncts = new ArrayList<>(read.conjuncts());
    conjuncts.add(shards.condition(read.conjuncts()));
    SpanBuilder.Spans spans = new SpanBuilder(conjuncts).spans(index.keyOrdinals());
    // Spans that bound nothing but the shard cover the whole index.
    return Each.all(spans.template().branches(), branch -> branch.size() > 1)
        ? spans
        : builder.spans(index.keyOrdinals());
  }

  public static boolean applies(TableRead read, IndexLayout index) {
    if (index.condition() < 0) {
      return true;
    }
    Expression condition = read.generated().get(index.condition());
    return condition != null
        && Each.all(read.predicate(index), part -> Implication.holds(read.conjuncts(), part));
  }

  private Path path(TableRead read, IndexLayout index, SpanBuilder.Spans found, double seeks) {
    SpanBuilder.Spans spans =
        index.condition() < 0
            ? found
            : new SpanBuilder.Spans(
                new SpanTemplate(found.template().branches(), shareOf(read, index)), found.used());
    return new Path(index, spans, seeks, estimator.spanRows(index, spans.template()));
  }

  /// Whether the read needs only the index's entries. A locking read needs the table's rows.
  static boolean isDirect(TableRead read, IndexLayout index) {
    return index.primary() || (!read.locking().locks() && isCovering(read, index));
  }

  /// Returns the share of rows that have an entry, which is below 1 for a partial index.
  private double shareOf(TableRead read, IndexLayout index) {
    Expression condition = index.condition() < 0 ? null : read.generated().get(index.condition());
    return condition == null ? 1 : estimator.share(read.table(), condition);
  }

  private static boolean isCovering(TableRead read, IndexLayout index) {
    for (int ordinal : read.output()) {
      if (!IndexExpressions.covers(read.table(), index, ordinal)) {
        return false;
      }
    }
    for (Expression conjunct : read.openOn(index)) {
      if (!IndexExpressions.covers(read.table(), index, conjunct)) {
        return false;
      }
    }
    return true;
  }
}
