package io.massifdb.execution.journal;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.JournalKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.TransactionId;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Leads streams to the journal of a table that may have been published only in the middle of a
/// transaction, so that no committed catalog shows it.
public final class JournalPointers {
  /// The pointers are journal keys under an id that no object has, so no backup holds them.
  private static final byte[] PREFIX = KeyCodec.tablePrefix(StorageId.ungrouped(7));

  public static final KeySpan SPAN = JournalKeys.span(PREFIX);

  private JournalPointers() {}

  /// @param number tells the pointers of one transaction apart
  public static Key key(TransactionId transaction, int number) {
    return JournalKeys.of(PREFIX, transaction, 0, number);
  }

  public static byte[] value(long databaseId, StorageId table) {
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(databaseId).putLong(table.value()).array();
  }

  /// Returns the entries that the pointer's transaction wrote for its table, or null if the table
  /// is in another database.
  public static @Nullable KeySpan follow(Change pointer, long databaseId) {
    ByteBuffer value = ByteBuffer.wrap(requireNonNull(pointer.value()));
    return value.getLong() == databaseId
        ? JournalKeys.spanOfTransaction(
            KeyCodec.tablePrefix(new StorageId(value.getLong())), pointer.key())
        : null;
  }
}
