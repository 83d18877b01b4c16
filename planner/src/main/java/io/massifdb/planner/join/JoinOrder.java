package io.massifdb.planner.join;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Orders a set of inner joins. Up to a limit it searches for the cheapest tree ([JoinSearch]).
/// Above that it is greedy: it always joins the two connected pieces with the smallest estimated
/// result, so the tree may be bushy, and cross joins come last. That takes quadratic time, which
/// keeps sixty relations cheap.
public final class JoinOrder {
  private final JoinBuilder builder;
  private final CardinalityEstimator estimator;
  private final int searchMax;

  public JoinOrder(JoinBuilder builder, CardinalityEstimator estimator, int searchMax) {
    this.builder = builder;
    this.estimator = estimator;
    this.searchMax = Math.min(searchMax, 12);
  }

  /// @param leaves pieces with the same column numbering and their own conditions applied
  /// @param conjuncts conditions over several leaves
  public Piece order(List<Piece> leaves, List<Expression> conjuncts) {
    List<Expression> open = new ArrayList<>(conjuncts);
    Piece ordered =
        leaves.size() > 1 && leaves.size() <= searchMax
            ? build(
                JoinSearch.cheapest(
                    new JoinGraph(leaves, conjuncts, estimator), builder.lookupPaths()),
                leaves,
                open)
            : greedily(leaves, open);
    if (!open.isEmpty()) {
      throw new AssertionError("join conditions that no join applied: " + open);
    }
    return ordered;
  }

  private Piece build(JoinSearch.Tree tree, List<Piece> leaves, List<Expression> open) {
    return switch (tree) {
      case JoinSearch.Tree.Relation(int number) -> leaves.get(number);
      case JoinSearch.Tree.Joined(JoinSearch.Tree left, JoinSearch.Tree right) ->
          join(build(left, leaves, open), build(right, leaves, open), open);
    };
  }

  private Piece join(Piece left, Piece right, List<Expression> open) {
    List<Expression> applicable = applicable(open, left, right);
    open.removeAll(new HashSet<>(applicable));
    return builder.join(JoinKind.INNER, left, right, applicable);
  }

  private Piece greedily(List<Piece> leaves, List<Expression> open) {
    List<Piece> pieces = new ArrayList<>(leaves);
    while (pieces.size() > 1) {
      int[] pair = cheapest(pieces, open);
      Piece joined = join(pieces.get(pair[0]), pieces.get(pair[1]), open);
      pieces.remove(pair[1]);
      pieces.remove(pair[0]);
      pieces.addFirst(joined);
    }
    return pieces.getFirst();
  }

  private int[] cheapest(List<Piece> pieces, List<Expression> open) {
    int[] best = null;
    double bestRows = Double.MAX_VALUE;
    for (Expression conjunct : open) {
      int[] pair = sides(conjunct, pieces);
      if (pair != null) {
        double left = pieces.get(pair[0]).rows();
        double right = pieces.get(pair[1]).rows();
        double rows =
            isEquality(conjunct)
                ? new JoinGraph(
                        List.of(pieces.get(pair[0]), pieces.get(pair[1])),
                        List.of(conjunct),
                        estimator)
                    .rows(3)
                : left * right;
        // Among joins of one size the one with less work comes first.
        double cost = rows + (left + right) * 0.01;
        if (cost < bestRows) {
          bestRows = cost;
          best = pair;
        }
      }
    }
    return best == null ? smallestTwo(pieces) : best;
  }

  private static boolean isEquality(Expression conjunct) {
    return conjunct instanceof Call call && call.function().name().equals("=");
  }

  /// The two pieces that a condition connects; null when it is not exactly two.
  private static int @org.jspecify.annotations.Nullable [] sides(
      Expression conjunct, List<Piece> pieces) {
    Set<Integer> touched = new LinkedHashSet<>();
    for (int column : ExpressionTree.columns(conjunct)) {
      for (int i = 0; i < pieces.size(); i++) {
        if (pieces.get(i).has(column)) {
          touched.add(i);
          break;
        }
      }
    }
    if (touched.size() != 2) {
      return null;
    }
    List<Integer> pair = new ArrayList<>(touched);
    pair.sort(null);
    return new int[] {pair.get(0), pair.get(1)};
  }

  private static int[] smallestTwo(List<Piece> pieces) {
    int first = -1;
    int second = -1;
    for (int i = 0; i < pieces.size(); i++) {
      double rows = pieces.get(i).rows();
      if (first < 0 || rows < pieces.get(first).rows()) {
        second = first;
        first = i;
      } else if (second < 0 || rows < pieces.get(second).rows()) {
        second = i;
      }
    }
    return new int[] {Math.min(first, second), Math.max(first, second)};
  }

  static List<Expression> applicable(List<Expression> open, Piece left, Piece right) {
    List<Expression> found = new ArrayList<>();
    for (Expression conjunct : open) {
      if (Each.all(
          ExpressionTree.columns(conjunct), column -> left.has(column) || right.has(column))) {
        found.add(conjunct);
      }
    }
    return found;
  }
}
