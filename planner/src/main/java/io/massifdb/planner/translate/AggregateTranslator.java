package io.massifdb.planner.translate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.algebra.EqualValues;
import io.massifdb.planner.algebra.Hints;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.GroupSizes;
import io.massifdb.planner.distribute.PartialAggregates;
import io.massifdb.planner.piece.Computes;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.piece.RowGoals;
import io.massifdb.planner.piece.RowOrders;
import io.massifdb.planner.plan.AggregateCall;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.GroupingMark;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.SortKey;
import io.massifdb.planner.rex.Literals;
import io.massifdb.planner.scalar.Calls;
import io.massifdb.planner.scalar.SingleValue;
import io.massifdb.sqlfrontend.algebra.AggregateOperator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// Translates grouping: resolves the aggregates in our library, and puts what they need beside the
/// input's columns.
public final class AggregateTranslator {
  /// Aggregates whose result has the order of their input.
  private static final Set<String> COLLECTING =
      Set.of("array_agg", "string_agg", "json_agg", "jsonb_agg");

  /// Without ORDER BY any group column could be the streaming order; at most this many are tried.
  private static final int UNORDERED_KEYS_MAX = 3;

  private final RelTranslator translator;
  private final CardinalityEstimator estimator;
  private final PartialAggregates phases;

  AggregateTranslator(
      RelTranslator translator, CardinalityEstimator estimator, PartialAggregates phases) {
    this.translator = translator;
    this.estimator = estimator;
    this.phases = phases;
  }

  /// @param asked columns of the aggregate that must be carried
  /// @param conditions conditions over its columns; those that decide whole groups are tested below
  /// @param first null = all rows, in any order
  Piece translate(
      Aggregate aggregate,
      SortedSet<Integer> asked,
      List<Expression> conditions,
      @Nullable FirstRows first) {
    SortedSet<Integer> needed = ExpressionTree.withColumns(asked, conditions);
    if (changesNothing(aggregate)) {
      return ungrouped(groupColumns(aggregate), asked, conditions, first);
    }
    if (hasOneDistinctRow(aggregate, conditions)) {
      FirstRows one = new FirstRows(List.of(), new Expression.Constant(1L, SqlType.INT8), null);
      Piece row = ungrouped(groupColumns(aggregate), asked, conditions, one);
      return first == null ? row : first.of(row);
    }
    RelNode outerRows =
        needed.tailSet(aggregate.getGroupCount()).isEmpty() ? outerRows(aggregate) : null;
    if (outerRows != null) {
      Piece rows =
          first == null
              ? translator.translate(outerRows, asked, conditions)
              : translator.first(outerRows, asked, conditions, first);
      return rows.shifted(0, aggregate.getRowType().getFieldCount());
    }
    Grouped whole = grouped(aggregate, needed, conditions, null);
    if (first == null) {
      return whole.groups();
    }
    RowGoals.Choice choice = translator.goals().choose(whole.groups(), first);
    for (FirstRows order : streamingOrders(aggregate, needed, conditions, first)) {
      if (choice.isOpen()) {
        FirstRows goal =
            choice.goalFor(order.over(aggregate.getGroupSet().asList()::get), whole.inputRows());
        choice.offer(
            grouped(aggregate, needed, conditions, goal).groups(),
            Math.min(order.keys().size(), first.keys().size()));
      }
    }
    return choice.best();
  }

  /// Returns the outer rows of a subquery that has become a grouped left join, or null for another
  /// form. They are the whole result if the subquery's values are not read.
  private static @Nullable RelNode outerRows(Aggregate aggregate) {
    return aggregate.getHints().contains(Hints.LAST_KEY_DECIDES)
            && aggregate.getInput() instanceof Project project
            && project.getInput() instanceof Join join
            && join.getJoinType() == JoinRelType.LEFT
            && join.getLeft().getRowType().getFieldCount() == aggregate.getGroupCount()
        ? join.getLeft()
        : null;
  }

  /// Whether this is a DISTINCT or GROUP BY without aggregates over rows that are already distinct.
  private static boolean changesNothing(Aggregate aggregate) {
    return isDistinct(aggregate)
        && Boolean.TRUE.equals(
            aggregate
                .getCluster()
                .getMetadataQuery()
                .areColumnsUnique(aggregate.getInput(), aggregate.getGroupSet()))
        && mayReadLess(aggregate);
  }

  /// A DISTINCT whose columns are all constant or fixed by the conditions. Its first row is its
  /// only one, as when EXISTS has become a join that runs for each outer row.
  private static boolean hasOneDistinctRow(Aggregate aggregate, List<Expression> conditions) {
    if (!isDistinct(aggregate) || !Each.all(conditions, EqualValues::treatsAlike)) {
      return false;
    }
    List<SqlType> types = RelTypes.types(aggregate);
    for (int key = 0; key < aggregate.getGroupCount(); key++) {
      boolean constant = isLiteral(aggregate.getInput(), aggregate.getGroupSet().nth(key));
      if (!constant && !FixedValues.isFixed(new Column(key, types.get(key)), conditions)) {
        return false;
      }
    }
    // A join can take long to find its first row, and would be planned as if it did not.
    return mayReadLess(aggregate) && !Trees.anyNode(aggregate.getInput(), BiRel.class::isInstance);
  }

  private static boolean isLiteral(RelNode node, int column) {
    return switch (node) {
      case Project project when project.getProjects().get(column) instanceof RexInputRef source ->
          isLiteral(project.getInput(), source.getIndex());
      case Project project -> RexUtil.isLiteral(project.getProjects().get(column), true);
      case Filter filter -> isLiteral(filter.getInput(), column);
      default -> false;
    };
  }

  private static boolean isDistinct(Aggregate aggregate) {
    return aggregate.getAggCallList().isEmpty()
        && aggregate.getGroupCount() > 0
        && aggregate.getGroupSets().size() == 1;
  }

  private static boolean mayReadLess(Aggregate aggregate) {
    return !Volatility.isVolatile(aggregate.getInput()) && !Trees.locks(aggregate.getInput());
  }

  private static RelNode groupColumns(Aggregate aggregate) {
    RelNode input = aggregate.getInput();
    return Trees.project(
        input,
        Each.map(aggregate.getGroupSet().asList(), it -> RexInputRef.of(it, input.getRowType())));
  }

  private Piece ungrouped(
      RelNode columns,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      @Nullable FirstRows first) {
    return first == null
        ? translator.translate(columns, needed, conditions)
        : translator.first(columns, needed, conditions, first);
  }

  /// The orders of the input in which the first groups are complete before the others begin.
  private static List<FirstRows> streamingOrders(
      Aggregate aggregate,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      FirstRows first) {
    SortedSet<Integer> keys = keys(aggregate, needed, conditions);
    if (keys.isEmpty()
        || aggregate.getGroupSets().size() != 1
        || Each.any(conditions, ExpressionTree::isVolatile)
        || Volatility.isVolatile(aggregate)
        || Trees.locks(aggregate)) {
      return List.of();
    }
    if (!first.keys().isEmpty()) {
      FirstRows order =
          first
              .prefix(key -> key instanceof Column it && keys.contains(it.index()))
              .withApproximate(false);
      return order.keys().isEmpty() ? List.of() : List.of(order);
    }
    List<SqlType> types = RelTypes.types(aggregate);
    return keys.stream()
        .filter(key -> KeyCodec.isSupported(types.get(key)) && KeyCodec.keepsOrder(types.get(key)))
        .limit(UNORDERED_KEYS_MAX)
        .map(key -> new FirstRows.Key(new Column(key, types.get(key)), false, false))
        .map(key -> first.orderedBy(List.of(key)).withApproximate(false))
        .toList();
  }

  private record Grouped(Piece groups, double inputRows) {}

  /// @param ofInput the order in which to stream, over group columns of the input; null to hash
  private Grouped grouped(
      Aggregate aggregate,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      @Nullable FirstRows ofInput) {
    List<Integer> groups = aggregate.getGroupSet().asList();
    int groupCount = groups.size();
    SortedSet<Integer> keys = keys(aggregate, needed, conditions);
    SortedSet<Integer> inputNeeded = new TreeSet<>();
    keys.forEach(key -> inputNeeded.add(groups.get(key)));
    List<Integer> wanted = new ArrayList<>();
    for (int i = 0; i < aggregate.getAggCallList().size(); i++) {
      if (needed.contains(groupCount + i)) {
        wanted.add(i);
        addInputs(aggregate.getAggCallList().get(i), inputNeeded);
      }
    }
    Piece extremes = Extremes.rows(aggregate, inputNeeded, translator);
    List<Expression> below = new ArrayList<>();
    List<Expression> having = new ArrayList<>();
    for (Expression condition : conditions) {
      if (GroupKeys.decideWholeGroups(aggregate, condition)) {
        below.add(ExpressionTree.mapColumns(condition, groups::get));
      } else {
        having.add(condition);
      }
    }
    Piece input =
        extremes != null
            ? extremes
            : ofInput == null
                ? translator.translate(aggregate.getInput(), inputNeeded, below)
                : translator.first(aggregate.getInput(), inputNeeded, below, ofInput);
    InputBuilder build = new InputBuilder(input);
    int[] positions = new int[aggregate.getRowType().getFieldCount()];
    Arrays.fill(positions, Piece.ABSENT);
    List<Integer> groupColumns = new ArrayList<>();
    for (int key : keys) {
      positions[key] = groupColumns.size();
      // GROUPING tells keys apart by their columns, and two columns of a view may show the same
      // one.
      if (aggregate.getGroupSets().size() > 1
          && groupColumns.contains(build.column(groups.get(key)))) {
        build.copy(groups.get(key));
      }
      groupColumns.add(build.column(groups.get(key)));
    }
    List<AggregateCall> calls = new ArrayList<>();
    List<Expression> outputs = new ArrayList<>();
    List<OutputColumn> columns = new ArrayList<>();
    List<String> names = aggregate.getRowType().getFieldNames();
    for (int key : keys) {
      SqlType type = build.type(groups.get(key));
      outputs.add(new Column(columns.size(), type));
      columns.add(new OutputColumn(names.get(key), type));
    }
    boolean literals = false;
    for (int index : wanted) {
      org.apache.calcite.rel.core.AggregateCall call = aggregate.getAggCallList().get(index);
      positions[groupCount + index] = outputs.size();
      Expression literal = literal(call);
      if (literal != null) {
        literals = true;
        outputs.add(literal);
        continue;
      }
      AggregateCall translated = build.call(call);
      outputs.add(new Column(keys.size() + calls.size(), translated.type()));
      columns.add(new OutputColumn(names.get(groupCount + index), translated.type()));
      calls.add(translated);
    }
    PhysicalPlan.Aggregate hashed =
        new PhysicalPlan.Aggregate(
            columns,
            build.input(),
            groupColumns,
            keys.size() == groupCount
                ? groupSets(aggregate, groups)
                : List.of(List.copyOf(IntStream.range(0, keys.size()).boxed().toList())),
            calls);
    PhysicalPlan plan =
        ofInput == null
            ? streamedIfSorted(phases.split(hashed))
            : hashed.streaming(ofInput.map(input::map).sortKeys());
    if (literals) {
      List<OutputColumn> all = new ArrayList<>();
      for (int i = 0; i < outputs.size(); i++) {
        all.add(new OutputColumn("column" + (i + 1), outputs.get(i).type()));
      }
      plan = new Compute(all, plan, null, outputs);
    }
    Piece all = new Piece(plan, positions, estimator.rows(plan));

    GroupSizes sizes = new GroupSizes(input.rows() / all.rows(), it -> countsRows(aggregate, it));
    double rows = all.rows();
    for (Expression condition : having) {
      rows *= sizes.share(condition);
    }
    return new Grouped(
        new Piece(all.filtered(having).plan(), positions, Math.max(1, rows)), input.rows());
  }

  private static boolean countsRows(Aggregate aggregate, int column) {
    if (column < aggregate.getGroupCount()) {
      return false;
    }
    org.apache.calcite.rel.core.AggregateCall call =
        aggregate.getAggCallList().get(column - aggregate.getGroupCount());
    return call.getAggregation().getName().equalsIgnoreCase("count")
        && call.getArgList().isEmpty()
        && !call.hasFilter();
  }

  /// Many groups that come in order need not be held in memory together.
  private PhysicalPlan streamedIfSorted(PhysicalPlan plan) {
    if (plan instanceof PhysicalPlan.Aggregate aggregate && aggregate.groupSets().size() == 1) {
      PhysicalPlan input = aggregate.input();
      for (int column : aggregate.groups()) {
        List<SortKey> order = List.of(new SortKey(column, false, false));
        if (RowOrders.has(input, order)
            && estimator.groups(input, List.of(column), estimator.rows(input)) > Batch.CAPACITY) {
          return aggregate.streaming(order);
        }
      }
    }
    return plan;
  }

  /// Returns the indexes, among the group columns, of those that must be compared.
  private static SortedSet<Integer> keys(
      Aggregate aggregate, SortedSet<Integer> needed, List<Expression> conditions) {
    SortedSet<Integer> all = new TreeSet<>();
    for (int key = 0; key < aggregate.getGroupCount(); key++) {
      all.add(key);
    }
    if (!aggregate.getHints().contains(Hints.LAST_KEY_DECIDES)) {
      return all;
    }
    SortedSet<Integer> some = new TreeSet<>(needed.headSet(aggregate.getGroupCount()));
    conditions.forEach(condition -> some.addAll(ExpressionTree.columns(condition)));
    some.retainAll(all);
    some.add(all.last());
    return some;
  }

  private static void addInputs(
      org.apache.calcite.rel.core.AggregateCall call, SortedSet<Integer> needed) {
    needed.addAll(call.getArgList());
    if (call.hasFilter()) {
      needed.add(call.filterArg);
    }
    for (RelFieldCollation key : call.getCollation().getFieldCollations()) {
      needed.add(key.getFieldIndex());
    }
  }

  private static List<List<Integer>> groupSets(Aggregate aggregate, List<Integer> groups) {
    List<List<Integer>> sets = new ArrayList<>();
    for (ImmutableBitSet set : aggregate.getGroupSets()) {
      sets.add(Each.map(set.asList(), groups::indexOf));
    }
    return sets;
  }

  /// The constant behind LITERAL_AGG, by which Calcite marks that a group exists.
  private static @Nullable Expression literal(org.apache.calcite.rel.core.AggregateCall call) {
    if (call.getAggregation().getKind() != SqlKind.LITERAL_AGG) {
      return null;
    }
    RexNode value = call.rexList.getFirst();
    if (!(value instanceof RexLiteral literal)) {
      throw new AssertionError("no literal: " + value);
    }
    return Literals.constant(literal);
  }

  /// Builds the input of the aggregation, with casts of arguments as extra columns.
  private static final class InputBuilder {
    private final Piece piece;
    private final List<Expression> projections = new ArrayList<>();
    private final Map<Integer, Integer> copies = new HashMap<>();
    private boolean extended;

    InputBuilder(Piece piece) {
      this.piece = piece;
      for (int i = 0; i < piece.width(); i++) {
        projections.add(new Column(i, piece.plan().columns().get(i).type()));
      }
    }

    int column(int logical) {
      return copies.getOrDefault(logical, piece.position(logical));
    }

    /// Gives a logical column a place that it shares with no other.
    void copy(int logical) {
      projections.add(new Column(piece.position(logical), type(logical)));
      copies.put(logical, projections.size() - 1);
      extended = true;
    }

    SqlType type(int logical) {
      return piece.plan().columns().get(piece.position(logical)).type();
    }

    int argument(int logical, SqlType wanted) {
      Expression column = new Column(piece.position(logical), type(logical));
      Expression converted = Calls.castTo(column, wanted);
      if (converted.equals(column)) {
        return column(logical);
      }
      int known = projections.indexOf(converted);
      if (known >= 0) {
        return known;
      }
      extended = true;
      projections.add(converted);
      return projections.size() - 1;
    }

    AggregateCall call(org.apache.calcite.rel.core.AggregateCall call) {
      List<SqlType> given = Each.map(call.getArgList(), this::type);
      Function function;
      SqlType result;
      List<SqlType> wanted;
      if (call.getAggregation().getKind() == SqlKind.SINGLE_VALUE) {
        function = SingleValue.function(given.getFirst());
        result = given.getFirst();
        wanted = given;
      } else if (call.getAggregation().getKind() == SqlKind.GROUPING) {
        function = GroupingMark.function(given);
        result = SqlType.INT4;
        wanted = given;
      } else {
        ResolvedFunction routine = AggregateOperator.routineOf(call.getAggregation());
        ResolvedFunction resolved =
            routine != null ? routine : Calls.resolve(name(call, given), given);
        function = resolved.function();
        result = resolved.result();
        wanted = resolved.arguments();
      }
      if (function.kind() != Function.Kind.AGGREGATE) {
        throw new SqlException(
            SqlState.WRONG_OBJECT_TYPE, function.name() + " is not an aggregate function");
      }
      List<Integer> arguments = new ArrayList<>();
      for (int i = 0; i < given.size(); i++) {
        arguments.add(argument(call.getArgList().get(i), wanted.get(i)));
      }
      List<SortKey> order = new ArrayList<>();
      for (RelFieldCollation key : call.getCollation().getFieldCollations()) {
        boolean descending = key.getDirection().isDescending();
        boolean nullsFirst =
            key.nullDirection == RelFieldCollation.NullDirection.UNSPECIFIED
                ? descending
                : key.nullDirection == RelFieldCollation.NullDirection.FIRST;
        order.add(new SortKey(column(key.getFieldIndex()), descending, nullsFirst));
      }
      if (call.isDistinct() && order.isEmpty() && COLLECTING.contains(function.name())) {
        // PostgreSQL finds distinct values by sorting, and the result shows that order.
        arguments.forEach(argument -> order.add(new SortKey(argument, false, false)));
      }
      return new AggregateCall(
          function,
          arguments,
          result,
          call.isDistinct(),
          call.hasFilter() ? column(call.filterArg) : -1,
          order);
    }

    /// Maps MIN and MAX of booleans, which Calcite's subquery rewrites use but SQL lacks, to
    /// `bool_and` and `bool_or`.
    private static String name(
        org.apache.calcite.rel.core.AggregateCall call, List<SqlType> arguments) {
      if (arguments.equals(List.of(SqlType.BOOLEAN))) {
        switch (call.getAggregation().getKind()) {
          case MIN -> {
            return "bool_and";
          }
          case MAX -> {
            return "bool_or";
          }
          default -> {}
        }
      }
      return switch (call.getAggregation().getKind()) {
        case SUM0 ->
            throw new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "$SUM0 is not supported");
        default -> call.getAggregation().getName().toLowerCase(Locale.ROOT);
      };
    }

    PhysicalPlan input() {
      if (!extended) {
        return piece.plan();
      }
      List<OutputColumn> columns = new ArrayList<>(piece.plan().columns());
      for (int i = columns.size(); i < projections.size(); i++) {
        columns.add(new OutputColumn("argument" + i, projections.get(i).type()));
      }
      return Computes.create(columns, piece.plan(), projections);
    }
  }
}
