package io.massifdb.sqlengine.transaction;

import io.massifdb.sqlfrontend.tree.Utility.TransactionModes;
import io.massifdb.txnlayer.IsolationLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Whether a session has a transaction, and of which kind.
///
/// - IDLE becomes IMPLICIT with a statement, and IDLE again at Sync or at the end of the query
///   text.
/// - IDLE or IMPLICIT becomes BLOCK with BEGIN.
/// - BLOCK becomes FAILED on an error.
/// - FAILED becomes IDLE with ROLLBACK or COMMIT, and BLOCK with ROLLBACK TO.
public final class BlockStatus {
  private final Characteristics characteristics;
  private final Nesting nesting;
  private final List<Consumer<Boolean>> endListeners = new ArrayList<>();
  private State state = State.IDLE;
  private long beganMicros;

  private boolean changesDefinitions;

  private enum State {
    IDLE,
    IMPLICIT,
    BLOCK,
    FAILED
  }

  BlockStatus(Characteristics characteristics, Nesting nesting) {
    this.characteristics = characteristics;
    this.nesting = nesting;
  }

  public boolean isIdle() {
    return state == State.IDLE;
  }

  public boolean isImplicit() {
    return state == State.IMPLICIT;
  }

  public boolean isFailed() {
    return state == State.FAILED;
  }

  /// Whether the client has sent BEGIN, and no statement has failed since.
  boolean isExplicit() {
    return state == State.BLOCK;
  }

  /// Whether the running statement belongs to a routine.
  public boolean isNested() {
    return nesting.isNested();
  }

  /// A statement of a routine counts as being in a block, since it is never its whole transaction.
  public boolean inBlock() {
    return isExplicit() || isFailed() || isNested();
  }

  public Repetition repetition() {
    return nesting.repetition();
  }

  public char protocolStatus() {
    return switch (state) {
      case IDLE, IMPLICIT -> 'I';
      case BLOCK -> 'T';
      case FAILED -> 'E';
    };
  }

  /// Whether a later write of this transaction would fail if another changed a row that is read
  /// now.
  public boolean mayConflictLater() {
    return isExplicit()
        && !characteristics.isReadOnly()
        && characteristics.isolation() != IsolationLevel.READ_COMMITTED;
  }

  /// Returns `now()`: the time of the first statement that asks for it or that leaves a block open.
  public long beganMicros(long statementMicros) {
    if (isIdle()) {
      return statementMicros;
    }
    if (beganMicros == 0) {
      beganMicros = statementMicros;
    }
    return beganMicros;
  }

  /// Opens an implicit transaction unless something is open.
  public void ensure() {
    if (isIdle()) {
      state = State.IMPLICIT;
      characteristics.useDefaults();
    }
  }

  /// Marks an implicit transaction that has not begun as read-only, so that it takes no part in
  /// conflicts.
  public void readOnlyHint() {
    if (isImplicit()) {
      characteristics.hintReadOnly();
    }
  }

  /// Runs BEGIN. Earlier statements of the same query text become part of the block.
  public void beginBlock(TransactionModes modes) {
    ensure();
    state = State.BLOCK;
    characteristics.setModes(modes);
  }

  /// Marks an open block as failed. Returns false, and changes nothing, in any other state.
  boolean failBlock() {
    if (!isExplicit()) {
      return false;
    }
    state = State.FAILED;
    return true;
  }

  /// A rollback to a savepoint has ended the failed state.
  void resumeBlock() {
    state = State.BLOCK;
  }

  /// Adds a listener that is told, at the end of each transaction, whether it committed.
  public void onEnd(Consumer<Boolean> listener) {
    endListeners.add(listener);
  }

  /// Tells the listeners while the transaction's catalog and locks are still in place.
  void announceEnd(boolean committed) {
    for (int i = 0; !isIdle() && i < endListeners.size(); i++) {
      endListeners.get(i).accept(committed);
    }
  }

  /// Notes a change of a definition outside the catalog, which needs the session when it commits.
  public void markDefinitionChange() {
    changesDefinitions = true;
  }

  public boolean changesDefinitions() {
    return changesDefinitions;
  }

  void forgetAttempt() {

    changesDefinitions = false;
  }

  void end() {
    state = State.IDLE;
    beganMicros = 0;
  }
}
