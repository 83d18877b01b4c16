package io.massifdb.planner.piece;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.algebra.Leaks;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.sqlfrontend.algebra.SecurityBarrier;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;

/// An input of a join with everything needed to translate it, so that the join can plan it again in
/// a given order or with the values of an outer row. Columns are numbered as in the join.
///
/// @param offset the index of the input's first column
/// @param width the number of columns of all inputs
/// @param carried the needed columns of all inputs
/// @param conditions the conditions over this input alone
public record JoinInput(
    Translator translator,
    RelNode node,
    int offset,
    int width,
    SortedSet<Integer> carried,
    List<Expression> conditions) {

  /// The walk over the algebra, which a join enters again for its inputs.
  public interface Translator {
    /// @param first null = all rows, in any order
    Piece translate(
        RelNode node,
        SortedSet<Integer> needed,
        List<Expression> conditions,
        @Nullable FirstRows first);
  }

  /// Plans a read of all rows.
  ///
  /// @param joining the conditions between the inputs
  public Piece whole(List<Expression> joining) {
    Piece rows = translate(List.of(), null);
    // A lookup tests the join's conditions among those of the table, so there is none behind a
    // security barrier if one of them may leak.
    boolean leaks =
        rows.lookup() != null
            && Trees.anyNode(node, SecurityBarrier.class::isInstance)
            && Each.any(joining, it -> Leaks.mayLeak(it, rows::has));
    return new Piece(
        rows.plan(), rows.positions(), rows.rows(), leaks ? null : rows.lookup(), this);
  }

  /// @param further conditions over this input alone
  /// @param first null = all rows, in any order
  public Piece translate(List<Expression> further, @Nullable FirstRows first) {
    SortedSet<Integer> needed = new TreeSet<>();
    for (int column : carried.subSet(offset, offset + node.getRowType().getFieldCount())) {
      needed.add(column - offset);
    }
    List<Expression> own = new ArrayList<>(conditions);
    own.addAll(further);
    own.replaceAll(it -> ExpressionTree.mapColumns(it, column -> column - offset));
    Piece rows =
        translator.translate(
            node, needed, own, first == null ? null : first.over(column -> column - offset));
    return rows.shifted(offset, width);
  }
}
