package io.massifdb.execution.write.fastpath;

import io.massifdb.execution.operator.ValuesRecognizer;
import io.massifdb.execution.operator.WideRows;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.OutputColumn;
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

  private final Insert insert;
  private final List<OutputColumn> parameters;
  private final List<Expression> row;

  private VectorInsert(Insert insert, List<SqlType> parameterTypes, List<Expression> cells) {
    this.insert = insert;
    this.parameters = Each.map(parameterTypes, type -> new OutputColumn("parameter", type));
    this.row = Each.map(cells, VectorInsert::overColumns);
  }

  /// Returns null unless one INSERT succeeds exactly when all the runs do, and stores the same.
  ///
  /// @param insert one that [PipelinedPlans#mayShareOperators]
  public static @Nullable VectorInsert of(Insert insert, List<SqlType> parameterTypes) {
    Values values = ValuesRecognizer.of(insert.input());
    if (values == null || values.rows().size() != 1 || insert.returning() != null) {
      return null;
    }
    List<Expression> cells = values.rows().getFirst();
    // Within one statement a row may refer to a later one, but not across statements.
    boolean mayReferToItself =
        Each.any(
            insert.references(),
            it -> it.partitions() != null || it.parent().tableId() == insert.table().tableId());
    return !mayReferToItself
            && !WideRows.mayWiden(cells)
            && Each.all(cells, it -> isParameter(it, parameterTypes) || isSameForAllRuns(it))
            && Each.all(insert.checks(), it -> isSameForAllRuns(it.condition()))
        ? new VectorInsert(insert, parameterTypes, cells)
        : null;
  }

  /// Only plain parameters qualify. The number of runs is limited by parameter size, and other
  /// expressions could make a row far larger.
  private static boolean isParameter(Expression cell, List<SqlType> types) {
    return switch (cell) {
      case Expression.Parameter parameter ->
          parameter.type().sameKind(types.get(parameter.index()));
      case Expression.Cast cast -> isParameter(cast.operand(), types);
      default -> false;
    };
  }

  private static boolean isSameForAllRuns(Expression expression) {
    return !ExpressionTree.any(
        expression,
        node ->
            node instanceof Expression.Parameter
                || (node instanceof Expression.Call call
                    && STATEMENT_TIMES.contains(call.function().name())));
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
        null,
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
