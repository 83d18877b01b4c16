package io.massifdb.sqlengine.execution;

import io.massifdb.expression.call.HistoryAccess;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the functions of a session's statements can read of the past.
final class SessionHistory implements HistoryAccess {
  private final PastReads reads;

  SessionHistory(PastReads reads) {
    this.reads = reads;
  }

  @Override
  public Iterator<RecordValue> query(
      Reader reader, String sql, List<SqlType> types, List<@Nullable Object> parameters) {
    return reads.query(reader, sql, types, parameters);
  }
}
