package io.massifdb.planner.translate;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.tree.Expression.IsNull;
import io.massifdb.expression.tree.Expression.Not;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.algebra.Hints;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.join.Equivalences;
import io.massifdb.planner.join.JoinBuilder;
import io.massifdb.planner.join.JoinOrder;
import io.massifdb.planner.join.OrderedJoins;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.JoinInput;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.piece.RowGoals;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Apply;
import io.massifdb.planner.scalar.Disjunctions;
import io.massifdb.planner.settings.PlannerSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.jspecify.annotations.Nullable;

/// Translates joins: pushes to each side the conditions that it may test, and orders inner joins.
public final class JoinTranslator {

  private final RelTranslator translator;
  private final RowGoals goals;
  private final JoinBuilder joins;
  private final JoinOrder order;

  public JoinTranslator(
      RelTranslator translator,
      RowGoals goals,
      CardinalityEstimator estimator,
      PlannerSettings settings) {
    this.translator = translator;
    this.goals = goals;
    this.joins = new JoinBuilder(estimator, settings, goals);
    this.order = new JoinOrder(joins, estimator, settings.joinReorderLimit());
  }

  /// @param first null = all rows, in any order
  public Piece join(
      Join join,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      @Nullable FirstRows first) {
    return switch (join.getJoinType()) {
      case INNER -> innerJoins(join, needed, conditions, first);
      case LEFT -> outerJoin(join, JoinKind.LEFT, needed, conditions, first);
      case RIGHT -> outerJoin(join, JoinKind.RIGHT, needed, conditions, first);
      case FULL -> outerJoin(join, JoinKind.FULL, needed, conditions, first);
      case SEMI -> outerJoin(join, JoinKind.SEMI, needed, conditions, first);
      case ANTI -> outerJoin(join, JoinKind.ANTI, needed, conditions, first);
      default ->
          throw new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "join type " + join.getJoinType());
    };
  }

  private Piece innerJoins(
      Join root,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      @Nullable FirstRows first) {
    List<RelNode> inputs = new ArrayList<>();
    List<Expression> conjuncts = new ArrayList<>(conditions);
    flatten(root, 0, inputs, conjuncts);
    List<Expression> all = Equivalences.withImplied(conjuncts);
    int width = root.getRowType().getFieldCount();
    List<List<Expression>> own = new ArrayList<>();
    List<Expression> open = new ArrayList<>(all);
    int offset = 0;
    for (RelNode input : inputs) {
      int from = offset;
      int end = offset + input.getRowType().getFieldCount();
      List<Expression> mine =
          Each.filter(all, conjunct -> ExpressionTree.touchesOnly(conjunct, from, end));
      open.removeAll(new HashSet<>(mine));
      List<Expression> restrictions = new ArrayList<>(mine);
      restrictions.addAll(Disjunctions.implied(all, from, end));
      own.add(restrictions);
      offset = end;
    }
    // A condition without columns applies to all rows alike.
    List<Expression> constant = Each.filter(open, conjunct -> !ExpressionTree.hasColumns(conjunct));
    open.removeAll(new HashSet<>(constant));
    if (Each.any(constant, RelTranslator::isNeverTrue)) {
      return RelTranslator.nothing(root);
    }
    SortedSet<Integer> carried = ExpressionTree.withColumns(needed, open);
    List<Piece> pieces = new ArrayList<>();
    offset = 0;
    for (int i = 0; i < inputs.size(); i++) {
      pieces.add(
          new JoinInput(translator, inputs.get(i), offset, width, carried, own.get(i)).whole(open));
      offset += inputs.get(i).getRowType().getFieldCount();
    }
    Piece whole = order.order(pieces, open).filtered(constant);
    return first == null
        ? whole
        : new OrderedJoins(joins, order, goals.choose(whole, first), first, open, constant)
            .best(pieces);
  }

  private void flatten(RelNode node, int offset, List<RelNode> inputs, List<Expression> conjuncts) {
    switch (Trees.unrenamed(node)) {
      case Join join when join.getJoinType() == JoinRelType.INNER -> {
        List<SqlType> types = RelTypes.types(join);
        flatten(join.getLeft(), offset, inputs, conjuncts);
        flatten(
            join.getRight(),
            offset + join.getLeft().getRowType().getFieldCount(),
            inputs,
            conjuncts);
        addShifted(translator.conjuncts(join.getCondition(), types), offset, conjuncts);
      }
      case Filter filter -> {
        flatten(filter.getInput(), offset, inputs, conjuncts);
        addShifted(
            translator.conjuncts(filter.getCondition(), RelTypes.types(filter.getInput())),
            offset,
            conjuncts);
      }
      default -> inputs.add(node);
    }
  }

  private static void addShifted(
      List<Expression> conditions, int offset, List<Expression> conjuncts) {
    for (Expression condition : conditions) {
      conjuncts.add(ExpressionTree.mapColumns(condition, column -> column + offset));
    }
  }

  /// Translates outer, semi and anti joins.
  private Piece outerJoin(
      Join join,
      JoinKind kind,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      @Nullable FirstRows first) {
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    int width = leftWidth + join.getRight().getRowType().getFieldCount();
    List<SqlType> types = new ArrayList<>(RelTypes.types(join.getLeft()));
    types.addAll(RelTypes.types(join.getRight()));
    JoinKind narrowed = narrowed(kind, conditions, leftWidth, width);
    if (narrowed == JoinKind.INNER) {
      // This lets the conditions above become join conditions, as in `a = (SELECT …)`.
      Join inner =
          LogicalJoin.create(
              join.getLeft(),
              join.getRight(),
              List.of(),
              join.getCondition(),
              Set.of(),
              JoinRelType.INNER);
      return innerJoins(inner, needed, conditions, first);
    }
    List<Expression> on = translator.conjuncts(join.getCondition(), types);
    List<Expression> leftOwn = new ArrayList<>();
    List<Expression> rightOwn = new ArrayList<>();
    List<Expression> above = new ArrayList<>();
    for (Expression condition : conditions) {
      boolean leftPasses = narrowed != JoinKind.RIGHT && narrowed != JoinKind.FULL;
      boolean rightPasses = narrowed == JoinKind.RIGHT;
      if (leftPasses && ExpressionTree.touchesOnly(condition, 0, leftWidth)) {
        leftOwn.add(condition);
      } else if (rightPasses && ExpressionTree.touchesOnly(condition, leftWidth, width)) {
        rightOwn.add(condition);
      } else {
        above.add(condition);
      }
    }
    List<Expression> open = new ArrayList<>();
    for (Expression condition : on) {
      boolean rightMay = narrowed != JoinKind.RIGHT && narrowed != JoinKind.FULL;
      boolean leftMay = narrowed == JoinKind.RIGHT || narrowed == JoinKind.SEMI;
      if (rightMay && ExpressionTree.touchesOnly(condition, leftWidth, width)) {
        rightOwn.add(condition);
      } else if (leftMay && ExpressionTree.touchesOnly(condition, 0, leftWidth)) {
        leftOwn.add(condition);
      } else {
        open.add(condition);
      }
    }
    if (narrowed != JoinKind.RIGHT && narrowed != JoinKind.FULL && hasPartitions(join.getRight())) {
      // Otherwise the tenant that the statement names for the left side prunes nothing on the
      // right.
      List<Expression> known = fixedUnlessNull(join.getLeft(), 0, leftOwn);
      rightOwn.addAll(
          Each.filter(
              Equivalences.carriedInto(leftWidth, width, known, open),
              it -> !rightOwn.contains(it)));
    }
    SortedSet<Integer> shown = ExpressionTree.withColumns(needed, above);
    if (narrowed == JoinKind.LEFT
        && shown.tailSet(leftWidth).isEmpty()
        && JoinRemoval.isRedundant(join.getRight(), on, leftWidth)) {
      leftOwn.addAll(above);
      return new JoinInput(translator, join.getLeft(), 0, width, shown, leftOwn)
          .translate(List.of(), first);
    }
    SortedSet<Integer> carried = ExpressionTree.withColumns(shown, open);
    JoinInput leftInput = new JoinInput(translator, join.getLeft(), 0, width, carried, leftOwn);
    // Each left row yields at least one row, so the join's first rows come from the first left
    // rows.
    FirstRows ofLeft =
        narrowed == JoinKind.LEFT
                && above.isEmpty()
                && first != null
                && first.limit() != null
                && first.isOver(leftWidth)
            ? first.fromStart()
            : null;
    Piece left = ofLeft == null ? leftInput.whole(open) : leftInput.translate(List.of(), ofLeft);
    Piece right =
        new JoinInput(translator, join.getRight(), leftWidth, width, carried, rightOwn).whole(open);
    boolean mayRepeat = join.getHints().contains(Hints.MAY_REPEAT);
    UnaryOperator<Piece> result =
        joined -> (kind.outputsBothSides() ? joined : truncated(joined, leftWidth)).filtered(above);
    Piece whole = result.apply(joins.join(narrowed, left, right, open, mayRepeat));
    if (first == null) {
      return whole;
    }
    if (ofLeft != null || narrowed == JoinKind.FULL) {
      return first.of(whole);
    }
    boolean mirrored = narrowed == JoinKind.RIGHT;
    Piece leader = mirrored ? right : left;
    RowGoals.Choice choice = goals.choose(whole, first);
    FirstRows order = first.prefix(key -> OrderedJoins.isKeyOf(key, leader));
    if (order.keys().isEmpty() == first.keys().isEmpty() && choice.isOpen()) {
      FirstRows goal = choice.goalFor(order, leader.rows());
      Piece joined =
          joins.streamed(
              mirrored ? JoinKind.LEFT : narrowed,
              Objects.requireNonNull(leader.input()).translate(List.of(), goal),
              mirrored ? left : right,
              open,
              mayRepeat,
              goal.count());
      if (joined != null) {
        choice.offer(result.apply(joined), order.keys().size());
      }
    }
    return choice.best();
  }

  private static boolean hasPartitions(RelNode node) {
    TableDescriptor table =
        node instanceof TableScan scan ? scan.getTable().unwrap(TableDescriptor.class) : null;
    return (table != null && table.hasLeaves())
        || Each.any(node.getInputs(), JoinTranslator::hasPartitions);
  }

  /// Returns conditions on the rows of a node that pass those above. Each of the form `a = 5` holds
  /// unless an outer join has made `a` NULL.
  ///
  /// @param offset the number of the node's first column
  private List<Expression> fixedUnlessNull(RelNode node, int offset, List<Expression> above) {
    List<RelNode> inputs = new ArrayList<>();
    List<Expression> conjuncts = new ArrayList<>(above);
    flatten(node, offset, inputs, conjuncts);
    Set<Expression> known = new LinkedHashSet<>(Equivalences.withImplied(conjuncts));
    int from = offset;
    for (RelNode input : inputs) {
      int end = from + input.getRowType().getFieldCount();
      if (Trees.unrenamed(input) instanceof Join join
          && !join.getJoinType().generatesNullsOnLeft()) {
        known.addAll(fixedUnlessNull(join.getLeft(), from, List.copyOf(known)));
        if (join.getJoinType() == JoinRelType.LEFT) {
          List<Expression> on = new ArrayList<>();
          addShifted(translator.conjuncts(join.getCondition(), RelTypes.types(join)), from, on);
          int right = from + join.getLeft().getRowType().getFieldCount();
          known.addAll(Equivalences.carriedInto(right, end, List.copyOf(known), on));
        }
      }
      from = end;
    }
    return List.copyOf(known);
  }

  private static Piece truncated(Piece piece, int width) {
    return new Piece(piece.plan(), Arrays.copyOf(piece.positions(), width), piece.rows());
  }

  /// Reduces an outer join whose NULL-padded rows a condition above would drop.
  private static JoinKind narrowed(
      JoinKind kind, List<Expression> conditions, int leftWidth, int width) {
    boolean rejectsRight =
        Each.any(conditions, condition -> rejectsNulls(condition, leftWidth, width));
    boolean rejectsLeft = Each.any(conditions, condition -> rejectsNulls(condition, 0, leftWidth));
    return switch (kind) {
      case LEFT -> rejectsRight ? JoinKind.INNER : kind;
      case RIGHT -> rejectsLeft ? JoinKind.INNER : kind;
      case FULL -> {
        if (rejectsLeft && rejectsRight) {
          yield JoinKind.INNER;
        }
        yield rejectsRight ? JoinKind.RIGHT : rejectsLeft ? JoinKind.LEFT : kind;
      }
      case INNER, SEMI, ANTI, RIGHT_SEMI, RIGHT_ANTI -> kind;
    };
  }

  /// Whether the condition cannot be true when all columns in the range are NULL.
  private static boolean rejectsNulls(Expression condition, int from, int end) {
    return switch (condition) {
      case Call call ->
          call.function().isStrict()
              && Each.any(call.arguments(), argument -> isColumn(argument, from, end));
      case Not not when not.operand() instanceof IsNull isNull ->
          isColumn(isNull.operand(), from, end);
      case Expression.In in -> isColumn(in.operand(), from, end);
      case Expression.Quantified quantified -> isColumn(quantified.array(), from, end);
      default -> false;
    };
  }

  private static boolean isColumn(Expression expression, int from, int end) {
    return expression instanceof Column column && column.index() >= from && column.index() < end;
  }

  /// @param first null = all rows, in any order
  public Piece correlate(
      Correlate correlate,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      @Nullable FirstRows first) {
    int leftWidth = correlate.getLeft().getRowType().getFieldCount();
    JoinKind kind =
        switch (correlate.getJoinType()) {
          case INNER -> JoinKind.INNER;
          case LEFT -> JoinKind.LEFT;
          case SEMI -> JoinKind.SEMI;
          case ANTI -> JoinKind.ANTI;
          default ->
              throw new SqlException(
                  SqlState.FEATURE_NOT_SUPPORTED, "correlation " + correlate.getJoinType());
        };
    List<Expression> leftOwn = new ArrayList<>();
    List<Expression> above = new ArrayList<>();
    for (Expression condition : conditions) {
      (ExpressionTree.touchesOnly(condition, 0, leftWidth) ? leftOwn : above).add(condition);
    }
    Piece left = translator.complete(correlate.getLeft(), leftOwn, null);
    List<Integer> shown = List.copyOf(ExpressionTree.withColumns(needed, above).tailSet(leftWidth));
    Piece right = some(correlate.getRight(), Each.map(shown, column -> column - leftWidth));
    int id = correlate.getCorrelationId().getId();
    SortedSet<Integer> read = ExpressionTree.withColumns(needed, above);
    if (first != null) {
      read = ExpressionTree.withColumns(read, Each.map(first.keys(), FirstRows.Key::value));
    }
    Piece whole = applied(kind, left, right, id, read).filtered(above);
    if (first == null) {
      return whole;
    }
    RowGoals.Choice choice = goals.choose(whole, first);
    FirstRows order = first.prefix(key -> ExpressionTree.touchesOnly(key, 0, leftWidth));
    if (order.keys().isEmpty() == first.keys().isEmpty()
        && order.isRepeatable()
        && !Volatility.isVolatile(correlate.getRight())
        && !Trees.locks(correlate.getRight())
        && choice.isOpen()) {
      Piece ordered =
          translator.complete(correlate.getLeft(), leftOwn, choice.goalFor(order, left.rows()));
      choice.offer(applied(kind, ordered, right, id, read).filtered(above), order.keys().size());
    }
    return choice.best();
  }

  /// These columns of the node, with the types that it declares.
  private Piece some(RelNode node, List<Integer> columns) {
    Piece rows =
        translator
            .translate(node, new TreeSet<>(columns), List.of())
            .exactly(
                columns,
                Each.map(columns, node.getRowType().getFieldNames()::get),
                Each.map(columns, RelTypes.types(node)::get));
    int[] positions = new int[node.getRowType().getFieldCount()];
    Arrays.fill(positions, Piece.ABSENT);
    for (int place = 0; place < columns.size(); place++) {
      positions[columns.get(place)] = place;
    }
    return new Piece(rows.plan(), positions, rows.rows());
  }

  /// @param left has all its columns, in the order in which the right side refers to them
  /// @param read the columns that are read above the join
  private static Piece applied(JoinKind kind, Piece left, Piece right, int id, Set<Integer> read) {
    int width = left.width() + (kind.outputsBothSides() ? right.positions().length : 0);
    Piece shape =
        kind.outputsBothSides()
            ? JoinBuilder.shape(kind, left.shifted(0, width), right.shifted(left.width(), width))
            : left;
    List<OutputColumn> columns = shape.plan().columns();
    int[] positions = shape.positions().clone();
    List<Integer> unread = new ArrayList<>();
    for (int column = 0; column < left.width() && kind.outputsBothSides(); column++) {
      if (!read.contains(column)) {
        unread.add(column);
        positions[column] = Piece.ABSENT;
      }
    }
    PhysicalPlan plan = new Apply(columns, left.plan(), right.plan(), kind, id, unread);
    return new Piece(plan, positions, left.rows() * Math.max(1, right.rows()));
  }
}
