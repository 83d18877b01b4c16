package io.massifdb.planner.translate;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.algebra.EqualValues;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.piece.RowGoals;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.SortKey;
import io.massifdb.planner.rex.RexTranslator;
import io.massifdb.planner.scalar.Calls;
import io.massifdb.planner.scalar.ConstantFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/// Translates a projection with window functions, and reads no more input than its conditions and
/// its row goal need:
///
/// - Conditions that keep or drop whole partitions go below the windows.
/// - If each result depends only on earlier rows, a limit or a bound on a rank limits the input.
/// - An order by partition keys lets the windows process one partition at a time.
final class WindowProjects {
  private final RelTranslator translator;
  private final CardinalityEstimator estimator;
  private final Project project;
  private final List<SqlType> types;
  private final SortedSet<Integer> inputNeeded;

  /// All results except input columns that are never read.
  private final SortedSet<Integer> carried;

  /// The input columns by which every window is partitioned, by the result that shows them.
  private final Map<Integer, Integer> partitionColumns;

  private final List<Expression> pushed = new ArrayList<>();
  private final List<Expression> kept = new ArrayList<>();

  WindowProjects(
      RelTranslator translator,
      CardinalityEstimator estimator,
      Project project,
      SortedSet<Integer> needed,
      List<Expression> conditions) {
    this.translator = translator;
    this.estimator = estimator;
    this.project = project;
    this.types = RelTypes.types(project.getInput());
    this.carried = ExpressionTree.withColumns(needed, conditions);
    for (int column = 0; column < project.getProjects().size(); column++) {
      if (!(project.getProjects().get(column) instanceof RexInputRef)) {
        carried.add(column);
      }
    }
    this.inputNeeded =
        new TreeSet<>(
            RelOptUtil.InputFinder.bits(Each.map(carried, project.getProjects()::get), null)
                .asList());
    this.partitionColumns = WindowTranslator.partitionColumns(project.getProjects());
    for (Expression condition : conditions) {
      if (partitionColumns.keySet().containsAll(ExpressionTree.columns(condition))
          && EqualValues.treatsAlike(condition)) {
        pushed.add(ExpressionTree.mapColumns(condition, this::partitionColumn));
      } else {
        kept.add(condition);
      }
    }
  }

  private int partitionColumn(int result) {
    return Objects.requireNonNull(partitionColumns.get(result));
  }

  /// @param first null = all rows, in any order
  Piece translate(@Nullable FirstRows first) {
    boolean mayStop =
        (first != null || !kept.isEmpty())
            && !Each.any(kept, ExpressionTree::isVolatile)
            && !Volatility.isVolatile(project)
            && !Trees.locks(project);
    Piece enough = mayStop ? enoughInput(first) : null;
    Piece input = enough == null ? input(null) : enough;
    Piece whole = windowed(input, List.of());
    if (first == null) {
      return whole;
    }
    RowGoals.Choice choice = translator.goals().choose(whole, first);
    FirstRows order =
        first.prefix(key -> key instanceof Column it && partitionColumns.containsKey(it.index()));
    if (mayStop && enough == null && !order.keys().isEmpty() && choice.isOpen()) {
      FirstRows goal = choice.goalFor(order.over(this::partitionColumn), input.rows());
      Piece ordered = input(goal);
      choice.offer(windowed(ordered, goal.map(ordered::map).sortKeys()), order.keys().size());
    }
    return choice.best();
  }

  private Piece input(@Nullable FirstRows first) {
    if (first == null) {
      return translator.translate(project.getInput(), inputNeeded, pushed);
    }
    // A window needs its rows in their exact order, which only a limit restores.
    return translator.exchanged(
        first.approximate() && first.limit() != null
            ? translator.nearest(project.getInput(), inputNeeded, pushed, first)
            : translator.first(
                project.getInput(), inputNeeded, pushed, first.withApproximate(false)));
  }

  /// The first input rows from which all wanted results can be computed; null if that takes all.
  private @Nullable Piece enoughInput(@Nullable FirstRows first) {
    RunningWindows running = RunningWindows.of(project, pushed, this::folded);
    if (running == null) {
      return null;
    }
    List<FirstRows.Key> order = running.order();
    Expression rows = boundOn("row_number");
    Expression ranks = boundOn("rank");
    if (rows != null || ranks != null) {
      return firstInput(
          new FirstRows(order, rows == null ? ranks : rows, null),
          rows == null || running.needsPeers());
    }
    if (first == null || first.limit() == null || !first.isRepeatable() || !kept.isEmpty()) {
      return null;
    }
    List<FirstRows.Key> wanted = first.map(this::overInput).keys();
    // Further keys choose among the rows that tie in the windows' order, so all of those are
    // needed.
    int common = Math.min(wanted.size(), order.size());
    return wanted.subList(0, common).equals(order.subList(0, common))
        ? firstInput(
            first.fromStart().orderedBy(order), running.needsPeers() || wanted.size() > common)
        : null;
  }

  private @Nullable Piece firstInput(FirstRows first, boolean withTies) {
    if (!withTies) {
      return input(first);
    }
    // Without an order all rows tie.
    if (first.keys().isEmpty() || !first.isOverPlainColumns()) {
      return null;
    }
    Piece ordered = input(first.expecting(first.count() + 1));
    PhysicalPlan plan =
        new PhysicalPlan.Limit(
            ordered.plan(), first.limit(), null, first.map(ordered::map).sortKeys());
    return new Piece(plan, ordered.positions(), Math.min(ordered.rows(), first.count()));
  }

  /// Maps a key that no window affects to the same value over the input, and any other key to a
  /// placeholder that matches no sort key.
  private Expression overInput(Expression key) {
    List<RexNode> shown = project.getProjects();
    if (Each.any(
        ExpressionTree.columns(key),
        it ->
            RexOver.containsOver(shown.get(it))
                || RexUtil.SubQueryFinder.find(shown.get(it)) != null)) {
      return new Column(types.size(), key.type());
    }
    return ExpressionTree.transform(
        key, part -> part instanceof Column it ? folded(shown.get(it.index())) : part);
  }

  private Expression folded(RexNode overInput) {
    return ConstantFolder.fold(translator.rex().translate(overInput, types));
  }

  /// The highest result of a ranking function that the conditions let through, as a limit; null if
  /// there is none.
  private @Nullable Expression boundOn(String function) {
    for (Expression condition : kept) {
      if (condition instanceof Expression.Call call
          && Set.of("=", "<", "<=").contains(call.function().name())
          && call.arguments().getFirst() instanceof Column column
          && project.getProjects().get(column.index()) instanceof RexOver over
          && RunningWindows.name(over).equals(function)
          && call.arguments().getLast().type().kind().isInteger()
          && !ExpressionTree.hasColumns(call.arguments().getLast())) {
        Expression bound = Calls.castKind(call.arguments().getLast(), SqlType.INT8);
        return ConstantFolder.fold(
            Calls.call("greatest", bound, new Expression.Constant(0L, SqlType.INT8)));
      }
    }
    return null;
  }

  /// @param presorted the order of the input's plan, by partition keys
  private Piece windowed(Piece input, List<SortKey> presorted) {
    RexTranslator rex = translator.rex();
    WindowTranslator windows = new WindowTranslator(rex, types, input);
    Piece extended = windows.translate(project.getProjects(), presorted);
    List<SqlType> extendedTypes = new ArrayList<>(types);
    extendedTypes.addAll(windows.resultTypes());
    RexShuttle replacement =
        new RexShuttle() {
          @Override
          public RexNode visitOver(RexOver over) {
            Integer place = windows.results().get(over);
            if (place == null) {
              throw new AssertionError("an unknown window function: " + over);
            }
            return new RexInputRef(place, over.getType());
          }
        };
    List<@Nullable Expression> projections = new ArrayList<>();
    for (RexNode node : project.getProjects()) {
      projections.add(ConstantFolder.fold(rex.translate(node.accept(replacement), extendedTypes)));
    }
    Piece results = RelTranslator.computed(project, carried, projections, extended).filtered(kept);
    Expression bound = boundOn("row_number");
    if (bound == null || !(extended.plan() instanceof PhysicalPlan.Window window)) {
      return results;
    }
    double partitions = estimator.groups(window.input(), window.partition(), input.rows());
    double each = CardinalityEstimator.limited(input.rows() / partitions, bound);
    return new Piece(results.plan(), results.positions(), Math.max(1, partitions * each));
  }
}
