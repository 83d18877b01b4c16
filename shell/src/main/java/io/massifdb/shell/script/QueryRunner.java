package io.massifdb.shell.script;

import io.massifdb.shell.connection.Answer;
import io.massifdb.shell.connection.Session;
import io.massifdb.shell.connection.StatementEffect;
import io.massifdb.shell.copy.CopyDump;
import io.massifdb.shell.copy.CopyLoad;
import io.massifdb.shell.copy.CopyStatement;
import io.massifdb.shell.describe.Catalog;
import io.massifdb.shell.input.LineSource;
import io.massifdb.shell.input.SqlToken;
import io.massifdb.shell.input.TextEncoding;
import io.massifdb.shell.input.Variables;
import io.massifdb.shell.output.ErrorText;
import io.massifdb.shell.output.Output;
import io.massifdb.shell.output.ResultTable;
import io.massifdb.shell.output.Settings;
import io.massifdb.shell.output.Sink;
import io.massifdb.shell.system.ShellException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGNotification;
import org.postgresql.util.ServerErrorMessage;

/// Sends one statement, delivers its results, shows notices, errors and the time.
final class QueryRunner implements Catalog {
  private static final String SAVEPOINT = "massif_sql_statement";
  private static final Set<String> CONTROL =
      Set.of("BEGIN", "START", "COMMIT", "END", "ROLLBACK", "ABORT", "SAVEPOINT", "RELEASE");
  private static final Set<String> NAMING =
      Set.of("CREATE", "ALTER", "DROP", "COMMIT", "END", "SET", "RESET", "DO");
  private static final Pattern SET_ENCODING =
      Pattern.compile("SET (?:SESSION )?(?:NAMES|CLIENT_ENCODING (?:=|TO)) ['\"]?([\\w-]+)['\"]?");
  private static final Pattern SET_OTHER_DATE_STYLE =
      Pattern.compile("SET (?:SESSION |LOCAL )?DATESTYLE .*\\b(GERMAN|SQL|POSTGRES)\\b.*");

  private final Session session;
  private final Context context;
  private final Variables variables;
  private final Output output;
  private @Nullable SQLException lastError;
  private String lastErrorSql = "";
  private long errors;
  private long errorsUndone;
  private long nameChanges;

  /// A statement's part that may fail.
  private interface Action {
    void run() throws SQLException, ShellException;
  }

  QueryRunner(Session session, Context context, Output output) {
    this.session = session;
    this.context = context;
    this.variables = context.variables;
    this.output = output;
  }

  /// False when it failed; the error has been shown then.
  boolean run(String sql, Delivery delivery, LineSource source) throws ShellException {
    CopyStatement copy = CopyStatement.ofSql(sql);
    if (copy != null) {
      return copy(
          copy, sql, delivery instanceof Delivery.Print print ? print.target() : null, source);
    }
    List<Answer> answers = new ArrayList<>();
    long start = System.nanoTime();
    SQLException error = attempt(sql, source, () -> send(sql, answers, source));
    long nanos = System.nanoTime() - start;
    for (int i = 0; i < answers.size(); i++) {
      boolean last = error == null && i == answers.size() - 1;
      deliver(answers.get(i), last ? delivery : Delivery.PRINT, source);
    }
    return finish(sql, error, source.position(), nanos);
  }

  /// Runs a COPY whose data passes through the shell; `target` is that of `\g`.
  boolean copy(CopyStatement copy, String text, @Nullable String target, LineSource source)
      throws ShellException {
    long start = System.nanoTime();
    if (!copy.loads()) {
      SQLException error = attempt(text, source, () -> dump(copy, target));
      return finish("", error, source.position(), System.nanoTime() - start);
    }
    CopyLoad load = new CopyLoad(copy, session, context.host, output, context.encoding());
    LineSource lines =
        copy.place() == CopyStatement.Place.PROCESS && !source.isTyped()
            ? context.standardInput()
            : source.copyData();
    boolean typed = lines.isTyped() && copy.name().matches("(?i)p?stdin");
    SQLException error =
        attempt(
            text,
            source,
            () -> {
              if (!typed) {
                showProgress(load::progress);
              }
              copied(load.run(lines));
            });
    finish("", error, error == null ? "" : load.position(error, source), System.nanoTime() - start);
    if (error != null && !load.hint(error).isEmpty()) {
      output.error("HINT:  " + load.hint(error));
    }
    return error == null;
  }

  private void dump(CopyStatement copy, @Nullable String target)
      throws SQLException, ShellException {
    CopyDump dump = new CopyDump(copy, session);
    Sink sink =
        switch (copy.place()) {
          case FILE -> Sink.ofFile(copy.name(), context.host, context::charset);
          case PROGRAM -> Sink.open("|" + copy.name(), context.host, context::charset);
          case INLINE, PROCESS ->
              target == null ? null : Sink.open(target, context.host, context::charset);
        };
    if (sink == null) { // The rows are the output: no tag.
      long rows =
          dump.run(
              copy.place() == CopyStatement.Place.PROCESS
                  ? output.standardOutput()
                  : output.results());
      variables.put("ROW_COUNT", Long.toString(rows));
      return;
    }
    long rows;
    try (sink) {
      showProgress(dump::progress);
      rows = dump.run(sink);
    }
    if (sink.exitCode() != 0) {
      throw new ShellException(
          copy.name() + ": the program ended with exit code " + sink.exitCode());
    }
    copied(rows);
  }

  private void copied(long rows) {
    output.progress().stop();
    variables.put("ROW_COUNT", Long.toString(rows));
    tag("COPY " + rows);
  }

  /// Does what AUTOCOMMIT, ON_ERROR_ROLLBACK and ECHO ask for around a statement.
  private @Nullable SQLException attempt(String sql, LineSource source, Action action)
      throws ShellException {
    if (variables.is("ECHO", "queries")) {
      output.message(sql);
    }
    output.logQuery(sql);
    String first = SqlToken.first(sql);
    boolean control = CONTROL.contains(first);
    boolean guarded = false;
    if (NAMING.contains(first)) {
      nameChanges++;
    }
    try {
      if (!variables.isOn("AUTOCOMMIT")
          && !session.inTransaction()
          && !control
          && !StatementEffect.needsOwnTransaction(sql)) {
        silently("BEGIN");
      }
      boolean undoes =
          variables.isOn("ON_ERROR_ROLLBACK")
              || (source.isTyped() && variables.is("ON_ERROR_ROLLBACK", "interactive"));
      // SET TRANSACTION is not allowed under a savepoint.
      if (undoes && !control && !first.equals("SET") && session.transactionMark().equals("*")) {
        silently("SAVEPOINT " + SAVEPOINT);
        guarded = true;
      }
      action.run();
      if (guarded && session.inTransaction() && StatementEffect.of(sql) != StatementEffect.MIXED) {
        silently("RELEASE " + SAVEPOINT);
      }
      return null;
    } catch (SQLException e) {
      if (guarded && undo()) {
        errorsUndone++;
      }
      return e;
    } finally {
      output.progress().stop();
      for (SQLWarning notice = session.takeNotices();
          notice != null;
          notice = notice.getNextWarning()) {
        output.error(source.position() + ErrorText.ofNotice(notice));
      }
    }
  }

  private boolean undo() {
    try {
      if (!session.transactionFailed() || !session.isConnected()) {
        return false;
      }
      silently("ROLLBACK TO " + SAVEPOINT + "; RELEASE " + SAVEPOINT);
      return true;
    } catch (SQLException e) {
      return false; // The transaction stays failed, as when it was lost with its node.
    }
  }

  private void silently(String sql) throws SQLException {
    session.call(sql, link -> link.run(sql));
  }

  private void send(String sql, List<Answer> answers, LineSource source)
      throws SQLException, ShellException {
    String first = SqlToken.first(sql);
    if (first.equals("SET") && setsOwn(sql)) {
      answers.add(new Answer(null, "SET"));
      return;
    }
    try (IndexProgress index =
        first.equals("CREATE") || first.equals("ALTER") ? new IndexProgress(session) : null) {
      String position = source.position();
      showProgress(index == null ? () -> position.replaceFirst(": $", "") : index);
      session.execute(
          sql, answers, notice -> output.error(source.position() + ErrorText.ofNotice(notice)));
    }
  }

  /// PgJDBC closes a connection on which the encoding is not UTF-8 or dates are not ISO.
  private boolean setsOwn(String sql) throws ShellException {
    List<List<String>> statements = SqlToken.statements(sql);
    String words = String.join(" ", statements.getFirst());
    if (SET_OTHER_DATE_STYLE.matcher(words).matches()) {
      throw new ShellException(
          "the shell shows dates in the ISO style only; use to_char for another");
    }
    Matcher encoding = SET_ENCODING.matcher(words);
    if (statements.size() > 1 || !encoding.matches()) {
      return false;
    }
    context.setEncoding(TextEncoding.of(encoding.group(1), "SET client_encoding"));
    return true;
  }

  private void showProgress(Supplier<String> howFar) {
    if (variables.isOn("PROGRESS")) {
      output.progress().start(howFar);
    }
  }

  private boolean finish(String sql, @Nullable SQLException error, String position, long nanos) {
    if (error == null) {
      variables.put("ERROR", "false");
      variables.put("SQLSTATE", "00000");
    } else {
      failed(error, sql, position);
    }
    if (context.timing) {
      output.message(String.format(Locale.ROOT, "Time: %.3f ms", nanos / 1e6));
    }
    try {
      for (PGNotification notification : session.takeNotifications()) {
        String payload = notification.getParameter();
        output.status(
            "Asynchronous notification \""
                + notification.getName()
                + "\""
                + (payload.isEmpty() ? "" : " with payload \"" + payload + "\"")
                + " received from server process with PID "
                + notification.getPID()
                + ".");
      }
    } catch (SQLException e) {
      failed(e, "", position);
    }
    return error == null;
  }

  @Override
  public ResultTable query(String sql) throws SQLException {
    if (variables.isOn("ECHO_HIDDEN")) {
      output.message("********* QUERY **********\n" + sql + "\n**************************\n");
    }
    // A query of \plan is the user's and may write.
    return SqlToken.first(sql).equals("SELECT")
        ? session.query(sql)
        : session.call(sql, link -> link.run(sql));
  }

  @Override
  public void print(ResultTable table) {
    output.print(table, output.settings());
  }

  void failed(SQLException e, String sql, String position) {
    errors++;
    lastError = e;
    lastErrorSql = sql;
    output.error(
        position
            + ErrorText.of(
                e, sql, Objects.requireNonNullElse(variables.get("VERBOSITY"), "default")));
    if (variables.is("ECHO", "errors") && !sql.isEmpty()) {
      output.error(position + "STATEMENT:  " + sql);
    }
    ServerErrorMessage server = ErrorText.serverMessage(e);
    String state = Objects.requireNonNullElse(e.getSQLState(), "");
    variables.put("ERROR", "true");
    variables.put("ROW_COUNT", "0");
    variables.put("SQLSTATE", state);
    variables.put("LAST_ERROR_SQLSTATE", state);
    variables.put(
        "LAST_ERROR_MESSAGE",
        String.valueOf(server == null ? e.getMessage() : server.getMessage()));
  }

  /// Counts an error of the shell's own.
  void countError() {
    errors++;
  }

  long errors() {
    return errors;
  }

  /// Whether an error has happened that ON_ERROR_ROLLBACK did not undo.
  boolean hasLastingErrors() {
    return errors > errorsUndone;
  }

  long nameChanges() {
    return nameChanges;
  }

  void showLastErrorVerbosely() {
    output.message(
        lastError == null
            ? "There is no previous error."
            : ErrorText.of(lastError, lastErrorSql, "verbose"));
  }

  private void deliver(Answer answer, Delivery delivery, LineSource source) throws ShellException {
    ResultTable table = answer.rows();
    variables.put(
        "ROW_COUNT", table == null ? answer.count() : Integer.toString(table.rows().size()));
    if (table != null) {
      switch (delivery) {
        case Delivery.Print print -> printTo(table, print);
        case Delivery.IntoVariables into -> intoVariables(table, into.prefix());
        case Delivery.Execute _ -> executeEach(table, source);
      }
    }
    if (table == null || answer.tag().matches("(INSERT|UPDATE|DELETE|MERGE) .*")) {
      tag(answer.tag());
    }
  }

  private void printTo(ResultTable table, Delivery.Print print) throws ShellException {
    Settings form = Objects.requireNonNullElse(print.form(), output.settings());
    if (print.target() == null) {
      output.print(table, form);
    } else {
      try (Sink sink = Sink.open(print.target(), context.host, context::charset)) {
        output.print(table, form, sink);
      }
    }
  }

  private void intoVariables(ResultTable table, String prefix) throws ShellException {
    if (table.rows().size() != 1) {
      throw new ShellException(
          table.rows().isEmpty()
              ? "no rows returned for \\gset"
              : "more than one row returned for \\gset");
    }
    for (int i = 0; i < table.columns().size(); i++) {
      variables.set(prefix + table.columns().get(i), table.rows().getFirst().get(i));
    }
  }

  private void executeEach(ResultTable table, LineSource source) throws ShellException {
    for (List<@Nullable String> row : table.rows()) {
      for (String sql : row) {
        boolean failed = sql != null && !run(sql, Delivery.PRINT, source);
        if (session.scriptMustStop()
            || session.isCancelled()
            || (failed && variables.isOn(Variables.ON_ERROR_STOP))) {
          return;
        }
      }
    }
  }

  private void tag(String tag) {
    if (!context.isQuiet() && !output.settings().tuplesOnly()) {
      output.status(tag);
    }
  }
}
