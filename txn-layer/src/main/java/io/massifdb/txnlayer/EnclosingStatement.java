package io.massifdb.txnlayer;

import io.massifdb.kvapi.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * A statement in the middle of which others run, as those of a routine that it calls. They see its
 * writes so far. When this is closed it goes on with what it saw before: none of their writes and,
 * at READ COMMITTED, its own snapshot. Confined to the transaction's thread.
 */
public final class EnclosingStatement implements AutoCloseable {
  private final TransactionState state;
  private final int position;
  private final long step;
  private final boolean hasRead;
  private final boolean first;
  private final boolean locksExplicitly;
  private final @Nullable Timestamp snapshot;

  EnclosingStatement(TransactionState state) {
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
