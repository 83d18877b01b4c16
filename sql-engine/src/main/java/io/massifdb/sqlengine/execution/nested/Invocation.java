package io.massifdb.sqlengine.execution.nested;

import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.txnlayer.EnclosingStatement;
import org.jspecify.annotations.Nullable;

/// One call of a routine, which determines what its statements see. Each statement of a volatile
/// routine sees all earlier writes. The statements of any other routine see what the calling
/// statement sees. A call that runs no statement does not touch the transaction.
final class Invocation implements AutoCloseable {
  final @Nullable Invocation caller;
  final int depth;
  final boolean readOnly;
  final boolean mayCommit;

  /// Whether one of its statements is computing rows.
  boolean inStatement;

  private final KvTransaction kv;
  private @Nullable EnclosingStatement enclosing;
  private boolean hasView;

  Invocation(@Nullable Invocation caller, boolean readOnly, boolean mayCommit, KvTransaction kv) {
    this.caller = caller;
    this.depth = caller == null ? 1 : caller.depth + 1;
    this.readOnly = readOnly;
    this.mayCommit = mayCommit;
    this.kv = kv;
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

  /// Saves the caller's view before a statement takes its own.
  void enclose() {
    if (enclosing == null) {
      enclosing = kv.open().statements().enclose();
    }
  }

  /// Called when an expression that is evaluated without a statement turns out to read tables.
  private void beginExpression() {
    beforeStatement();
    if (!readOnly) {
      kv.open().statements().begin();
    }
  }

  /// Restores the caller's view.
  @Override
  public void close() {
    EnclosingStatement open = enclosing;
    enclosing = null;
    if (open != null) {
      open.close();
    }
  }
}
