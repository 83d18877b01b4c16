package io.massifdb.execution.journal;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.JournalKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.TransactionId;

/// Leads streams to the journal of a table that may have been published only in the middle of a
/// transaction, so that no committed catalog shows it. The pointers are journal keys under the
/// database's id, which no table has.
public final class JournalPointers {
  private JournalPointers() {}

  public static KeySpan span(long databaseId) {
    return JournalKeys.span(KeyCodec.tablePrefix(databaseId));
  }

  /// @param number tells the pointers of one transaction apart
  public static Key key(long databaseId, TransactionId transaction, int number) {
    return JournalKeys.of(KeyCodec.tablePrefix(databaseId), transaction, 0, number);
  }

  public static byte[] value(long tableId) {
    return KeyCodec.tablePrefix(tableId);
  }

  /// Returns the entries that the pointer's transaction wrote for its table.
  public static KeySpan follow(Change pointer) {
    return JournalKeys.spanOfTransaction(requireNonNull(pointer.value()), pointer.key());
  }
}
