package io.massifdb.planner.translate;

import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.plan.Conflict;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.type.RelDataTypeField;

/// A leaf of the algebra for the current row of ON CONFLICT DO UPDATE. It replaces the input row
/// over which the assignments were bound.
public final class ConflictRow extends AbstractRelNode {
  private final IntUnaryOperator places;

  /// @param places maps a column to its index in [Conflict#ROW]
  private ConflictRow(RelNode input, IntUnaryOperator places) {
    super(input.getCluster(), input.getCluster().traitSet());
    this.rowType = input.getRowType();
    this.places = places;
  }

  /// Returns the same projection with a [ConflictRow] as its leaf.
  public static Project beneath(Project values, IntUnaryOperator places) {
    return (Project)
        values.copy(
            values.getTraitSet(),
            List.of(
                values.getInput() instanceof Project below
                    ? beneath(below, places)
                    : new ConflictRow(values.getInput(), places)));
  }

  public Piece piece() {
    List<OutputColumn> columns = new ArrayList<>();
    List<Expression> row = new ArrayList<>();
    for (RelDataTypeField field : getRowType().getFieldList()) {
      SqlType type = RelTypes.toSqlType(field.getType());
      columns.add(new OutputColumn(field.getName(), type));
      row.add(new Expression.Correlation(Conflict.ROW, places.applyAsInt(field.getIndex()), type));
    }
    return Piece.identity(new PhysicalPlan.Values(columns, List.of(row)), 1);
  }
}
