package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What one statement sees, kept for a cursor that reads on after later statements have begun: the
 * transaction's writes up to that statement and, at READ COMMITTED, its snapshot. Confined to the
 * transaction's thread.
 */
public interface StatementView extends AutoCloseable {
  /** Runs reads of the transaction as part of the statement. */
  <T extends @Nullable Object> T read(Supplier<T> reads);

  /**
   * Whether the transaction has written the key after the statement began. Once writes have left
   * the buffer, only a write that changed the value counts.
   */
  boolean wasOverwritten(Key key, Transaction transaction);

  @Override
  void close();
}
