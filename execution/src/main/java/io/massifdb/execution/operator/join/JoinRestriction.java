package io.massifdb.execution.operator.join;

import io.massifdb.execution.operator.Restrictable;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.planner.plan.JoinKind;
import java.util.List;

/// Pushes a key filter on a join's output down to its inputs ([Restrictable]).
///
/// @param leftWidth the number of the left input's columns
/// @param leftKeys over the left input
/// @param rightKeys over the right input alone; in a joined row, each equals the left key at the
///   same index
record JoinRestriction(
    JoinKind kind, int leftWidth, List<Expression> leftKeys, List<Expression> rightKeys) {

  void restrict(int column, KeyFilter keys, Restrictable left, Restrictable right) {
    boolean ofRight = kind.outputsRightOnly() || column >= leftWidth;
    if (!mayLeaveOut(ofRight)) {
      return;
    }
    int own = column >= leftWidth && !kind.outputsRightOnly() ? column - leftWidth : column;
    (ofRight ? right : left).restrict(own, keys);
    if (kind == JoinKind.INNER || kind == JoinKind.SEMI || kind == JoinKind.RIGHT_SEMI) {
      restrictPartners(ofRight, own, keys, ofRight ? left : right);
    }
  }

  /// Whether dropping rows from this side removes only their own output rows and changes no others.
  private boolean mayLeaveOut(boolean ofRight) {
    return switch (kind) {
      case INNER -> true;
      case LEFT, SEMI, ANTI -> !ofRight;
      case RIGHT, RIGHT_SEMI, RIGHT_ANTI -> ofRight;
      case FULL -> false;
    };
  }

  private void restrictPartners(boolean ofRight, int own, KeyFilter keys, Restrictable other) {
    List<Expression> ownKeys = ofRight ? rightKeys : leftKeys;
    List<Expression> otherKeys = ofRight ? leftKeys : rightKeys;
    for (int i = 0; i < ownKeys.size(); i++) {
      if (ownKeys.get(i) instanceof Column column
          && column.index() == own
          && otherKeys.get(i) instanceof Column partner) {
        other.restrict(partner.index(), keys);
      }
    }
  }
}
