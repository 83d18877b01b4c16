package io.massifdb.sqlengine.session;

import io.massifdb.expression.SqlException;
import io.massifdb.pgwire.SessionPort;
import io.massifdb.sqlengine.execution.plan.Speculations;
import io.massifdb.sqlengine.execution.retry.Attempts;
import io.massifdb.sqlengine.execution.retry.Conflict;
import io.massifdb.sqlengine.execution.retry.TransactionRepeats;
import io.massifdb.sqlengine.session.protocol.CopySubprotocol;
import io.massifdb.sqlengine.session.protocol.ExtendedQueries;
import io.massifdb.sqlengine.session.resources.SessionResources;
import io.massifdb.sqlengine.state.settings.Interruption;
import io.massifdb.sqlengine.statement.lifecycle.StatementLifecycle;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.txnlayer.DeadlockException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Leads the parts of a session through the repeat of a transaction (R19), from the conflict until
/// the repeat has caught up with the client or is abandoned.
final class SessionRepeats {
  private final SessionTransaction transaction;
  private final TransactionRepeats repeats;
  private final Attempts attempts;
  private final StatementLifecycle lifecycle;
  private final ExtendedQueries extended;
  private final CopySubprotocol copy;
  private final SessionResources resources;
  private final Interruption interruption;
  private final Speculations speculations;

  /// Null unless a repeat has yet to catch up.
  private @Nullable Running running;

  /// @param conflict the first one, which is what the client gets if the repeat fails
  /// @param restore brings back the prepared statements as they were at that conflict
  /// @param inBlock whether the conflict left a transaction block open
  private record Running(Conflict conflict, Runnable restore, boolean inBlock) {}

  SessionRepeats(
      SessionTransaction transaction,
      TransactionRepeats repeats,
      Attempts attempts,
      StatementLifecycle lifecycle,
      ExtendedQueries extended,
      CopySubprotocol copy,
      SessionResources resources,
      Interruption interruption,
      Speculations speculations) {
    this.transaction = transaction;
    this.repeats = repeats;
    this.attempts = attempts;
    this.lifecycle = lifecycle;
    this.extended = extended;
    this.copy = copy;
    this.resources = resources;
    this.interruption = interruption;
    this.speculations = speculations;
  }

  boolean beginRound() {
    lifecycle.roundBegins();
    boolean begins = repeats.beginRound();
    if (begins) {
      resources.sequences().mark();
    }
    return begins;
  }

  SessionPort.Repeat begin() {
    Conflict conflict = attempts.takeConflict();
    boolean inBlock = transaction.status().inBlock();
    boolean isUnseen = !repeats.hasSeenWork();
    boolean isVictim =
        !isUnseen && running == null && conflict.failure() instanceof DeadlockException;
    if (isVictim || repeats.isPreparing()) {
      lifecycle.limitCatchingUp(conflict.error(), /* fromNow= */ !repeats.isPreparing());
    }
    lifecycle.repeatBegins();
    endMessage();
    Runnable restore = repeats.undoStatements();
    resources.sequences().undoToMark();
    if (running == null) {
      running = new Running(conflict, restore, inBlock);
    } else {
      attempts.overcame(conflict);
    }
    interruption.begin("ROLLBACK");
    try {
      attempts.undo(conflict);
    } finally {
      interruption.end();
    }
    resources.tokens().report();
    repeats.rewind();
    return new SessionPort.Repeat(isUnseen, this::caughtUp);
  }

  private void endMessage() {
    extended.failed();
    copy.endCopy();
    resources.sequences().statementEnded();
  }

  private boolean caughtUp() {
    if (!transaction.drawn().endReuse()) {
      return false;
    }
    attempts.overcame(Objects.requireNonNull(running).conflict());
    running = null;
    lifecycle.repeatEnds(null);
    return true;
  }

  SqlException abandon(@Nullable SqlException stopped) {
    Running failed = Objects.requireNonNull(running);
    running = null;
    String last = transaction.shown().party().statement();
    if (stopped == null) {
      speculations.resultChanged(failed.conflict().row());
    }
    endMessage();
    var _ = repeats.undoStatements();
    failed.restore().run();
    transaction.rollback();
    SqlException error = attempts.lost(failed.conflict(), stopped, last);
    lifecycle.repeatEnds(error);
    resources.tokens().report();
    if (failed.inBlock()) {
      transaction.reopenLost(error);
    }
    return error;
  }
}
