package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.EnclosingStatement;
import io.massifdb.txnlayer.IsolationLevel;
import org.jspecify.annotations.Nullable;

/// Saves the statement's part of the transaction's state, and restores it when closed.
final class SavedStatement implements EnclosingStatement {
  private final TransactionState state;
  private final int position;
  private final long step;
  private final boolean hasRead;
  private final boolean first;
  private final boolean locksExplicitly;
  private final @Nullable Timestamp snapshot;

  SavedStatement(TransactionState state) {
    this.state = state;
    this.position = state.statementStart;
    this.step = state.statementStep;
    this.hasRead = state.statementHasRead;
    this.first = state.inFirstStatement;
    this.locksExplicitly = state.locksExplicitly;
    this.snapshot =
        state.isolation == IsolationLevel.READ_COMMITTED ? state.snapshot() : state.keptSnapshot;
    state.ahead.end();
    state.pin(position);
  }

  @Override
  public void close() {
    state.ahead.end();
    state.unpin(position);
    state.statementStart = position;
    state.statementStep = step;
    state.statementHasRead |= hasRead;
    state.inFirstStatement = first;
    state.locksExplicitly = locksExplicitly;
    state.keptSnapshot = snapshot;
  }
}
