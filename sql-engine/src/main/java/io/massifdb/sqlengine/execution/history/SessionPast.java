package io.massifdb.sqlengine.execution.history;

import io.massifdb.expression.call.HistoryAccess;
import io.massifdb.expression.call.TransactionIds;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What the functions of a session's statements can read of the past.
public final class SessionPast implements HistoryAccess {
  private final SessionContext session;
  private final History history;
  private final PlanExecutor executor;
  private final Supplier<TransactionIds> transactionIds;

  public SessionPast(
      SessionContext session,
      History history,
      PlanExecutor executor,
      Supplier<TransactionIds> transactionIds) {
    this.transactionIds = transactionIds;
    this.session = session;
    this.history = history;
    this.executor = executor;
  }

  @Override
  public Iterator<RecordValue> query(
      Reader reader, String sql, List<SqlType> types, List<@Nullable Object> parameters) {
    return executor.past().query(reader, sql, types, parameters);
  }

  @Override
  public Iterator<RecordValue> rowVersions(long tableId, List<String> key) {
    return new VersionsOfRow(table(tableId), key, executor);
  }

  @Override
  public Iterator<RecordValue> tableChanges(long tableId) {
    return new ChangesOfTable(table(tableId), executor);
  }

  @Override
  public TransactionIds transactionIds() {
    return transactionIds.get();
  }

  private TablePast table(long id) {
    return new TablePast(id, session.databaseId(), session.user(), history, executor.past());
  }
}
