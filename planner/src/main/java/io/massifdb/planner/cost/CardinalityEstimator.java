package io.massifdb.planner.cost;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.peek.Peeking;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Aggregate;
import io.massifdb.planner.plan.PhysicalPlan.Apply;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.KeyLookup;
import io.massifdb.planner.plan.PhysicalPlan.Limit;
import io.massifdb.planner.plan.PhysicalPlan.LookupJoin;
import io.massifdb.planner.plan.PhysicalPlan.MergeJoin;
import io.massifdb.planner.plan.PhysicalPlan.NestedLoopJoin;
import io.massifdb.planner.plan.PhysicalPlan.PartialAggregate;
import io.massifdb.planner.plan.PhysicalPlan.PointGet;
import io.massifdb.planner.plan.PhysicalPlan.SetOperation;
import io.massifdb.planner.plan.PhysicalPlan.TopN;
import io.massifdb.planner.plan.PhysicalPlan.Values;
import io.massifdb.planner.plan.SpanTemplate;
import io.massifdb.planner.statistics.ColumnStatistics;
import io.massifdb.planner.statistics.Statistics;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Estimates how many rows a plan delivers, from the statistics of its tables.
public final class CardinalityEstimator {
  /// The rows that a range examines for one response.
  private static final double PART_ROWS = 50_000;

  /// The share of outer rows for which a correlated sub-query is taken to find a row.
  private static final double UNKNOWN_SHARE = 0.5;

  private static final double UNKNOWN_LIMIT = 100;

  private final Statistics statistics;
  private final ColumnOrigins origins;
  private final IdentityHashMap<PhysicalPlan, Double> known = new IdentityHashMap<>(4);

  public CardinalityEstimator(Statistics statistics) {
    this.statistics = statistics;
    this.origins = new ColumnOrigins(statistics);
  }

  public Statistics statistics() {
    return statistics;
  }

  public double rows(PhysicalPlan plan) {
    if (plan instanceof PhysicalPlan.Leaf) {
      return compute(plan);
    }
    Double rows = known.get(plan);
    if (rows == null) {
      rows = compute(plan);
      known.put(plan, rows);
    }
    return rows;
  }

  private double compute(PhysicalPlan plan) {
    Work.checkpoint();
    return switch (plan) {
      case IndexScan scan -> limited(rowsWithoutLimit(scan), scan.limit());
      case PhysicalPlan.VectorScan scan -> rows(scan.table());
      case PhysicalPlan.InvertedScan scan -> Math.min(scan.rows(), rows(scan.table()));
      case PointGet get ->
          Math.min(pointCount(get.spans()), statistics.rowCount(get.index().tableId()));
      case Compute compute -> Math.max(1, rows(compute.input()) * filterShare(compute));
      case Aggregate aggregate -> groups(aggregate);
      case PartialAggregate partial -> partialGroups(partial);
      case Limit limit -> limited(rows(limit.input()), limit.limit());
      case TopN top -> limited(rows(top.input()), top.limit());
      case PhysicalPlan.SystemTableScan scan -> scan.access().rows();
      case PhysicalPlan.CteScan scan -> scan.rows();
      case PhysicalPlan.WithCtes with -> rows(with.body());
      case PhysicalPlan.FunctionScan scan -> FunctionRowCounts.of(scan);
      case Values values -> values.rows().size();
      // The input has tested most of the conditions that a locked row is tested for again.
      case KeyLookup lookup ->
          Math.clamp(
              spanRows(lookup.index(), SpanTemplate.ALL)
                  * share(lookup.condition(), lookupColumns(lookup)),
              1,
              Math.max(1, rows(lookup.input())));
      case LookupJoin lookup -> lookupRows(lookup);
      case HashJoin join -> joinRows(join);
      case MergeJoin join -> joinRows(join);
      case NestedLoopJoin join ->
          joinRows(
              join.kind(),
              rows(join.left()),
              rows(join.right()),
              share(join.condition(), bothColumns(join)));
      case PhysicalPlan.Append append ->
          Math.max(1, append.inputs().stream().mapToDouble(this::rows).sum() * append.readShare());
      case Apply apply ->
          rows(apply.left())
              * (apply.kind().outputsBothSides()
                  ? Math.max(1, rows(apply.right()))
                  : UNKNOWN_SHARE);
      case SetOperation operation when operation.kind() == SetOperation.Kind.INTERSECT ->
          operation.inputs().stream().mapToDouble(this::rows).min().orElseThrow();
      case SetOperation operation when operation.kind() == SetOperation.Kind.EXCEPT ->
          rows(operation.inputs().getFirst());
      case SetOperation operation -> operation.inputs().stream().mapToDouble(this::rows).sum();
      default ->
          plan.children().isEmpty() ? 100 : plan.children().stream().mapToDouble(this::rows).sum();
    };
  }

  double rowsWithoutLimit(IndexScan scan) {
    double entries = spanRows(scan.index(), scan.spans());
    double share =
        share(
            filterBeyondSpans(scan),
            column -> origins.source(scan.index(), scan.sources().get(column)));
    return Math.max(1, entries * share);
  }

  /// A filter tests again what the spans cannot express exactly. That must not count twice.
  private static @Nullable Expression filterBeyondSpans(IndexScan scan) {
    if (scan.filter() == null || scan.spans().isAll()) {
      return scan.filter();
    }
    Set<Integer> bounded = new HashSet<>();
    for (List<ColumnSpan> branch : scan.spans().branches()) {
      for (int place = scan.spans().skips() ? 1 : 0; place < branch.size(); place++) {
        bounded.add(scan.sources().indexOf(scan.index().source(scan.index().keyIds().get(place))));
      }
    }
    return ExpressionTree.and(
        Each.filter(
            ExpressionTree.conjuncts(scan.filter()),
            it -> !bounded.containsAll(ExpressionTree.columns(it))));
  }

  private double filterShare(Compute compute) {
    return share(compute.filter(), column -> origins.column(compute.input(), column));
  }

  private static double share(
      @Nullable Expression condition, IntFunction<@Nullable ColumnStatistics> columns) {
    return new Selectivity(columns).of(condition);
  }

  /// Share of the pairs of rows for which a condition over left and right columns is true.
  public double pairShare(PhysicalPlan left, PhysicalPlan right, @Nullable Expression condition) {
    int width = left.columns().size();
    return share(
        condition,
        column ->
            column < width ? origins.column(left, column) : origins.column(right, column - width));
  }

  private IntFunction<@Nullable ColumnStatistics> lookupColumns(KeyLookup lookup) {
    int width = lookup.input().columns().size();
    return column ->
        column < width
            ? origins.column(lookup.input(), column)
            : origins.source(lookup.index(), lookup.sources().get(column - width));
  }

  private IntFunction<@Nullable ColumnStatistics> bothColumns(PhysicalPlan.Binary join) {
    int width = join.left().columns().size();
    return column ->
        column < width
            ? origins.column(join.left(), column)
            : origins.column(join.right(), column - width);
  }

  /// Returns the number of index entries in the spans.
  public double spanRows(IndexLayout index, SpanTemplate spans) {
    double tableRows = statistics.rowCount(index.tableId());
    if (spans.isAll()) {
      return Math.max(1, tableRows * spans.coverage());
    }
    if (index.unique() && spans.isPoints(index.keyColumns().size())) {
      return Math.min(tableRows, pointCount(spans));
    }
    List<SqlType> types = Each.map(index.keyColumns(), KeyColumn::type);
    Selectivity selectivity = new Selectivity(column -> keyColumn(index, column));
    double share = 0;
    for (List<ColumnSpan> branch : spans.branches()) {
      share += selectivity.of(branch, types);
    }
    return Math.max(1, tableRows * spans.coverage() * Math.min(1, share));
  }

  /// How many requests a scan takes to find its spans: a skip scan needs one for each first value.
  double requests(IndexLayout index, SpanTemplate spans) {
    ColumnStatistics leading = spans.skips() ? keyColumn(index, 0) : null;
    return leading == null ? 1 : leading.distinct() + 1;
  }

  /// Returns the number of entries per combination of values in the first `keys` key columns.
  public double entriesPerKey(IndexLayout index, int keys) {
    List<ColumnSpan> unknownValues =
        Each.map(
            index.keyColumns().subList(0, keys),
            key -> new ColumnSpan.Points(List.of(new Expression.Parameter(0, key.type()))));
    return spanRows(index, SpanTemplate.of(unknownValues));
  }

  /// The share of a scan's entries before the first row that passes the filter of `tested`, which
  /// is the scan itself or the fetch of its rows.
  double passedOver(IndexScan scan, IndexScan tested) {
    Expression filter = filterBeyondSpans(tested);
    if (filter == null || scan.index().tableId() != tested.index().tableId()) {
      return 0;
    }
    IntFunction<@Nullable ColumnStatistics> columns =
        column -> origins.source(tested.index(), tested.sources().get(column));
    double ofFilter = 0;
    for (int column : ExpressionTree.columns(filter)) {
      ofFilter = Math.max(ofFilter, correlation(columns.apply(column)));
    }
    return passedOver(ofFilter * correlation(keyColumn(scan.index(), 0)), share(filter, columns));
  }

  /// Returns the share of entries read before the first match. If a column grows with the index, as
  /// times do with serial numbers, the matching rows are clustered and come on average after half
  /// of the others.
  ///
  /// @param correlation between the column and the index
  /// @param passing the share of the entries that pass
  public static double passedOver(double correlation, double passing) {
    return correlation * correlation * Math.max(0, 1 - passing) / 2;
  }

  private static double correlation(@Nullable ColumnStatistics column) {
    return column == null ? 0 : Math.abs(column.correlation());
  }

  public @Nullable ColumnStatistics keyColumn(IndexLayout index, int place) {
    return origins.source(index, new Source.KeyPart(place));
  }

  public double share(TableLayout table, Expression condition) {
    return share(
        condition,
        ordinal ->
            statistics.table(table.primary().tableId()).column(table.columns().get(ordinal).id()));
  }

  /// Returns the share of a table's rows that agree with a row in these columns, erring towards
  /// many: common values count as often as they occur, and without statistics all rows agree.
  public double tiedShare(TableLayout table, Set<Integer> ordinals) {
    if (Each.any(table.indexes(), it -> it.unique() && ordinals.containsAll(it.keyOrdinals()))) {
      return 0;
    }
    double share = 1;
    for (int ordinal : ordinals) {
      ColumnStatistics column =
          statistics.table(table.primary().tableId()).column(table.columns().get(ordinal).id());
      if (column != null) {
        double common =
            column.common().stream().mapToDouble(it -> it.fraction() * it.fraction()).sum();
        share = Math.min(share, Math.max(common, column.equalUnknown()));
      }
    }
    return share;
  }

  /// How closely a column follows the primary key, up or down: 0 to 1.
  public double correlation(TableLayout table, int ordinal) {
    return correlation(
        statistics.table(table.primary().tableId()).column(table.columns().get(ordinal).id()));
  }

  private static double pointCount(SpanTemplate spans) {
    double points = 0;
    for (List<ColumnSpan> branch : spans.branches()) {
      double ofBranch = 1;
      for (ColumnSpan span : branch) {
        ofBranch *=
            span instanceof ColumnSpan.Elements(Expression array)
                ? Math.max(1, Peeking.count(array, span.count()))
                : span.count();
      }
      points += ofBranch;
    }
    return points;
  }

  public static double limited(double rows, @Nullable Expression limit) {
    if (limit == null) {
      return rows;
    }
    return Math.min(rows, Peeking.count(limit, UNKNOWN_LIMIT));
  }

  private double groups(Aggregate aggregate) {
    if (aggregate.input() instanceof PartialAggregate partial) {
      return groups(partial);
    }
    double input = rows(aggregate.input());
    double groups = 0;
    for (List<Integer> set : aggregate.groupSets()) {
      List<Integer> columns = Each.map(set, aggregate.groups()::get);
      groups += groups(aggregate.input(), columns, input);
    }
    return groups;
  }

  private double groups(PartialAggregate partial) {
    return groups(partial.input(), partial.aggregation().groups(), rows(partial.input()));
  }

  /// Each part of the scan sends the groups that occur in it. Groups are assumed to be spread
  /// evenly.
  private double partialGroups(PartialAggregate partial) {
    if (!(partial.input() instanceof IndexScan scan)) {
      return groups(partial);
    }
    double rows = rows(scan);
    double parts = Math.ceil(spanRows(scan.index(), scan.spans()) / PART_ROWS);
    double groups = groups(partial);
    double inPart = groups * -Math.expm1(-rows / parts / groups);
    return Math.clamp(parts * inPart, Math.min(groups, rows), rows);
  }

  /// Returns the number of distinct combinations of these columns among `rows` rows of the input.
  public double groups(PhysicalPlan input, List<Integer> columns, double rows) {
    if (columns.isEmpty()) {
      return 1;
    }
    double groups = origins.combinations(input, columns);
    if (Each.any(columns, column -> origins.distinct(input, column).isEmpty())) {
      groups = Math.max(groups, rows * 0.1);
    }
    return Math.clamp(groups, 1, Math.max(1, rows));
  }

  private double joinRows(HashJoin join) {
    return joinRows(join, join.kind(), join.leftKeys(), join.rightKeys(), join.condition());
  }

  private double joinRows(MergeJoin join) {
    return joinRows(
        join,
        join.kind(),
        columns(join.left(), join.leftKeys()),
        columns(join.right(), join.rightKeys()),
        join.condition());
  }

  private static List<Expression> columns(PhysicalPlan plan, List<Integer> columns) {
    return columns.stream()
        .<Expression>map(column -> new Column(column, plan.columns().get(column).type()))
        .toList();
  }

  private double joinRows(
      PhysicalPlan.Binary join,
      JoinKind kind,
      List<Expression> leftKeys,
      List<Expression> rightKeys,
      @Nullable Expression condition) {
    double left = rows(join.left());
    double right = rows(join.right());
    double share =
        equalShare(new Keys(join.left(), leftKeys, left), new Keys(join.right(), rightKeys, right))
            * share(condition, bothColumns(join));
    return kind.outputsRightOnly()
        ? joinRows(kind, partners(kind, join.left(), leftKeys, left), right, share)
        : joinRows(kind, left, partners(kind, join.right(), rightKeys, right), share);
  }

  private double lookupRows(LookupJoin lookup) {
    double left = rows(lookup.input());
    double right = rows(lookup.entries());
    List<Double> shares = new ArrayList<>();
    for (int i = 0; i < lookup.keys().size(); i++) {
      int place = lookup.places().get(i);
      Column found = new Column(place, lookup.entries().columns().get(place).type());
      shares.add(
          equalShare(
              distinct(lookup.input(), lookup.keys().get(i), left),
              distinct(lookup.entries(), found, right)));
    }
    int width = lookup.input().columns().size();
    IndexLayout index = lookup.entries().index();
    double equal = combinedSelectivity(shares);
    boolean fetches =
        lookup.input() instanceof IndexScan scan && scan.index().tableId() == index.tableId();
    if (index.unique()
        && shares.size() == index.keyColumns().size()
        && (fetches || shares.size() > 1)) {
      // Each key finds about one entry of the whole index, of which the filter then keeps its
      // share.
      equal = 1 / spanRows(index, SpanTemplate.ALL);
    }
    double share =
        equal
            * share(
                lookup.condition(),
                column ->
                    column < width
                        ? origins.column(lookup.input(), column)
                        : origins.column(lookup.entries(), column - width));
    List<Expression> keys = columns(lookup.entries(), lookup.places());
    return joinRows(
        lookup.kind(), left, partners(lookup.kind(), lookup.entries(), keys, right), share);
  }

  /// Returns the number of distinct values of an expression. Without statistics, all rows are
  /// assumed to differ.
  public double distinct(PhysicalPlan plan, Expression expression, double rows) {
    if (!(expression instanceof Column column)) {
      return ExpressionTree.hasColumns(expression) ? rows : 1;
    }
    return Math.max(1, Math.min(rows, origins.distinct(plan, column.index()).orElse(rows)));
  }

  /// Returns the effective rows of a join's right side. For a semi or anti join, rows with equal
  /// keys count once.
  public double partners(JoinKind kind, PhysicalPlan right, List<Expression> keys, double rows) {
    if (kind.outputsBothSides() || keys.isEmpty()) {
      return rows;
    }
    double combinations = 1;
    for (Expression key : keys) {
      combinations *= distinct(right, key, rows);
    }
    return Math.min(rows, combinations);
  }

  /// Returns the selectivity of an equality, assuming that the smaller set of values is contained
  /// in the larger.
  private static double equalShare(double leftDistinct, double rightDistinct) {
    return 1 / Math.max(1, Math.max(leftDistinct, rightDistinct));
  }

  /// The key expressions and the row count of one side of a join.
  public record Keys(PhysicalPlan plan, List<Expression> values, double rows) {}

  /// Returns the share of row pairs that are equal in all keys. Several columns of one table have
  /// at most as many combinations as it has rows. The table with more combinations is assumed to
  /// reference the other, as by a composite foreign key.
  public double equalShare(Keys left, Keys right) {
    List<Double> shares = new ArrayList<>();
    for (int i = 0; i < left.values().size(); i++) {
      shares.add(
          equalShare(
              distinct(left.plan(), left.values().get(i), left.rows()),
              distinct(right.plan(), right.values().get(i), right.rows())));
    }
    if (shares.size() < 2) {
      return combinedSelectivity(shares);
    }
    OptionalDouble ofLeft = origins.combinationsInOneTable(left.plan(), left.values());
    OptionalDouble ofRight = origins.combinationsInOneTable(right.plan(), right.values());
    if (ofLeft.isEmpty() || ofRight.isEmpty()) {
      return combinedSelectivity(shares);
    }
    double referred = 1 / Math.min(ofLeft.getAsDouble(), ofRight.getAsDouble());
    return Math.clamp(referred, combinedSelectivity(shares), Collections.min(shares));
  }

  /// Combines selectivities with exponential backoff, because conditions are rarely independent:
  /// each further one gets half the exponent of the one before.
  public static double combinedSelectivity(List<Double> shares) {
    double together = 1;
    double exponent = 1;
    List<Double> ascending = new ArrayList<>(shares);
    Collections.sort(ascending);
    for (double share : ascending) {
      together *= Math.pow(share, exponent);
      exponent /= 2;
    }
    return together;
  }

  /// @param share the share of the pairs that match
  public static double joinRows(JoinKind kind, double left, double right, double share) {
    double inner = left * right * share;
    return switch (kind) {
      case INNER -> Math.max(1, inner);
      case LEFT -> Math.max(left, inner);
      case RIGHT -> Math.max(right, inner);
      case FULL -> Math.max(Math.max(left, right), inner);
      case SEMI -> Math.max(1, Math.min(left, inner));
      case ANTI -> Math.max(1, left - Math.min(left, inner));
      case RIGHT_SEMI -> joinRows(JoinKind.SEMI, right, left, share);
      case RIGHT_ANTI -> joinRows(JoinKind.ANTI, right, left, share);
    };
  }
}
