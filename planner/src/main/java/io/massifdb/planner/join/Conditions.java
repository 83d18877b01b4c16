package io.massifdb.planner.join;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.piece.Piece;
import java.util.ArrayList;
import java.util.List;

/// The conditions of one join, divided into the equalities between its sides and the rest.
record Conditions(List<Equality> equalities, List<Expression> rest) {
  static Conditions of(List<Expression> conjuncts, Piece left, Piece right) {
    List<Equality> equalities = new ArrayList<>();
    List<Expression> rest = new ArrayList<>();
    for (Expression conjunct : conjuncts) {
      Equality equality = Equality.of(conjunct, left, right);
      if (equality == null) {
        rest.add(conjunct);
      } else {
        equalities.add(equality);
      }
    }
    return new Conditions(equalities, rest);
  }

  List<Expression> all() {
    List<Expression> all = new ArrayList<>(Each.map(equalities, Equality::conjunct));
    all.addAll(rest);
    return all;
  }
}
