package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.ignored.IgnoredOptions;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.nested.NestedStatements;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.authorization.ErrorDetails;
import io.massifdb.sqlengine.statement.cursor.RoutineCursors;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.Savepoints;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.LockNotAvailableException;
import io.massifdb.txnlayer.ProgramFailedException;
import io.massifdb.txnlayer.WriteBufferFullException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The session services that PL/pgSQL programs use.
record PlEnvironment(
    SessionContext session,
    ResultSink results,
    KvTransaction kv,
    CatalogView catalogView,
    Savepoints savepoints,
    PlanExecutor executor,
    NestedStatements nested,
    RoutineCursors cursors,
    Conversions conversions,
    Notices notices) {
  /// The error as a program may see it; null for a conflict, which ends the transaction or
  /// statement.
  @Nullable SqlException visible(RuntimeException failure) {
    if (StatementErrors.isRetryable(failure)
        || !(failure instanceof SqlException
            || failure instanceof ConditionFailedException
            || failure instanceof LockNotAvailableException
            || failure instanceof ProgramFailedException
            || failure instanceof WriteBufferFullException)) {
      return null;
    }
    SqlException error =
        StatementErrors.sql(failure, catalogView.catalog(), EvaluationContext.NONE);
    return ErrorDetails.visible(error, session.user()::rights);
  }

  /// A setting of `plpgsql.*`, which a session has only once it was set.
  String setting(String name, String otherwise) {
    String value = session.settings().find("plpgsql." + name);
    return value == null || value.isEmpty() ? otherwise : value.toLowerCase(Locale.ROOT);
  }

  boolean isOn(String name, boolean otherwise) {
    return !IgnoredOptions.isOff(setting(name, Boolean.toString(otherwise)));
  }
}
