package io.massifdb.planner.join;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.Selectivity;
import io.massifdb.planner.piece.LookupTarget;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The relations of a join and the conditions that connect them. For each set of relations that
/// conditions refer to, it holds their selectivity. Sets are bit masks.
final class JoinGraph {
  /// @param relations the relations that the conditions refer to
  /// @param share the selectivity of the conditions
  record Edge(long relations, double share) {}

  /// An equality that supplies a lookup key for a column of a relation.
  ///
  /// @param from the relations that the value needs
  private record Value(int relation, int ordinal, long from) {}

  private final List<Piece> pieces;
  private final List<Edge> edges = new ArrayList<>();
  private final List<Value> values = new ArrayList<>();

  /// @param conjuncts each over columns of two pieces or more
  JoinGraph(List<Piece> pieces, List<Expression> conjuncts, CardinalityEstimator estimator) {
    this.pieces = pieces;
    Map<Long, List<Call>> equalities = new TreeMap<>();
    for (Expression conjunct : conjuncts) {
      long relations = relations(conjunct);
      if (conjunct instanceof Call call && equatesPieces(call)) {
        equalities.computeIfAbsent(relations, _ -> new ArrayList<>()).add(call);
        List<Expression> sides = call.arguments();
        noteValue(sides.get(0), sides.get(1));
        noteValue(sides.get(1), sides.get(0));
      } else {
        edges.add(new Edge(relations, Selectivity.withoutStatistics(conjunct)));
      }
    }
    equalities.forEach((relations, calls) -> {
      double share =
          estimator.equalShare(
              keys(Long.lowestOneBit(relations), calls),
              keys(Long.highestOneBit(relations), calls));
      edges.add(new Edge(relations, share));
    });
  }

  private void noteValue(Expression side, Expression value) {
    int relation = Long.numberOfTrailingZeros(relations(side));
    LookupTarget target = pieces.get(relation).lookup();
    if (target == null) {
      return;
    }
    for (int ordinal : new TreeSet<>(target.ordinals().values())) {
      if (LookupPaths.isKey(side, value.type(), target, ordinal)) {
        values.add(new Value(relation, ordinal, relations(value)));
      }
    }
  }

  /// The ordinals of a relation's columns for which rows of the other relations give a value.
  Set<Integer> given(int relation, long others) {
    Set<Integer> given = new TreeSet<>();
    for (Value value : values) {
      if (value.relation() == relation && (value.from() & ~others) == 0) {
        given.add(value.ordinal());
      }
    }
    return given;
  }

  private long relations(Expression expression) {
    long relations = 0;
    for (int column : ExpressionTree.columns(expression)) {
      relations |= 1L << pieceOf(column);
    }
    return relations;
  }

  private int pieceOf(int column) {
    for (int i = 0; i < pieces.size(); i++) {
      if (pieces.get(i).has(column)) {
        return i;
      }
    }
    throw new AssertionError("no piece carries column " + column);
  }

  /// Whether the call is an equality with each side over a single piece.
  private boolean equatesPieces(Call call) {
    return call.function().name().equals("=")
        && call.arguments().size() == 2
        && Each.all(call.arguments(), side -> Long.bitCount(relations(side)) == 1);
  }

  private CardinalityEstimator.Keys keys(long relation, List<Call> equalities) {
    Piece piece = pieces.get(Long.numberOfTrailingZeros(relation));
    List<Expression> sides = new ArrayList<>();
    for (Call call : equalities) {
      sides.add(call.arguments().get(relations(call.arguments().getFirst()) == relation ? 0 : 1));
    }
    return new CardinalityEstimator.Keys(piece.plan(), piece.map(sides), piece.rows());
  }

  int size() {
    return pieces.size();
  }

  Piece piece(int number) {
    return pieces.get(number);
  }

  /// Returns the estimated rows of the join of a set of relations, which do not depend on the join
  /// order.
  double rows(long relations) {
    Work.checkpoint();
    double rows = 1;
    for (int i = 0; i < pieces.size(); i++) {
      if ((relations & (1L << i)) != 0) {
        rows *= pieces.get(i).rows();
      }
    }
    for (Edge edge : edges) {
      if ((edge.relations() & ~relations) == 0) {
        rows *= edge.share();
      }
    }
    return Math.max(1, rows);
  }

  /// Whether a condition needs both sets and nothing else.
  boolean connects(long left, long right) {
    for (Edge edge : edges) {
      if ((edge.relations() & left) != 0
          && (edge.relations() & right) != 0
          && (edge.relations() & ~(left | right)) == 0) {
        return true;
      }
    }
    return false;
  }
}
