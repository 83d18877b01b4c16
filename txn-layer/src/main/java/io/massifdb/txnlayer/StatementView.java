package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Preserves what one statement sees, for a cursor that continues after later statements have
/// begun: the transaction's writes before that statement and, at READ COMMITTED, its snapshot.
/// Confined to the transaction's thread.
public interface StatementView extends AutoCloseable {
  /// Runs reads as part of the suspended statement.
  <T extends @Nullable Object> T read(Supplier<T> reads);

  /// Returns whether the transaction has written the key since the statement began. After a flush,
  /// only a write that changed the value is detected.
  boolean wasOverwritten(Key key, Transaction transaction);

  @Override
  void close();
}
