package io.massifdb.planner.join;

import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.access.FirstRows;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.translate.Barriers;
import io.massifdb.planner.translate.Piece;
import io.massifdb.planner.translate.RelTranslator;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;

/// An input of a join with all that is needed to translate it, so that the join can ask for it
/// again: in an order, or with the values of an outer row. Columns count as in the join.
///
/// @param offset the place of the input's first column
/// @param width the number of columns of all inputs
/// @param carried the columns of all inputs that are needed
/// @param conditions those over this input alone
public record JoinInput(
    RelTranslator translator,
    RelNode node,
    int offset,
    int width,
    SortedSet<Integer> carried,
    List<Expression> conditions) {

  /// All rows.
  ///
  /// @param joining the conditions between the inputs
  Piece whole(List<Expression> joining) {
    Piece rows = Barriers.joined(translate(List.of(), null), node, joining);
    return new Piece(rows.plan(), rows.positions(), rows.rows(), rows.lookup(), this);
  }

  /// @param further conditions over this input alone
  /// @param first null = all rows, in any order
  Piece translate(List<Expression> further, @Nullable FirstRows first) {
    SortedSet<Integer> needed = new TreeSet<>();
    for (int column : carried.subSet(offset, offset + node.getRowType().getFieldCount())) {
      needed.add(column - offset);
    }
    List<Expression> own = new ArrayList<>(conditions);
    own.addAll(further);
    own.replaceAll(it -> ExpressionTree.mapColumns(it, column -> column - offset));
    Piece rows =
        first == null
            ? translator.translate(node, needed, own)
            : translator.first(node, needed, own, first.over(column -> column - offset));
    return rows.shifted(offset, width);
  }
}
