package io.massifdb.sqlengine.state.audit;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.state.audit.AuditEvent.Kind;
import io.massifdb.sqlfrontend.lexer.Abridgement;
import io.massifdb.sqlfrontend.lexer.Redaction;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Records a session's refusals and changes of definitions. A change is recorded before its commit,
/// so that none is committed unrecorded; a later event tells how its transaction ended. Confined to
/// the session's thread.
public final class SessionAudit {
  private AuditLog log = AuditLog.OFF;
  private UnaryOperator<AuditEvent> identify = UnaryOperator.identity();

  /// The text that is being parsed or run, secrets included.
  private @Nullable String sql;

  /// The running statement, if it is an audited one.
  private @Nullable AuditEvent running;

  /// How many recorded statements the open transaction would commit.
  private int uncommitted;

  /// @param identify adds the session's current identity to an event
  public void start(AuditLog log, UnaryOperator<AuditEvent> identify) {
    this.log = log;
    this.identify = identify;
  }

  public void statementBegins(String text) {
    sql = text;
    running = null;
  }

  public void statementSucceeded() {
    sql = null;
    running = null;
  }

  /// Runs a statement and records it.
  ///
  /// @param kind null for a statement that is not audited
  public void run(ParsedStatement parsed, @Nullable Kind kind, Runnable body) {
    if (kind == null) {
      body.run();
      return;
    }
    AuditEvent event = event(kind, parsed.sql());
    if (parsed.statement() instanceof Utility.ClusterSettingStatement.Set set) {
      event = event.with("value", set.value()); // No cluster setting is a secret.
    }
    running = event;
    body.run();
    log.record(event.with("outcome", "executed"));
    if (kind != Kind.ADMIN) {
      uncommitted++;
    }
  }

  /// Records that the running statement took an administrative action that no rollback undoes.
  public void administered() {
    log.record(event(Kind.ADMIN, sql).with("outcome", "executed"));
  }

  /// Records an error that is about to be sent to the client.
  public void statementFailed(SqlException error) {
    String state = error.state().code();
    if (error.state().equals(SqlState.INSUFFICIENT_PRIVILEGE)) {
      log.record(event(Kind.DENIED, sql).with("sqlstate", state).with("message", error.message()));
    } else if (running != null) {
      // The message is left out because it may quote a constant or a row.
      log.record(running.with("outcome", "failed").with("sqlstate", state));
    }
    sql = null;
    running = null;
  }

  private AuditEvent event(Kind kind, @Nullable String text) {
    return identify
        .apply(AuditEvent.of(kind))
        .with(
            "statement",
            text == null
                ? null
                : Redaction.redact(text)
                    .map(it -> Abridgement.of(it, AuditEvent.VALUE_CHARS_MAX))
                    .orElse(null));
  }

  public int mark() {
    return uncommitted;
  }

  public void rolledBackTo(int mark) {
    end("rolled_back", mark);
  }

  public void transactionEnded(boolean committed) {
    end(committed ? "committed" : "rolled_back", 0);
  }

  public void commitIsAmbiguous() {
    end("unknown", 0);
  }

  private void end(String outcome, int kept) {
    if (uncommitted > kept) {
      log.record(
          event(Kind.TRANSACTION, null)
              .with("outcome", outcome)
              .with("statements", uncommitted - kept));
      uncommitted = kept;
    }
  }
}
