package io.massifdb.planner.cost;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Aggregate;
import io.massifdb.planner.plan.PhysicalPlan.Binary;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.KeyLookup;
import io.massifdb.planner.plan.PhysicalPlan.Limit;
import io.massifdb.planner.plan.PhysicalPlan.LookupJoin;
import io.massifdb.planner.plan.PhysicalPlan.PartialAggregate;
import io.massifdb.planner.plan.PhysicalPlan.PointGet;
import io.massifdb.planner.plan.PhysicalPlan.Recursion;
import io.massifdb.planner.plan.PhysicalPlan.Sort;
import io.massifdb.planner.plan.PhysicalPlan.TopN;
import io.massifdb.planner.plan.PhysicalPlan.Window;
import io.massifdb.planner.statistics.ColumnStatistics;
import io.massifdb.planner.statistics.Statistics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Follows an output column of a plan down to the column of a table that it shows unchanged, for
/// whose values there may be statistics.
final class ColumnOrigins {
  private final Statistics statistics;

  ColumnOrigins(Statistics statistics) {
    this.statistics = statistics;
  }

  /// A table column with the table's row count, or a constant, which has no statistics.
  private record Origin(@Nullable ColumnStatistics values, long tableId, double rows) {
    static final Origin CONSTANT = new Origin(null, 0, 1);

    double distinct() {
      return values == null ? 1 : values.distinct();
    }
  }

  /// Null when the column is computed, comes from several tables, or nothing is known.
  @Nullable ColumnStatistics column(PhysicalPlan plan, int column) {
    List<Origin> origins = origins(plan, column);
    return origins.size() == 1 ? origins.getFirst().values() : null;
  }

  /// Returns the number of distinct values in the tables that the column comes from. Tables are
  /// assumed to share their values, unless these are nearly unique within each.
  OptionalDouble distinct(PhysicalPlan plan, int column) {
    List<Origin> origins = origins(plan, column);
    if (origins.isEmpty()) {
      return OptionalDouble.empty();
    }
    boolean unique = Each.all(origins, it -> it.distinct() >= it.rows() / 2);
    double distinct = 0;
    for (Origin origin : origins) {
      double own = origin.distinct();
      distinct = unique ? distinct + own : Math.max(distinct, own);
    }
    return OptionalDouble.of(distinct);
  }

  /// Returns how many combinations of values the columns can have, counting NULL as a value. The
  /// columns of one table have at most as many as it has rows. Columns without statistics are
  /// ignored.
  double combinations(PhysicalPlan plan, List<Integer> columns) {
    Map<Long, Double> ofTables = new TreeMap<>();
    double combinations = 1;
    for (int column : columns) {
      List<Origin> origins = origins(plan, column);
      ColumnStatistics values = origins.size() == 1 ? origins.getFirst().values() : null;
      if (values == null) {
        combinations *= Math.max(1, distinct(plan, column).orElse(1));
        continue;
      }
      Origin origin = origins.getFirst();
      double own = Math.max(1, values.distinct() + (values.nullFraction() > 0 ? 1 : 0));
      ofTables.merge(origin.tableId(), own, (a, b) -> Math.min(a * b, Math.max(1, origin.rows())));
    }
    return ofTables.values().stream().reduce(combinations, (a, b) -> a * b);
  }

  /// As [#combinations], if all values are columns of one table and have statistics.
  OptionalDouble combinationsInOneTable(PhysicalPlan plan, List<Expression> values) {
    List<Integer> columns = new ArrayList<>();
    Set<Long> tables = new HashSet<>();
    for (Expression value : values) {
      if (!(value instanceof Column column) || column(plan, column.index()) == null) {
        return OptionalDouble.empty();
      }
      columns.add(column.index());
      tables.add(origins(plan, column.index()).getFirst().tableId());
    }
    return tables.size() == 1
        ? OptionalDouble.of(combinations(plan, columns))
        : OptionalDouble.empty();
  }

  /// One for each input of a union; empty when the column is computed, or nothing is known.
  private List<Origin> origins(PhysicalPlan plan, int column) {
    return switch (plan) {
      case IndexScan scan -> projected(scan.index(), scan.sources(), scan.projections(), column);
      case PhysicalPlan.VectorScan scan -> origins(scan.table(), column);
      case PhysicalPlan.InvertedScan scan -> origins(scan.table(), column);
      case PointGet get -> projected(get.index(), get.sources(), get.projections(), column);
      case KeyLookup lookup -> {
        int width = lookup.input().columns().size();
        yield column < width
            ? origins(lookup.input(), column)
            : origin(lookup.index(), lookup.sources().get(column - width));
      }
      case LookupJoin lookup -> {
        int width = lookup.input().columns().size();
        yield column < width
            ? origins(lookup.input(), column)
            : origins(lookup.entries(), column - width);
      }
      case Compute compute -> {
        List<Expression> projections = compute.projections();
        if (projections == null) {
          yield origins(compute.input(), column);
        }
        yield projections.get(column) instanceof Column same
            ? origins(compute.input(), same.index())
            : ofComputed(projections.get(column));
      }
      case Aggregate aggregate ->
          column < aggregate.groups().size()
              ? origins(aggregate.input(), aggregate.groups().get(column))
              : List.of();
      case PartialAggregate partial -> {
        List<Integer> groups = partial.aggregation().groups();
        yield column < groups.size() ? origins(partial.input(), groups.get(column)) : List.of();
      }
      case Recursion _ -> List.of();
      case PhysicalPlan.Append append when append.single() && !append.inputs().isEmpty() ->
          origins(append.inputs().getFirst(), column);
      case PhysicalPlan.Append _ -> ofAllInputs(plan, column);
      case PhysicalPlan.SetOperation _ -> ofAllInputs(plan, column);
      case HashJoin join when join.kind().outputsRightOnly() -> origins(join.right(), column);
      case Binary join -> {
        int width = join.left().columns().size();
        yield column < width ? origins(join.left(), column) : origins(join.right(), column - width);
      }
      case Window window ->
          column < window.input().columns().size() ? origins(window.input(), column) : List.of();
      case PhysicalPlan.Gather gather -> origins(gather.input(), column);
      case PhysicalPlan.Broadcast broadcast -> origins(broadcast.input(), column);
      case PhysicalPlan.Shuffle shuffle -> origins(shuffle.input(), column);
      case Sort sort -> origins(sort.input(), column);
      case TopN top -> origins(top.input(), column);
      case Limit limit -> origins(limit.input(), column);
      default -> List.of();
    };
  }

  private List<Origin> projected(
      IndexLayout index, List<Source> sources, List<Expression> projections, int column) {
    if (projections.isEmpty()) {
      return origin(index, sources.get(column));
    }
    return projections.get(column) instanceof Column same
        ? origin(index, sources.get(same.index()))
        : ofComputed(projections.get(column));
  }

  private static List<Origin> ofComputed(Expression value) {
    return value instanceof Expression.Constant ? List.of(Origin.CONSTANT) : List.of();
  }

  private List<Origin> ofAllInputs(PhysicalPlan plan, int column) {
    List<Origin> all = new ArrayList<>();
    for (PhysicalPlan input : plan.children()) {
      List<Origin> own = origins(input, column);
      if (own.isEmpty()) {
        return own;
      }
      all.addAll(own);
    }
    return all;
  }

  private List<Origin> origin(IndexLayout index, Source source) {
    ColumnStatistics values = source(index, source);
    return values == null
        ? List.of()
        : List.of(new Origin(values, index.tableId(), statistics.rowCount(index.tableId())));
  }

  /// Returns the statistics of a column of an index entry.
  @Nullable ColumnStatistics source(IndexLayout index, Source source) {
    int id =
        switch (source) {
          case Source.KeyPart part -> index.keyIds().get(part.index());
          case Source.ValuePart part -> index.valueLayout().columns().get(part.index()).id();
        };
    return statistics.table(index.tableId()).column(id);
  }
}
