package io.massifdb.execution.operator;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;

/// Defers errors of values that the gateway computed for a scan program before reading any row.
/// Such an error must be raised only if a row reaches the value, which only the range can tell. So
/// the value is replaced by a cast that fails, which nodes of every version can run.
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

  public SqlException original(SqlException failure) {
    for (int i = 0; i < errors.size(); i++) {
      if (failure.message().endsWith(MARK + i + '"')) {
        return errors.get(i);
      }
    }
    return failure;
  }
}
