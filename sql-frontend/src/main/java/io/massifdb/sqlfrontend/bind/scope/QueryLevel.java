package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.WindowSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlAggFunction;
import org.jspecify.annotations.Nullable;

/// Collects the FROM entries and the aggregate, window and set-returning calls of one SELECT. Equal
/// calls share a column, unless they are volatile.
public final class QueryLevel {
  /// @param filter null without FILTER
  /// @param occurrence see [QueryLevel#occurrence]
  public record AggregateUse(
      SqlAggFunction function,
      boolean distinct,
      List<RexNode> arguments,
      List<RexFieldCollation> order,
      @Nullable RexNode filter,
      int occurrence) {

    public AggregateUse(
        SqlAggFunction function,
        boolean distinct,
        List<RexNode> arguments,
        List<RexFieldCollation> order,
        @Nullable RexNode filter) {
      this(function, distinct, arguments, order, filter, 0);
    }

    public AggregateUse withOccurrence(int number) {
      return new AggregateUse(function, distinct, arguments, order, filter, number);
    }

    public boolean isVolatile() {
      return Stream.of(
              arguments.stream(), order.stream().map(it -> it.left), Stream.ofNullable(filter))
          .flatMap(it -> it)
          .anyMatch(it -> ExpressionSummary.of(it).isVolatile());
    }
  }

  /// The arguments of an aggregate before WITHIN GROUP. They are values of the group, not of its
  /// rows, so a key in them is NULL in the grouping sets that omit it.
  ///
  /// @param use makes the aggregate's call with these or other values
  public record DirectArguments(List<RexNode> values, Function<List<RexNode>, AggregateUse> use) {}

  /// A call of a set-returning function.
  ///
  /// @param type of a row of the set, with the names of its fields where they are known
  /// @param nesting how many sets stand inside one another in the arguments
  /// @param occurrence see [QueryLevel#occurrence]
  public record SetUse(
      ResolvedFunction function,
      List<RexNode> arguments,
      SqlType type,
      int nesting,
      int occurrence) {

    public SetUse(ResolvedFunction function, List<RexNode> arguments, SqlType type, int nesting) {
      this(function, arguments, type, nesting, 0);
    }

    public boolean isVolatile() {
      return function.function().isVolatile()
          || Each.any(arguments, it -> ExpressionSummary.of(it).isVolatile());
    }
  }

  private final int depth;
  private final List<RangeEntry> entries = new ArrayList<>();
  private final Map<String, WindowSpec> namedWindows = new HashMap<>();
  private final Map<AggregateUse, Column> aggregates = new LinkedHashMap<>();
  private final Map<Column, DirectArguments> directArguments = new HashMap<>();
  private final Map<RexNode, Column> windows = new LinkedHashMap<>();
  private final Map<SetUse, Column> sets = new LinkedHashMap<>();

  private final Map<Object, List<Integer>> volatileCalls = new HashMap<>();

  private @Nullable RexNode mergeAction;
  private final PaddedSides paddedSides = new PaddedSides();

  QueryLevel(int depth) {
    this.depth = depth;
  }

  /// Numbers equal volatile calls from 0, so that each is computed. One in ORDER BY or GROUP BY
  /// means the item of the select list.
  ///
  /// @param position of the call in the text
  public int occurrence(Object call, int position, Clause clause) {
    if (clause == Clause.ORDER_BY || clause == Clause.GROUP_BY) {
      return 0;
    }
    List<Integer> positions = volatileCalls.computeIfAbsent(call, _ -> new ArrayList<>());
    if (!positions.contains(position)) {
      positions.add(position);
    }
    return positions.indexOf(position);
  }

  /// The value of `merge_action()`; null unless this is a MERGE with RETURNING.
  public @Nullable RexNode mergeAction() {
    return mergeAction;
  }

  public void setMergeAction(RexNode action) {
    mergeAction = action;
  }

  public PaddedSides paddedSides() {
    return paddedSides;
  }

  /// The number of enclosing queries.
  public int depth() {
    return depth;
  }

  /// All FROM entries bound so far, visible or not.
  public List<RangeEntry> entries() {
    return entries;
  }

  /// The windows of the WINDOW clause, each merged with its base window.
  public Map<String, WindowSpec> namedWindows() {
    return namedWindows;
  }

  public Map<AggregateUse, Column> aggregates() {
    return aggregates;
  }

  /// By the column of the aggregate.
  public Map<Column, DirectArguments> directArguments() {
    return directArguments;
  }

  /// The keys are `RexOver`s.
  public Map<RexNode, Column> windows() {
    return windows;
  }

  public Map<SetUse, Column> sets() {
    return sets;
  }
}
