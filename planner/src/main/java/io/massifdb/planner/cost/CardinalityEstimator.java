package io.massifdb.planner.cost;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.Expression;
import io.massifdb.expression.Expression.Column;
import io.massifdb.expression.Expression.Constant;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.Statistics;
import io.massifdb.planner.plan.ColumnSpan;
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
import io.massifdb.planner.translate.Piece;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Guesses how many rows a plan delivers, from the statistics of the tables below it.
public final class CardinalityEstimator {
  /// Rows that a range looks at for one answer.
  private static final double PART_ROWS = 50_000;

  private final Statistics statistics;
  private final ColumnOrigins origins;

  public CardinalityEstimator(Statistics statistics) {
    this.statistics = statistics;
    this.origins = new ColumnOrigins(statistics);
  }

  public double rows(PhysicalPlan plan) {
    Work.checkpoint();
    return switch (plan) {
      case IndexScan scan -> limited(scanRows(scan), scan.limit());
      case PhysicalPlan.InvertedScan scan -> Math.min(scan.rows(), rows(scan.table()));
      case PointGet get ->
          Math.min(pointCount(get.spans()), statistics.rowCount(get.index().tableId()));
      case Compute compute -> Math.max(1, rows(compute.input()) * filterShare(compute));
      case Aggregate aggregate -> groups(aggregate);
      case PartialAggregate partial -> partialGroups(partial);
      case Limit limit -> limited(rows(limit.input()), limit.limit());
      case TopN top -> limited(rows(top.input()), top.limit());
      case PhysicalPlan.SystemTableScan scan -> scan.access().rows();
      case Values values -> values.rows().size();
      case KeyLookup lookup ->
          Math.max(1, rows(lookup.input()) * share(lookup.condition(), lookupColumns(lookup)));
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
          Math.max(
              1,
              append.inputs().stream().mapToDouble(this::rows).sum()
                  / (append.single() ? Math.max(1, append.inputs().size()) : 1));
      case Apply apply -> rows(apply.left()) * 2;
      case SetOperation operation when operation.kind() == SetOperation.Kind.INTERSECT ->
          operation.inputs().stream().mapToDouble(this::rows).min().orElseThrow();
      case SetOperation operation when operation.kind() == SetOperation.Kind.EXCEPT ->
          rows(operation.inputs().getFirst());
      case SetOperation operation -> operation.inputs().stream().mapToDouble(this::rows).sum();
      default ->
          plan.children().isEmpty() ? 100 : plan.children().stream().mapToDouble(this::rows).sum();
    };
  }

  // ---- conditions

  private double scanRows(IndexScan scan) {
    double entries = spanRows(scan.index(), scan.spans());
    double share =
        share(scan.filter(), column -> origins.source(scan.index(), scan.sources().get(column)));
    return Math.max(1, entries * share);
  }

  private double filterShare(Compute compute) {
    return share(compute.filter(), column -> origins.column(compute.input(), column));
  }

  private static double share(
      @Nullable Expression condition, IntFunction<@Nullable ColumnStatistics> columns) {
    return new Selectivity(columns).of(condition);
  }

  /// Share of the pairs of rows for which a condition over left and right columns is true.
  public double pairShare(Piece left, Piece right, @Nullable Expression condition) {
    int width = left.width();
    return share(
        condition,
        column ->
            column < width
                ? origins.column(left.plan(), column)
                : origins.column(right.plan(), column - width));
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

  // ---- reads

  /// Entries of an index between the spans.
  public double spanRows(IndexLayout index, SpanTemplate spans) {
    double tableRows = statistics.rowCount(index.tableId());
    if (spans.isAll()) {
      return Math.max(1, tableRows);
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
    return Math.max(1, tableRows * Math.min(1, share));
  }

  /// What is known of the key column at a place.
  public @Nullable ColumnStatistics keyColumn(IndexLayout index, int place) {
    return origins.source(index, new Source.KeyPart(place));
  }

  /// Share of a table's rows for which a condition over its columns is true.
  public double share(TableLayout table, Expression condition) {
    return share(
        condition,
        ordinal ->
            statistics.table(table.primary().tableId()).column(table.columns().get(ordinal).id()));
  }

  /// How closely a column follows the primary key, up or down: 0 to 1.
  public double correlation(TableLayout table, int ordinal) {
    ColumnStatistics column =
        statistics.table(table.primary().tableId()).column(table.columns().get(ordinal).id());
    return column == null ? 0 : Math.abs(column.correlation());
  }

  private static double pointCount(SpanTemplate spans) {
    double points = 0;
    for (List<ColumnSpan> branch : spans.branches()) {
      double ofBranch = 1;
      for (ColumnSpan span : branch) {
        ofBranch *= span.count();
      }
      points += ofBranch;
    }
    return points;
  }

  public static double limited(double rows, @Nullable Expression limit) {
    if (limit == null) {
      return rows;
    }
    return limit instanceof Constant constant && constant.value() instanceof Long count
        ? Math.min(rows, count)
        : Math.min(rows, 100);
  }

  // ---- groups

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

  /// Each part of the scan sends the groups that occur in it; they are taken to be spread evenly.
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

  private double groups(PhysicalPlan input, List<Integer> columns, double rows) {
    if (columns.isEmpty()) {
      return 1;
    }
    double groups = 1;
    for (int column : columns) {
      ColumnStatistics known = origins.column(input, column);
      if (known == null) {
        return Math.max(1, Math.min(rows, Math.max(rows * 0.1, groups)));
      }
      groups *= Math.max(1, known.distinct() + (known.nullFraction() > 0 ? 1 : 0));
    }
    return Math.clamp(groups, 1, Math.max(1, rows));
  }

  // ---- joins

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
    List<Double> shares = new ArrayList<>();
    for (int i = 0; i < leftKeys.size(); i++) {
      shares.add(
          equalShare(
              distinct(join.left(), leftKeys.get(i), left),
              distinct(join.right(), rightKeys.get(i), right)));
    }
    double share = together(shares) * share(condition, bothColumns(join));
    return joinRows(kind, left, right, share);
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
    double share =
        together(shares)
            * share(
                lookup.condition(),
                column ->
                    column < width
                        ? origins.column(lookup.input(), column)
                        : origins.column(lookup.entries(), column - width));
    return joinRows(lookup.kind(), left, right, share);
  }

  /// Different values of an expression among the rows of a plan; without statistics all are taken
  /// for different.
  public double distinct(PhysicalPlan plan, Expression expression, double rows) {
    ColumnStatistics known =
        expression instanceof Column column ? origins.column(plan, column.index()) : null;
    return known == null ? rows : Math.max(1, Math.min(rows, known.distinct()));
  }

  /// Share of the pairs of rows whose values are equal: the smaller set of values is taken to lie
  /// within the larger one.
  public static double equalShare(double leftDistinct, double rightDistinct) {
    return 1 / Math.max(1, Math.max(leftDistinct, rightDistinct));
  }

  /// Several equalities are rarely independent: each further one counts for the root of the one
  /// before.
  public static double together(List<Double> shares) {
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

  /// @param share of the pairs that match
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
