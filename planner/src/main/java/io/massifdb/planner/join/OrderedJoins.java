package io.massifdb.planner.join;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.planner.cost.PlanCosts;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.piece.RowGoals;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.RowBounds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/// Plans inner joins for their first rows. One input leads in the wanted order, and the others are
/// joined in ways that keep it, so that the plan can stop early.
public final class OrderedJoins {
  /// Without an order every input could lead; in larger joins that search takes too long.
  private static final int UNORDERED_INPUTS_MAX = 8;

  private final JoinBuilder builder;
  private final JoinOrder order;
  private final RowGoals.Choice choice;
  private final FirstRows first;
  private final List<Expression> joining;
  private final List<Expression> constant;

  /// @param joining the conditions between inputs
  /// @param constant the conditions without columns
  public OrderedJoins(
      JoinBuilder builder,
      JoinOrder order,
      RowGoals.Choice choice,
      FirstRows first,
      List<Expression> joining,
      List<Expression> constant) {
    this.builder = builder;
    this.order = order;
    this.choice = choice;
    this.first = first;
    this.joining = joining;
    this.constant = constant;
  }

  public Piece best(List<Piece> inputs) {
    for (int i = 0; i < inputs.size(); i++) {
      List<Piece> others = new ArrayList<>(inputs);
      Piece leader = others.remove(i);
      FirstRows own = first.map(key -> equivalent(key, leader)).prefix(key -> isKeyOf(key, leader));
      if (first.keys().isEmpty() ? inputs.size() <= UNORDERED_INPUTS_MAX : !own.keys().isEmpty()) {
        lead(leader, own, others);
        if (!own.keys().isEmpty()) {
          leadBehindSingleRows(leader, own, others);
          pickForEachRow(leader, own, others);
        }
      }
    }
    return choice.best();
  }

  public static boolean isKeyOf(Expression key, Piece piece) {
    return Equality.isOf(key, piece) && !ExpressionTree.isVolatile(key);
  }

  /// A column of the leader that the join makes equal to the key, or else the key.
  private Expression equivalent(Expression key, Piece leader) {
    if (key instanceof Column column && !leader.has(column.index())) {
      for (Expression conjunct : joining) {
        Column other = Equivalences.equalColumn(conjunct, column);
        if (other != null && leader.has(other.index())) {
          return other;
        }
      }
    }
    return key;
  }

  private void lead(Piece leader, FirstRows own, List<Piece> others) {
    if (choice.isOpen() && !Each.any(others, other -> mustFollow(leader, other))) {
      FirstRows goal = choice.goalFor(own, leader.rows());
      Piece leading = requireNonNull(leader.input()).translate(List.of(), goal);
      offer(leading, own, others, new ArrayList<>(joining));
    }
  }

  /// A join that tests all pairs of each key is quick only if it soon finds its rows. So an input
  /// does not lead if only its own index can spare these tests.
  private boolean mustFollow(Piece input, Piece other) {
    List<Expression> between = JoinOrder.applicable(joining, input, other);
    return builder.needsSearch(/* left= */ other, /* right= */ input, between)
        && !builder.needsSearch(/* left= */ input, /* right= */ other, between);
  }

  /// Inputs of at most one row do not affect the order. They are joined first, so that their values
  /// restrict the leading input, as in `WHERE author = (SELECT …) ORDER BY created`.
  private void leadBehindSingleRows(Piece leader, FirstRows own, List<Piece> others) {
    List<Piece> single = Each.filter(others, it -> RowBounds.isAtMostOne(it.plan()));
    if (single.isEmpty() || !choice.isOpen()) {
      return;
    }
    List<Expression> open = new ArrayList<>(joining);
    Piece outer = joined(single, open);
    List<Expression> conditions = take(open, outer, leader);
    FirstRows goal = choice.goalFor(own, builder.rows(JoinKind.INNER, outer, leader, conditions));
    Piece leading = builder.forEachRow(JoinKind.INNER, outer, leader, conditions, goal);
    if (leading != null) {
      offer(leading, own, Each.filter(others, it -> !RowBounds.isAtMostOne(it.plan())), open);
    }
  }

  /// Offers a plan that takes the first matches of each row of the other inputs, which include the
  /// join's first rows. For example, the newest posts of some authors are among the newest posts of
  /// each.
  private void pickForEachRow(Piece leader, FirstRows own, List<Piece> others) {
    boolean mayPay =
        first.limit() != null
            && first.isRepeatable()
            && own.keys().size() == first.keys().size()
            && !Each.any(constant, ExpressionTree::isVolatile)
            && Each.any(others, it -> it.rows() * PlanCosts.READ < choice.costMax());
    if (!mayPay || !choice.isOpen()) {
      return;
    }
    List<Expression> open = new ArrayList<>(joining);
    Piece outer = joined(others, open);
    Piece candidates = builder.forEachRow(JoinKind.INNER, outer, leader, open, own.fromStart());
    if (candidates != null) {
      choice.offerCandidates(candidates.filtered(constant));
    }
  }

  /// Joins some inputs in the cheapest way, and removes their conditions from the open ones.
  private Piece joined(List<Piece> inputs, List<Expression> open) {
    List<Expression> among =
        Each.filter(
            open,
            it ->
                Each.all(
                    ExpressionTree.columns(it),
                    column -> Each.any(inputs, input -> input.has(column))));
    open.removeAll(new HashSet<>(among));
    return order.order(inputs, among);
  }

  private static List<Expression> take(List<Expression> open, Piece left, Piece right) {
    List<Expression> applicable = JoinOrder.applicable(open, left, right);
    open.removeAll(new HashSet<>(applicable));
    return applicable;
  }

  private void offer(Piece leading, FirstRows own, List<Piece> others, List<Expression> open) {
    List<Piece> rest = new ArrayList<>(others);
    Piece joined = leading;
    while (joined != null && !rest.isEmpty()) {
      Piece next = rest.remove(mostSelective(joined, rest, open));
      double wanted = choice.goalFor(own, joined.rows()).count();
      joined =
          builder.streamed(JoinKind.INNER, joined, next, take(open, joined, next), false, wanted);
    }
    if (joined != null) {
      choice.offer(joined.filtered(constant), own.keys().size());
    }
  }

  /// The place of the input whose join leaves the fewest rows for the later ones.
  private int mostSelective(Piece joined, List<Piece> inputs, List<Expression> open) {
    int best = 0;
    double fewest = Double.POSITIVE_INFINITY;
    for (int i = 0; i < inputs.size(); i++) {
      List<Expression> conditions = JoinOrder.applicable(open, joined, inputs.get(i));
      double rows = builder.rows(JoinKind.INNER, joined, inputs.get(i), conditions);
      if (rows < fewest) {
        best = i;
        fewest = rows;
      }
    }
    return best;
  }
}
