package io.massifdb.expression;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `CASE random() … WHEN a … WHEN b …` draws once for a row. Each condition has a copy of the
/// operand, marked by a function; this computes it, and gives the choice a batch with the values as
/// its last column.
public final class CaseOperand extends CompiledExpression {
  public static final String FUNCTION = "massif_case_operand";

  private final CompiledExpression operand;
  private final CompiledExpression choice;

  CaseOperand(CompiledExpression operand, CompiledExpression choice) {
    super(choice.type());
    this.operand = operand;
    this.choice = choice;
  }

  static void register(FunctionRegistry registry) {
    registry.lax(FUNCTION + "(anyelement) anyelement", (a, _) -> a[0]).with(Function.Flag.VOLATILE);
  }

  /// The mark in one of these; that of another CASE within does not count.
  static Expression.@Nullable Call in(List<Expression> conditions) {
    for (Expression condition : conditions) {
      if (condition instanceof Expression.Call call && call.function().name().equals(FUNCTION)) {
        return call;
      }
      Expression.Call found =
          condition instanceof Expression.CaseWhen ? null : in(condition.children());
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /// What stands for the operand in the conditions.
  static CompiledExpression value(SqlType type) {
    return new CompiledExpression(type) {
      @Override
      Vector evaluate(Rows rows, EvaluationContext context) {
        Vector[] columns = rows.batch().columns();
        return columns[columns.length - 1];
      }
    };
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    Vector[] given = rows.batch().columns();
    Vector[] columns = Arrays.copyOf(given, given.length + 1);
    columns[given.length] = operand.evaluate(rows, context);
    return choice.evaluate(
        new Batch(rows.batch().rowCount(), columns, rows.selection(), rows.count()), context);
  }
}
