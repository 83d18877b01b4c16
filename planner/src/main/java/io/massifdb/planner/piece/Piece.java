package io.massifdb.planner.piece;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.cost.Selectivity;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.scalar.Calls;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A part of the plan under construction, with a map from the columns of its logical node to the
/// plan's output. Only needed columns are carried, in any order.
///
/// @param positions for each logical column its index in the plan's output, or [#ABSENT] if it is
///   not carried
/// @param rows the estimated number of rows
/// @param lookup set if the piece is a plain table read, which a join may replace by lookups
/// @param input set if the piece is an input of a join, which may plan it again for its own rows
public record Piece(
    PhysicalPlan plan,
    int[] positions,
    double rows,
    @Nullable LookupTarget lookup,
    @Nullable JoinInput input) {
  public static final int ABSENT = -1;

  public Piece(PhysicalPlan plan, int[] positions, double rows) {
    this(plan, positions, rows, null);
  }

  public Piece(PhysicalPlan plan, int[] positions, double rows, @Nullable LookupTarget lookup) {
    this(plan, positions, rows, lookup, null);
  }

  public static Piece identity(PhysicalPlan plan, double rows) {
    int[] positions = new int[plan.columns().size()];
    Arrays.setAll(positions, i -> i);
    return new Piece(plan, positions, rows);
  }

  public int width() {
    return plan.columns().size();
  }

  public boolean has(int column) {
    return positions[column] != ABSENT;
  }

  public int position(int column) {
    if (positions[column] == ABSENT) {
      throw new AssertionError("column " + column + " is not carried");
    }
    return positions[column];
  }

  /// Rewrites logical columns as the plan's columns.
  public Expression map(Expression expression) {
    return ExpressionTree.mapColumns(expression, this::position);
  }

  public List<Expression> map(List<Expression> expressions) {
    return Each.map(expressions, this::map);
  }

  /// Renumbers the logical columns for a node in which they start at `offset`.
  public Piece shifted(int offset, int width) {
    int[] shifted = new int[width];
    Arrays.fill(shifted, ABSENT);
    System.arraycopy(positions, 0, shifted, offset, positions.length);
    return new Piece(plan, shifted, rows, lookup == null ? null : lookup.shifted(offset));
  }

  public Piece exactly(List<Integer> columns, List<String> names, List<SqlType> types) {
    List<OutputColumn> output = new ArrayList<>();
    List<Expression> projections = new ArrayList<>();
    boolean same = columns.size() == width();
    for (int i = 0; i < columns.size(); i++) {
      int position = position(columns.get(i));
      SqlType type = plan.columns().get(position).type();
      Expression column = new Expression.Column(position, type);
      Expression converted = Calls.castTo(column, types.get(i));
      projections.add(converted);
      output.add(new OutputColumn(names.get(i), types.get(i)));
      same &= position == i && converted.equals(column);
    }
    boolean named = plan.columns().equals(output);
    PhysicalPlan exact = same && named ? plan : new Compute(output, plan, null, projections);
    return identity(exact, rows);
  }

  /// Tests conditions on top of this piece.
  public Piece filtered(List<Expression> conditions) {
    Expression condition = ExpressionTree.and(map(conditions));
    if (condition == null) {
      return this;
    }
    double left = Math.max(1, rows * Selectivity.withoutStatistics(condition));
    return new Piece(new Compute(plan.columns(), plan, condition, null), positions, left);
  }

  /// Returns the cost of reading the relation by itself.
  public double scanCost() {
    return lookup == null ? rows : JoinCosts.scan(plan, lookup.scanCost());
  }
}
