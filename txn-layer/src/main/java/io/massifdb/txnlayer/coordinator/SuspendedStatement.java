package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.txnlayer.StatementView;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A statement that continues to read in its own [ReadView] after later statements have begun.
final class SuspendedStatement implements StatementView {
  private final Statements statements;
  private final WriteSet writes;
  private final ReadView view;
  private final int flushes;
  private boolean closed;

  /// @param view a result of [Statements#suspend]
  SuspendedStatement(Statements statements, WriteSet writes, ReadView view) {
    this.statements = statements;
    this.writes = writes;
    this.view = view;
    this.flushes = writes.flushes();
  }

  @Override
  public <T extends @Nullable Object> T read(Supplier<T> reads) {
    return statements.resume(view, reads);
  }

  @Override
  public boolean wasOverwritten(Key key, Transaction transaction) {
    int now = writes.position();
    WriteBuffer.Write newest = writes.visible(key, now);
    if (newest != null || writes.flushes() == flushes) {
      return newest != null && newest.sequence() > view.position();
    }
    Supplier<byte @Nullable []> value = () -> transaction.reads().get(key);
    return !Arrays.equals(
        statements.<byte @Nullable []>peek(view, value),
        statements.<byte @Nullable []>peek(view.at(now), value));
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      statements.release(view);
    }
  }
}
