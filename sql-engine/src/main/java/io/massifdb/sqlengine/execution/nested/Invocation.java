package io.massifdb.sqlengine.execution.nested;

import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.txnlayer.EnclosingStatement;
import org.jspecify.annotations.Nullable;

/**
 * One call of a routine, which decides what its statements see. Each statement of a volatile
 * routine sees all that was written before it. All statements of another routine see what the
 * statement sees that called it. A call that runs no statement does not touch the transaction.
 */
final class Invocation implements AutoCloseable {
  final @Nullable Invocation caller;
  final int depth;
  final boolean readOnly;
  final boolean mayCommit;

  /** One of its statements is computing rows. */
  boolean inStatement;

  private final SessionTransaction transaction;
  private @Nullable EnclosingStatement enclosing;
  private boolean hasView;

  Invocation(
      @Nullable Invocation caller,
      boolean readOnly,
      boolean mayCommit,
      SessionTransaction transaction) {
    this.caller = caller;
    this.depth = caller == null ? 1 : caller.depth + 1;
    this.readOnly = readOnly;
    this.mayCommit = mayCommit;
    this.transaction = transaction;
  }

  void beforeStatement() {
    if (!readOnly) {
      enclose();
    } else if (!hasView) {
      hasView = true;
      if (caller != null && !caller.inStatement) {
        caller.beginExpression();
      }
    }
  }

  /** Keeps the view of the caller, before a statement takes its own. */
  void enclose() {
    if (enclosing == null) {
      enclosing = transaction.open().enclose();
    }
  }

  /** An expression that was evaluated without a statement turns out to read tables. */
  private void beginExpression() {
    beforeStatement();
    if (!readOnly) {
      transaction.open().beginStatement();
    }
  }

  /** Gives the caller its view back. */
  @Override
  public void close() {
    EnclosingStatement open = enclosing;
    enclosing = null;
    if (open != null) {
      open.close();
    }
  }
}
