package io.massifdb.execution.operator;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;

/// Errors of values that the gateway computed for a program before it read any row. Such an error
/// counts only if a row reaches the value, and only the range finds that out. The program gets a
/// conversion that fails in place of the value, which nodes of every version can run.
public final class DeferredErrors {
  private static final String MARK = "massif deferred error ";

  private final List<SqlException> errors = new ArrayList<>();

  /// An expression of the type that fails with an error that [#original] recognizes.
  public Expression standIn(SqlException error, SqlType type) {
    // A correlated sub-query binds its program for each outer row.
    if (errors.isEmpty()
        || !errors.getLast().state().equals(error.state())
        || !errors.getLast().message().equals(error.message())) {
      errors.add(error);
    }
    Expression fails =
        new Expression.Cast(
            new Expression.Constant(MARK + (errors.size() - 1), SqlType.TEXT),
            SqlType.BOOLEAN,
            true);
    return new Expression.CaseWhen(
        List.of(new Expression.When(fails, new Expression.Constant(null, type))), null, type);
  }

  /// The error that the failure stands for, or the failure itself.
  public SqlException original(SqlException failure) {
    for (int i = 0; i < errors.size(); i++) {
      if (failure.message().endsWith(MARK + i + '"')) {
        return errors.get(i);
      }
    }
    return failure;
  }
}
