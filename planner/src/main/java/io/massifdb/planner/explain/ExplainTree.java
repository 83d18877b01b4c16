package io.massifdb.planner.explain;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.program.ScanAggregation;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.planner.explain.ExplainNode.Property;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.LockedTable;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Aggregate;
import io.massifdb.planner.plan.PhysicalPlan.Apply;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.Delete;
import io.massifdb.planner.plan.PhysicalPlan.FunctionScan;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.Insert;
import io.massifdb.planner.plan.PhysicalPlan.KeyLookup;
import io.massifdb.planner.plan.PhysicalPlan.Limit;
import io.massifdb.planner.plan.PhysicalPlan.LookupJoin;
import io.massifdb.planner.plan.PhysicalPlan.MergeJoin;
import io.massifdb.planner.plan.PhysicalPlan.NestedLoopJoin;
import io.massifdb.planner.plan.PhysicalPlan.PartialAggregate;
import io.massifdb.planner.plan.PhysicalPlan.PointGet;
import io.massifdb.planner.plan.PhysicalPlan.Recursion;
import io.massifdb.planner.plan.PhysicalPlan.SetOperation;
import io.massifdb.planner.plan.PhysicalPlan.Sort;
import io.massifdb.planner.plan.PhysicalPlan.StoredScan;
import io.massifdb.planner.plan.PhysicalPlan.SystemTableScan;
import io.massifdb.planner.plan.PhysicalPlan.TopN;
import io.massifdb.planner.plan.PhysicalPlan.Update;
import io.massifdb.planner.plan.PhysicalPlan.Values;
import io.massifdb.planner.plan.PhysicalPlan.Window;
import io.massifdb.planner.plan.PhysicalPlan.WithSteps;
import io.massifdb.planner.plan.PhysicalPlan.WorkingTable;
import io.massifdb.planner.plan.SortKey;
import io.massifdb.planner.plan.SpanTemplate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Builds the tree of [ExplainNode]s, with titles and properties in the style of PostgreSQL's
/// EXPLAIN.
final class ExplainTree {
  private final ToDoubleFunction<PhysicalPlan> estimator;
  private final Function<PhysicalPlan, @Nullable NodeRun> runs;

  ExplainTree(
      ToDoubleFunction<PhysicalPlan> estimator, Function<PhysicalPlan, @Nullable NodeRun> runs) {
    this.estimator = estimator;
    this.runs = runs;
  }

  ExplainNode node(PhysicalPlan plan) {
    return new ExplainNode(
        plan,
        title(plan),
        properties(plan),
        estimator.applyAsDouble(plan),
        runs.apply(plan),
        plan.children().stream().map(this::node).toList());
  }

  private static String title(PhysicalPlan plan) {
    return switch (plan) {
      case IndexScan scan ->
          (scan.index().primary() && scan.spans().isAll() ? "Table Scan" : "Index Scan")
              + (scan.reverse() ? " Backward" : "")
              + (scan.index().primary() && scan.spans().isAll()
                  ? ""
                  : " using " + scan.index().name())
              + " on "
              + scan.tableName();
      case PhysicalPlan.InvertedScan scan ->
          "Inverted Index Scan using "
              + scan.terms().indexes().stream()
                  .map(IndexLayout::name)
                  .collect(Collectors.joining(", "))
              + " on "
              + scan.table().tableName();
      case PhysicalPlan.VectorScan scan ->
          "Vector Index Scan using " + scan.index().name() + " on " + scan.table().tableName();
      case PointGet get -> "Point Get using " + get.index().name() + " on " + get.tableName();
      case KeyLookup lookup ->
          "Key Lookup using " + lookup.index().name() + " on " + lookup.tableName();
      case LookupJoin lookup ->
          join("Lookup", lookup.kind())
              + " using "
              + lookup.entries().index().name()
              + " on "
              + lookup.entries().tableName();
      case PhysicalPlan.LockRows lock ->
          "Lock Rows on " + String.join(", ", Each.map(lock.locked(), LockedTable::name));
      case PhysicalPlan.Append append ->
          (append.mergeKeys().isEmpty() ? "Append" : "Merge Append")
              + (append.reverse() ? " Backward" : "")
              + " on "
              + append.tableName();
      case PhysicalPlan.PartitionedWrite write -> title(write.statement());
      case SystemTableScan scan -> "System Scan on " + scan.table() + scan.access().describe();
      case FunctionScan scan -> "Function Scan on " + RoutineFunctions.shownName(scan.function());
      case Values values -> values.rows().isEmpty() ? "Empty Result" : "Values Scan";
      case Compute compute -> compute.projections() == null ? "Filter" : "Project";
      case Aggregate aggregate when !aggregate.presorted().isEmpty() ->
          aggregate.calls().isEmpty() ? "Streaming Distinct" : "Streaming Aggregate";
      case Aggregate aggregate ->
          (aggregate.input() instanceof PartialAggregate
                      || aggregate.input() instanceof PhysicalPlan.Gather(PartialAggregate _)
                      || aggregate.input()
                          instanceof PhysicalPlan.Shuffle(PartialAggregate _, var _)
                  ? "Finalize "
                  : "")
              + grouping(aggregate.groups(), aggregate.calls());
      case PartialAggregate(var _, var _, ScanAggregation aggregation) ->
          "Partial " + grouping(aggregation.groups(), aggregation.calls());
      case PhysicalPlan.Gather gather -> gather.input() instanceof Sort ? "Gather Merge" : "Gather";
      case PhysicalPlan.Shuffle _ -> "Shuffle";
      case PhysicalPlan.Broadcast _ -> "Broadcast";
      case Sort sort -> sort.presorted().isEmpty() ? "Sort" : "Incremental Sort";
      case TopN _ -> "Top-N Sort";
      case Limit _ -> "Limit";
      case Window _ -> "Window";
      case HashJoin join -> join("Hash", join.kind());
      case MergeJoin join -> join("Merge", join.kind());
      case NestedLoopJoin join -> join("Nested Loop", join.kind());
      case Apply apply -> join("Apply", apply.kind());
      case SetOperation operation when !operation.mergeKeys().isEmpty() -> "Merge Append";
      case SetOperation operation ->
          capitalized(operation.kind().name()) + (operation.all() ? " All" : "");
      case Recursion _ -> "Recursive Union";
      case WithSteps _ -> "Steps";
      case PhysicalPlan.WithCtes _ -> "Materialized CTEs";
      case PhysicalPlan.CteScan scan -> "CTE Scan on " + scan.name();
      case StoredScan stored -> "Stored Rows Scan on " + stored.name();
      case WorkingTable working -> "Working Table Scan on " + working.name();
      case Insert insert -> "Insert on " + insert.table().name();
      case Update update -> "Update on " + update.table().name();
      case Delete delete -> "Delete on " + delete.table().name();
    };
  }

  private static String grouping(List<Integer> groups, List<?> calls) {
    return groups.isEmpty() ? "Aggregate" : calls.isEmpty() ? "Hash Distinct" : "Hash Aggregate";
  }

  private static String join(String algorithm, JoinKind kind) {
    return kind == JoinKind.INNER ? algorithm + " Join" : algorithm + " " + words(kind) + " Join";
  }

  private static String words(JoinKind kind) {
    return Arrays.stream(kind.name().split("_"))
        .map(ExplainTree::capitalized)
        .collect(Collectors.joining(" "));
  }

  private static String capitalized(String word) {
    return word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT);
  }

  private static List<Property> properties(PhysicalPlan plan) {
    List<Property> found = new ArrayList<>();
    switch (plan) {
      case IndexScan scan -> {
        List<String> names = names(scan.index(), scan.sources());
        addSpans(found, scan.index(), scan.spans());
        add(found, "Filter", scan.filter(), names);
        add(found, "Limit", scan.limit(), names);
        addLock(found, scan.locking().locks());
      }
      case PhysicalPlan.InvertedScan scan -> {
        add(
            found,
            scan.nearest() == null ? "Index Cond" : "Nearest By",
            scan.shown(),
            scan.names());
        add(
            found,
            "Filter",
            scan.table().filter(),
            names(scan.table().index(), scan.table().sources()));
      }
      case PhysicalPlan.VectorScan scan -> {
        add(found, "Nearest By", scan.measures().getFirst(), names(scan));
        add(
            found,
            "Filter",
            scan.table().filter(),
            names(scan.table().index(), scan.table().sources()));
      }
      case PointGet get -> {
        addSpans(found, get.index(), get.spans());
        add(found, "Filter", get.filter(), names(get.index(), get.sources()));
        addLock(found, get.locking().locks());
      }
      case KeyLookup lookup -> {
        List<String> names = names(lookup.input());
        found.add(new Property("Key", new ExpressionPrinter(names).join(lookup.keys(), ", ")));
        List<String> both = new ArrayList<>(names);
        both.addAll(names(lookup.index(), lookup.sources()));
        add(found, "Filter", lookup.condition(), both);
        addLock(found, lookup.locking().locks());
      }
      case LookupJoin lookup -> {
        IndexScan entries = lookup.entries();
        ExpressionPrinter input = new ExpressionPrinter(names(lookup.input()));
        List<String> equalities = new ArrayList<>();
        for (int i = 0; i < lookup.keys().size(); i++) {
          equalities.add(
              "("
                  + entries.index().keyNames().get(i)
                  + " = "
                  + input.print(lookup.keys().get(i))
                  + ")");
        }
        found.add(new Property("Index Cond", String.join(" AND ", equalities)));
        add(found, "Filter", entries.filter(), names(entries.index(), entries.sources()));
        add(found, "Join Filter", lookup.condition(), names(lookup.input(), entries));
      }
      case Compute compute -> add(found, "Filter", compute.filter(), names(compute.input()));
      case Aggregate aggregate -> {
        addGroups(found, aggregate.groups(), names(aggregate.input()));
        if (aggregate.groupSets().size() > 1) {
          found.add(new Property("Grouping Sets", groupingSets(aggregate)));
        }
      }
      case PartialAggregate partial ->
          addGroups(found, partial.aggregation().groups(), names(partial.input()));
      case PhysicalPlan.Shuffle shuffle ->
          found.add(
              new Property(
                  "Hash Key", new ExpressionPrinter(names(shuffle)).join(shuffle.keys(), ", ")));
      case Sort sort -> found.add(new Property("Sort Key", keys(sort.keys(), names(sort))));
      case TopN top -> {
        found.add(new Property("Sort Key", keys(top.keys(), names(top))));
        add(found, "Limit", top.limit(), List.of());
        add(found, "Offset", top.offset(), List.of());
      }
      case Limit limit -> {
        add(found, "Limit", limit.limit(), List.of());
        add(found, "Offset", limit.offset(), List.of());
        if (!limit.ties().isEmpty()) {
          found.add(new Property("With Ties", keys(limit.ties(), names(limit))));
        }
      }
      case HashJoin join -> {
        ExpressionPrinter left = new ExpressionPrinter(names(join.left()));
        ExpressionPrinter right = new ExpressionPrinter(names(join.right()));
        List<String> lefts = join.leftKeys().stream().map(left::print).toList();
        List<String> rights = join.rightKeys().stream().map(right::print).toList();
        found.add(new Property("Hash Cond", equalities(lefts, rights, join.nullEqual()::get)));
        add(found, "Join Filter", join.condition(), names(join.left(), join.right()));
      }
      case MergeJoin join -> {
        List<String> lefts = join.leftKeys().stream().map(names(join.left())::get).toList();
        List<String> rights = join.rightKeys().stream().map(names(join.right())::get).toList();
        found.add(new Property("Merge Cond", equalities(lefts, rights, _ -> false)));
        add(found, "Join Filter", join.condition(), names(join.left(), join.right()));
      }
      case NestedLoopJoin join ->
          add(found, "Join Filter", join.condition(), names(join.left(), join.right()));
      case PhysicalPlan.Append append -> addMergeKeys(found, append.mergeKeys(), plan);
      case SetOperation operation -> addMergeKeys(found, operation.mergeKeys(), plan);
      default -> {}
    }
    if (plan instanceof PhysicalPlan.Incremental node && !node.presorted().isEmpty()) {
      found.add(new Property("Presorted Key", keys(node.presorted(), names(node.input()))));
    }
    return found;
  }

  private static String equalities(
      List<String> lefts, List<String> rights, IntPredicate nullEqual) {
    return IntStream.range(0, lefts.size())
        .mapToObj(i ->
            "("
                + lefts.get(i)
                + (nullEqual.test(i) ? " IS NOT DISTINCT FROM " : " = ")
                + rights.get(i)
                + ")")
        .collect(Collectors.joining(" AND "));
  }

  private static void add(
      List<Property> found, String title, @Nullable Expression expression, List<String> names) {
    if (expression != null) {
      found.add(new Property(title, new ExpressionPrinter(names).print(expression)));
    }
  }

  private static void addMergeKeys(List<Property> found, List<SortKey> keys, PhysicalPlan plan) {
    if (!keys.isEmpty()) {
      found.add(new Property("Sort Key", keys(keys, names(plan))));
    }
  }

  private static String groupingSets(Aggregate aggregate) {
    List<String> names = Each.map(aggregate.groups(), names(aggregate.input())::get);
    return aggregate.groupSets().stream()
        .map(set -> "(" + String.join(", ", Each.map(set, names::get)) + ")")
        .collect(Collectors.joining(", "));
  }

  private static void addGroups(List<Property> found, List<Integer> groups, List<String> names) {
    if (!groups.isEmpty()) {
      found.add(new Property("Group Key", Each.map(groups, names::get)));
    }
  }

  private static void addLock(List<Property> found, boolean locks) {
    if (locks) {
      found.add(new Property("Locks rows", ""));
    }
  }

  private static void addSpans(List<Property> found, IndexLayout index, SpanTemplate spans) {
    if (!spans.isAll()) {
      found.add(
          new Property(
              "Index Cond",
              spans.branches().stream()
                  .map(branch -> condition(index, branch))
                  .collect(Collectors.joining(" OR "))));
    }
  }

  private static String condition(IndexLayout index, List<ColumnSpan> branch) {
    List<String> parts = new ArrayList<>();
    ExpressionPrinter printer = new ExpressionPrinter(List.of());
    for (int i = 0; i < branch.size(); i++) {
      String column = index.keyNames().get(i);
      parts.add(
          switch (branch.get(i)) {
            case ColumnSpan.Each _ -> "each " + column;
            case ColumnSpan.Points points when points.values().size() == 1 ->
                column + " = " + printer.print(points.values().getFirst());
            case ColumnSpan.Points points ->
                column + " IN (" + printer.join(points.values(), ", ") + ")";
            case ColumnSpan.Elements elements ->
                column + " = ANY (" + printer.print(elements.array()) + ")";
            case ColumnSpan.Null _ -> column + " IS NULL";
            case ColumnSpan.Range range -> range(column, range, printer);
          });
    }
    return String.join(" AND ", parts);
  }

  private static String range(String column, ColumnSpan.Range range, ExpressionPrinter printer) {
    List<String> parts = new ArrayList<>();
    Expression lower = range.lower();
    if (lower != null) {
      parts.add(column + (range.lowerInclusive() ? " >= " : " > ") + printer.print(lower));
    }
    Expression upper = range.upper();
    if (upper != null) {
      parts.add(column + (range.upperInclusive() ? " <= " : " < ") + printer.print(upper));
    }
    return parts.isEmpty() ? column + " IS NOT NULL" : String.join(" AND ", parts);
  }

  private static List<String> keys(List<SortKey> keys, List<String> names) {
    return keys.stream()
        .map(key ->
            names.get(key.column())
                + (key.descending() ? " DESC" : "")
                + (key.nullsFirst() == key.descending()
                    ? ""
                    : key.nullsFirst() ? " NULLS FIRST" : " NULLS LAST"))
        .toList();
  }

  private static List<String> names(PhysicalPlan... plans) {
    List<String> names = new ArrayList<>();
    for (PhysicalPlan plan : plans) {
      plan.columns().forEach(column -> names.add(column.name()));
    }
    return names;
  }

  private static List<String> names(IndexLayout index, List<Source> sources) {
    return sources.stream().map(index::columnName).toList();
  }
}
