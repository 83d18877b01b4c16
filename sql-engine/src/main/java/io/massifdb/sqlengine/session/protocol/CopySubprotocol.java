package io.massifdb.sqlengine.session.protocol;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.retry.Attempts;
import io.massifdb.sqlengine.state.activity.ShownActivity;
import io.massifdb.sqlengine.state.settings.Interruption;
import io.massifdb.sqlengine.statement.commit.SessionCommit;
import io.massifdb.sqlengine.statement.copy.CopyIn;
import io.massifdb.sqlengine.statement.copy.CopyRunner;
import io.massifdb.sqlengine.statement.lifecycle.StatementLifecycle;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The messages of a COPY FROM STDIN, from its statement to CopyDone or CopyFail.
public final class CopySubprotocol {
  private final SessionCommit commit;
  private final ResultSink results;
  private final BlockStatus status;
  private final CopyRunner runner;
  private final StatementLifecycle lifecycle;
  private final Interruption interruption;
  private final Attempts attempts;
  private final ShownActivity activity;
  private @Nullable CopyIn copy;
  private Clock.Timer copyTimeout = () -> {};

  /// Whether the copy is part of an extended query, whose Sync commits.
  private boolean copyOfPortal;

  public CopySubprotocol(
      SessionCommit commit,
      ResultSink results,
      BlockStatus status,
      CopyRunner runner,
      StatementLifecycle lifecycle,
      Interruption interruption,
      Attempts attempts,
      ShownActivity activity) {
    this.commit = commit;
    this.results = results;
    this.status = status;
    this.runner = runner;
    this.lifecycle = lifecycle;
    this.interruption = interruption;
    this.attempts = attempts;
    this.activity = activity;
  }

  /// @param ofPortal the copy is part of an extended query
  public void begin(ParsedStatement statement, Utility.Copy from, boolean ofPortal) {
    lifecycle.begin(statement.sql());
    copyTimeout = lifecycle.startTimeout();
    try {
      lifecycle.admit(statement.statement());
      copy = runner.begin(from, ofPortal);
    } catch (RuntimeException e) {
      throw failed(attempts.translated(e));
    }
    copyOfPortal = ofPortal;
  }

  public boolean isCopying() {
    return copy != null;
  }

  public void copyData(byte[] content) {
    copying(open -> open.data(content));
  }

  public void copyDone(boolean lastBeforeSync) {
    copying(open -> {
      long rows = open.finish();
      if (!copyOfPortal || lastBeforeSync) {
        commit.commitImplicit();
      }
      results.commandComplete("COPY " + rows);
    });
    lifecycle.end(null);
    endCopy();
  }

  public void copyFail(String message) {
    copying(_ -> {
      throw new SqlException(SqlState.QUERY_CANCELED, "COPY from stdin failed: " + message);
    });
  }

  private void copying(Consumer<CopyIn> body) {
    CopyIn open = copy;
    if (open == null) {
      throw notCopying();
    }
    try {
      interruption.check();
      attempts.withLabels(() -> body.accept(open));
    } catch (RuntimeException e) {
      RuntimeException error = attempts.translated(e);
      throw failed(
          error instanceof SqlException sql && sql.state().equals(SqlState.UNIQUE_VIOLATION)
              ? open.locateDuplicate(sql)
              : error);
    }
  }

  private RuntimeException failed(RuntimeException error) {
    lifecycle.end(error);
    return error;
  }

  public void closeCopy() {
    if (lifecycle.isRunning()) {
      lifecycle.end(new SqlException(SqlState.QUERY_CANCELED, "COPY from stdin did not finish"));
    }
    if (copy != null) {
      copy.close();
      copy = null;
    }
  }

  public void endCopy() {
    copyTimeout.cancel();
    closeCopy();
    interruption.end();
    activity.becomeIdle(status.protocolStatus());
  }

  private static SqlException notCopying() {
    return new SqlException(SqlState.PROTOCOL_VIOLATION, "no COPY is in progress");
  }
}
