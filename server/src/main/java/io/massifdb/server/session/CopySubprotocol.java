package io.massifdb.server.session;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.sqlfrontend.parser.ParsedStatement;
import io.massifdb.sqlfrontend.parser.Statement;
import io.massifdb.sqlfrontend.protocol.MessageWriter;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The messages of a COPY FROM STDIN, from its statement to CopyDone or CopyFail. */
final class CopySubprotocol {
  private final Session session;
  private final MessageWriter writer;
  private final SessionTransaction transaction;
  private final StatementRunner runner;
  private final StatementLifecycle lifecycle;
  private final Interruption interruption;
  private final Attempts attempts;
  private final ShownActivity activity;
  private @Nullable CopyIn copy;
  private Clock.Timer copyTimeout = () -> {};

  /** The copy is part of an extended query, whose Sync commits. */
  private boolean copyOfPortal;

  CopySubprotocol(
      Session session,
      MessageWriter writer,
      SessionTransaction transaction,
      StatementRunner runner,
      StatementLifecycle lifecycle,
      Interruption interruption,
      Attempts attempts,
      ShownActivity activity) {
    this.session = session;
    this.writer = writer;
    this.transaction = transaction;
    this.runner = runner;
    this.lifecycle = lifecycle;
    this.interruption = interruption;
    this.attempts = attempts;
    this.activity = activity;
  }

  /**
   * @param ofPortal the copy is part of an extended query
   */
  void begin(ParsedStatement statement, Statement.Copy from, boolean ofPortal) {
    lifecycle.begin(statement.sql());
    copyTimeout = lifecycle.startTimeout();
    try {
      lifecycle.admit(statement.statement());
      copy = runner.copyIn(from);
    } catch (RuntimeException e) {
      throw attempts.translated(e);
    }
    copyOfPortal = ofPortal;
  }

  boolean isCopying() {
    return copy != null;
  }

  void copyData(byte[] content) {
    copying(open -> open.data(content));
  }

  void copyDone(boolean lastBeforeSync) {
    copying(open -> {
      long rows = open.finish();
      if (!copyOfPortal || lastBeforeSync) {
        session.finishImplicit();
      }
      writer.commandComplete("COPY " + rows);
    });
    endCopy();
    if (transaction.inBlock()) {
      transaction.seen();
    }
  }

  void copyFail(String message) {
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
      body.accept(open);
    } catch (RuntimeException e) {
      RuntimeException error = attempts.translated(e);
      throw error instanceof SqlException sql && sql.state().equals(SqlState.UNIQUE_VIOLATION)
          ? open.locateDuplicate(sql)
          : error;
    }
  }

  void closeCopy() {
    if (copy != null) {
      copy.close();
      copy = null;
    }
  }

  void endCopy() {
    copyTimeout.cancel();
    closeCopy();
    interruption.end();
    activity.rests(transaction.protocolStatus());
  }

  private static SqlException notCopying() {
    return new SqlException(SqlState.PROTOCOL_VIOLATION, "no COPY is in progress");
  }
}
