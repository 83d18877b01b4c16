package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.StatementView;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Puts the statement's position and snapshot into the transaction's state while it reads.
final class SuspendedStatement implements StatementView {
  private final TransactionState state;
  private final int position;

  /// Null means the transaction's current snapshot.
  private final @Nullable Timestamp snapshot;

  private final int flushes;
  private boolean closed;

  SuspendedStatement(TransactionState state, boolean locks) {
    this.state = state;
    this.position = state.statementStart;
    // A lock needs the newest version of its row, which a kept snapshot may not show.
    Timestamp present = locks ? null : state.snapshot();
    this.snapshot = state.isolation == IsolationLevel.READ_COMMITTED ? present : null;
    state.hasRead |= !locks; // forbids moving the snapshot unchecked
    this.flushes = state.buffer.flushes();
    state.pin(position);
    if (state.step() > state.statementStep) {
      state.lastingStep = state.step();
    }
  }

  @Override
  public <T extends @Nullable Object> T read(Supplier<T> reads) {
    return readAt(position, reads);
  }

  @Override
  public boolean wasOverwritten(Key key, Transaction transaction) {
    int now = state.buffer.position();
    WriteBuffer.Write newest = state.buffer.visible(key, now);
    if (newest != null || state.buffer.flushes() == flushes) {
      return newest != null && newest.sequence() > position;
    }
    int running = state.statementStart;
    try {
      Supplier<byte @Nullable []> value = () -> transaction.get(key);
      return !Arrays.equals(
          this.<byte @Nullable []>readAt(position, value),
          this.<byte @Nullable []>readAt(now, value));
    } finally {
      state.statementStart = running;
    }
  }

  private <T extends @Nullable Object> T readAt(int seen, Supplier<T> reads) {
    int running = state.statementStart;
    Timestamp kept = state.keptSnapshot;
    BooleanSupplier mayRestart = state.mayRestart;
    long step = state.step();
    boolean explicit = state.locksExplicitly;
    state.locksExplicitly = true;
    state.mayRestart = () -> false;
    state.statementStart = seen;
    state.keptSnapshot = snapshot;
    try {
      return reads.get();
    } finally {
      state.keptSnapshot = kept;
      state.mayRestart = mayRestart;
      state.locksExplicitly = explicit;
      if (state.step() != step) {
        state.lastingStep = state.step();
      }
      state.statementStart = Math.max(running, state.statementStart);
    }
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      state.unpin(position);
    }
  }
}
