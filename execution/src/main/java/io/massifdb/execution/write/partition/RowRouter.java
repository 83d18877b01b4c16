package io.massifdb.execution.write.partition;

import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.planner.plan.Routing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds the leaf of each row of a partitioned table.
final class RowRouter {
  private final Routing routing;
  private final EvaluationContext context;
  private final IdentityHashMap<Routing.Level, Expressions> keys = new IdentityHashMap<>();

  private final BiPredicate<Routing.Level, Batch> enters;

  RowRouter(Routing routing, EvaluationContext context) {
    this(routing, context, (_, _) -> true);
  }

  /// @param enters is called before rows descend from a level; if it returns false they get no
  ///   target
  RowRouter(Routing routing, EvaluationContext context, BiPredicate<Routing.Level, Batch> enters) {
    this.enters = enters;
    this.routing = routing;
    this.context = context;
  }

  /// The number of the leaf, by physical row.
  ///
  /// @throws SqlException 23514 for a row that no partition takes
  int[] targets(Batch rows) {
    int[] targets = new int[rows.rowCount()];
    route(routing, rows, targets);
    return targets;
  }

  private void route(Routing step, Batch rows, int[] targets) {
    switch (step) {
      case Routing.Target(int number) ->
          IntStream.range(0, rows.size()).forEach(i -> targets[rows.row(i)] = number);
      case Routing.Level level when !enters.test(level, rows) -> {}
      case Routing.Level level -> {
        Vector[] values =
            keys.computeIfAbsent(level, _ -> new Expressions(level.keys())).evaluate(rows, context);
        groups(rows, row -> partition(level, values, row))
            .forEach((partition, some) -> route(level.partitions().get(partition), some, targets));
      }
    }
  }

  /// Groups the rows by the function's result for their physical row numbers.
  static SortedMap<Integer, Batch> groups(Batch rows, IntUnaryOperator group) {
    Map<Integer, IntStream.Builder> selections = new HashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      selections
          .computeIfAbsent(group.applyAsInt(rows.row(i)), _ -> IntStream.builder())
          .add(rows.row(i));
    }
    SortedMap<Integer, Batch> groups = new TreeMap<>();
    selections.forEach((number, builder) -> {
      int[] selection = builder.build().toArray();
      groups.put(number, rows.select(selection, selection.length));
    });
    return groups;
  }

  /// Hands over the rows in their order, as many at a time as go to the same leaf.
  static void forEachRun(Batch rows, int[] targets, ObjIntConsumer<Batch> action) {
    int from = 0;
    for (int to = 1; to <= rows.size(); to++) {
      if (to == rows.size() || targets[rows.row(to)] != targets[rows.row(from)]) {
        action.accept(
            rows.select(IntStream.range(from, to).map(rows::row).toArray(), to - from),
            targets[rows.row(from)]);
        from = to;
      }
    }
  }

  private int partition(Routing.Level level, Vector[] values, int row) {
    @Nullable Object[] key = new @Nullable Object[values.length];
    for (int i = 0; i < key.length; i++) {
      key[i] = values[i].get(row);
    }
    int partition = level.scheme().route(key);
    if (partition == PartitionScheme.NONE) {
      throw unroutable(level, key);
    }
    return partition;
  }

  private SqlException unroutable(Routing.Level level, @Nullable Object[] key) {
    List<String> texts = new ArrayList<>();
    for (Object value : key) {
      texts.add(
          value == null
              ? "null"
              : TextFormat.format(value, level.scheme().types().get(texts.size()), context));
    }
    return new SqlException(
            SqlState.CHECK_VIOLATION,
            "no partition of relation \"" + level.tableName() + "\" found for row")
        .withDetail(
            "Partition key of the failing row contains (%s) = (%s)."
                .formatted(String.join(", ", level.keyNames()), String.join(", ", texts)))
        .showing(level.keyColumns())
        .withSubject(new SqlException.Subject(level.schemaName(), level.tableName(), null, null));
  }
}
