package io.massifdb.txnlayer.coordinator;

/// Numbers a transaction's locks and guards in the order in which they are taken, so that undoing
/// work can drop exactly those that it took. Confined to the transaction's thread.
final class Steps {
  private long current;
  private long lastUndoPoint;

  /// Locks and guards up to this step are never released early, because a cursor may still return
  /// their rows.
  private long lasting;

  long next() {
    return ++current;
  }

  long current() {
    return current;
  }

  /// Returns the current step and marks it as one that a rollback may return to.
  long markUndoPoint() {
    lastUndoPoint = current;
    return current;
  }

  /// Returns the last step at which a statement began or a savepoint was set.
  long lastUndoPoint() {
    return lastUndoPoint;
  }

  /// If anything was taken after the step, makes all that is held now last until the end.
  void keepIfAnySince(long step) {
    if (current > step) {
      lasting = current;
    }
  }

  /// Returns how far an undo to the step may go back.
  long undoableTo(long step) {
    return Math.max(step, lasting);
  }
}
