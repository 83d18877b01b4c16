package io.massifdb.execution.write.fastpath;

import static java.util.Objects.requireNonNullElse;

import io.massifdb.execution.operator.ValuesRecognizer;
import io.massifdb.execution.operator.WideRows;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.Insert;
import io.massifdb.planner.plan.PhysicalPlan.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Turns many runs of an INSERT of one row into one INSERT whose input is their parameters.
public final class VectorInsert {
  /// Functions that prevent merging, because all rows would get the time of one statement.
  private static final Set<String> STATEMENT_TIMES =
      Set.of("statement_timestamp", "follower_read_timestamp");

  /// The only effect that a run may have.
  private static final Set<String> DRAWS = Set.of("nextval");

  private final Insert insert;
  private final List<OutputColumn> parameters;
  private final List<Expression> row;

  private VectorInsert(Insert insert, List<SqlType> parameterTypes, List<Expression> cells) {
    this.insert = insert;
    this.parameters = Each.map(parameterTypes, type -> new OutputColumn("parameter", type));
    this.row = Each.map(cells, VectorInsert::overColumns);
  }

  /// Returns null unless one INSERT succeeds exactly when all the runs do, and stores and returns
  /// the same.
  public static @Nullable VectorInsert of(PhysicalPlan plan, List<SqlType> parameterTypes) {
    if (!(plan instanceof Insert insert) || insert.conflict() != null) {
      return null;
    }
    Values values = ValuesRecognizer.of(insert.input());
    if (values == null || values.rows().size() != 1) {
      return null;
    }
    List<Expression> cells = values.rows().getFirst();
    // Within one statement a row may refer to a later one, but not across statements.
    boolean mayReferToItself =
        Each.any(
            insert.references(),
            it -> it.partitions() != null || it.parent().tableId() == insert.table().tableId());
    return !mayReferToItself
            && PipelinedPlans.storesHarmlessly(insert)
            && Each.all(insert.table().indexes(), it -> it.state().isPublic() && !it.excludes())
            && !WideRows.mayWiden(cells)
            && !Each.any(cells, it -> ExpressionTree.any(it, node -> isUnfit(node, parameterTypes)))
            && drawsAtMostOnce(cells, insert.row())
            && Each.all(insert.row(), VectorInsert::isSameForAllRuns)
            && Each.all(insert.checks(), it -> isSameForAllRuns(it.condition()))
            && Each.all(
                requireNonNullElse(insert.returning(), List.of()), VectorInsert::isSameForAllRuns)
        ? new VectorInsert(insert, parameterTypes, cells)
        : null;
  }

  private static boolean isUnfit(Expression node, List<SqlType> types) {
    return node instanceof Expression.Parameter parameter
        ? !parameter.type().sameKind(types.get(parameter.index()))
        : isStatementTime(node);
  }

  /// A vector is computed column by column, so two effects would come in another order.
  private static boolean drawsAtMostOnce(List<Expression> cells, List<Expression> row) {
    List<Expression> effects = new ArrayList<>();
    cells.forEach(it -> addEffects(it, effects));
    row.forEach(it -> addEffects(it, effects));
    return effects.isEmpty()
        || (effects.size() == 1
            && effects.getFirst() instanceof Expression.Call call
            && RoutineFunctions.idOf(call.function()) == 0
            && DRAWS.contains(call.function().name()));
  }

  private static void addEffects(Expression expression, List<Expression> effects) {
    if (PipelinedPlans.mayHaveEffect(expression)) {
      effects.add(expression);
    }
    expression.children().forEach(it -> addEffects(it, effects));
  }

  private static boolean isStatementTime(Expression node) {
    return node instanceof Expression.Call call && STATEMENT_TIMES.contains(call.function().name());
  }

  private static boolean isSameForAllRuns(Expression expression) {
    return !ExpressionTree.any(
        expression, node -> node instanceof Expression.Parameter || isStatementTime(node));
  }

  private static Expression overColumns(Expression cell) {
    return ExpressionTree.transform(
        cell,
        node ->
            node instanceof Expression.Parameter(int index, SqlType type)
                ? new Expression.Column(index, type)
                : node);
  }

  public Insert plan(List<List<@Nullable Object>> runs) {
    Values given = new Values(parameters, Each.map(runs, this::constants));
    return new Insert(
        insert.columns(),
        new Compute(insert.input().columns(), given, null, row),
        insert.table(),
        insert.row(),
        insert.checks(),
        insert.generated(),
        insert.references(),
        insert.referenced(),
        null,
        insert.returning(),
        insert.duties());
  }

  private List<Expression> constants(List<@Nullable Object> values) {
    List<Expression> constants = new ArrayList<>(parameters.size());
    for (int i = 0; i < parameters.size(); i++) {
      constants.add(new Expression.Constant(values.get(i), parameters.get(i).type()));
    }
    return constants;
  }
}
