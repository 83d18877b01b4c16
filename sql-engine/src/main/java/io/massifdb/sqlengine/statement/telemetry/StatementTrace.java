package io.massifdb.sqlengine.statement.telemetry;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.kvapi.trace.Span;
import io.massifdb.kvapi.trace.TraceParent;
import io.massifdb.kvapi.trace.Tracer;
import io.massifdb.sqlengine.state.activity.RunningStatement;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.fingerprint.NormalizedText;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Creates a trace span for each statement of a session, as a child of the client's span if the
/// client names one.
public final class StatementTrace {
  private static final String UNNAMED = "statement";
  private static final String REMAINDER = "end of statements";
  private static final Pattern FIRST_WORD = Pattern.compile("[(\\s]*+([a-zA-Z]{2,12})\\b");

  private final Tracer tracer;
  private final SessionNames names;
  private final SessionSettings settings;
  private final BlockStatus status;

  private long settingsVersion = -1;
  private @Nullable TraceParent ofSettings;
  private @Nullable TraceParent ofText;

  /// The parent from the last comment in the open transaction, kept because drivers add no comment
  /// to COMMIT.
  private @Nullable TraceParent ofTransaction;

  /// The last traced statement of the open transaction.
  private @Nullable TraceParent last;

  private Span span = Span.NONE;

  public StatementTrace(
      CatalogStore catalog,
      Telemetry telemetry,
      SessionContext session,
      BlockStatus status,
      int processId) {
    this.tracer = telemetry.tracer();
    this.names = new SessionNames(catalog, session, processId);
    this.settings = session.settings();
    this.status = status;
  }

  public void textArrives(String text) {
    ofText = TraceComment.find(text);
  }

  public void begins(RunningStatement statement) {
    if (statement.isRemainder()) {
      span = Span.continuing(tracer, REMAINDER, last);
      return;
    }
    forgetEndedTransaction();
    if (ofText != null) {
      ofTransaction = ofText;
    }
    span = Span.begin(tracer, UNNAMED, ofTransaction != null ? ofTransaction : ofSettings());
    if (span.isRecording()) {
      last = span.context();
    }
  }

  public void ends(RunningStatement statement) {
    if (span.isRecording()) {
      try (Span ending = span) {
        span = Span.NONE;
        describe(ending, statement);
      }
    }
    forgetEndedTransaction();
  }

  private void forgetEndedTransaction() {
    if (status.isIdle()) {
      ofTransaction = null;
      last = null;
    }
  }

  private @Nullable TraceParent ofSettings() {
    if (settingsVersion != settings.version()) {
      settingsVersion = settings.version();
      TraceParent found = TraceParent.parse(settings.get(SettingDefinition.TRACE_PARENT));
      String context = settings.find("pg_tracing.trace_context");
      if (found == null && context != null) {
        found = TraceComment.entry(context);
      }
      ofSettings = found != null ? found : TraceParent.parse(settings.get("application_name"));
    }
    return ofSettings;
  }

  private void describe(Span ending, RunningStatement statement) {
    SqlStateCode outcome = SqlStateCode.of(statement.failure());
    NormalizedText normal = NormalizedText.of(statement.executed());
    // Text with a syntax error may contain anything, such as part of a value.
    if (!outcome.isSyntaxError()) {
      ending.set("db.query.text", ShownText.of(normal.text(), outcome));
      Matcher word = FIRST_WORD.matcher(normal.text());
      if (word.lookingAt() && !statement.isRemainder()) {
        String operation = word.group(1).toUpperCase(Locale.ROOT);
        ending.rename(operation);
        ending.set("db.operation.name", operation);
      }
    }
    ending.set("db.system.name", "massifdb");
    ending.set("db.namespace", names.database());
    ending.set("db.response.status_code", outcome.code());
    ending.set("massif.query.id", normal.id());
    ending.set("massif.pid", names.processId());
    ending.set("massif.rows", statement.rows());
    ending.set("massif.retries", statement.retries());
    if (statement.failure() != null) {
      ending.fail(outcome.code());
    }
  }
}
