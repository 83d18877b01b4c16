package io.massifdb.expression.call;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the past from within a statement of the present, under today's privileges and policies.
/// The iterators are lazy, and those that hold anything are [ClosableRows].
public interface HistoryAccess {
  /// A role that reads the state at the end of a millisecond since 1970.
  record Reader(String role, long millis) {}

  /// Runs a query as a transaction of that time would.
  Iterator<RecordValue> query(
      Reader reader, String sql, List<SqlType> types, List<@Nullable Object> parameters);

  /// `massif_row_versions`, for the values of a primary key in their text forms.
  Iterator<RecordValue> rowVersions(long tableId, List<String> key);

  /// `massif_table_changes`.
  Iterator<RecordValue> tableChanges(long tableId);

  /// Tells which transactions have ended.
  TransactionIds transactionIds();
}
