package io.massifdb.shell.script;

import io.massifdb.shell.connection.Session;
import io.massifdb.shell.connection.StatementEffect;
import io.massifdb.shell.input.ArgumentLines;
import io.massifdb.shell.input.LineSource;
import io.massifdb.shell.input.MetaArguments;
import io.massifdb.shell.input.SqlLexer;
import io.massifdb.shell.input.SqlToken;
import io.massifdb.shell.input.VariableReference;
import io.massifdb.shell.input.Variables;
import io.massifdb.shell.output.Output;
import io.massifdb.shell.system.ShellException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads lines, cuts them into statements and backslash commands and runs these in order. Keeps the
/// statement that is not complete yet, and which branches of `\if` are run. Confined to the shell's
/// thread, but for [#interrupt].
public final class Interpreter {
  private static final int NESTING_MAX = 32;
  private static final Pattern PLAIN_COMMAND =
      Pattern.compile("(?i)\\s*(help|exit|quit)\\s*;?\\s*");

  private final Session session;
  private final Context context;
  private final Variables variables;
  private final Output output;
  private final QueryRunner runner;
  private final MetaCommands commands;
  private final SqlLexer lexer = new SqlLexer();
  private final StringBuilder query = new StringBuilder();
  private Conditions conditions = new Conditions();
  private String previousQuery = "";
  private long queryLine;
  private long errorsForgiven;

  /// An error ends the text of `-c`, but not the input after it.
  private long errorsTolerated = Long.MAX_VALUE;

  private boolean quit;
  private volatile boolean halted;
  private boolean singleTransaction;
  private boolean joinsStatements;
  private int depth;

  public Interpreter(Session session, Context context, Output output) {
    this.session = session;
    this.context = context;
    this.variables = context.variables;
    this.output = output;
    this.runner = new QueryRunner(session, context, output);
    this.commands = new MetaCommands(this, session, context, output, runner);
  }

  /// Runs the text of `-c` or `-e`; `atOnce` makes one transaction of it, as psql.
  public void runText(String text, boolean atOnce) {
    LineSource lines = new ArgumentLines(text, context.standardInput());
    if (!atOnce || SqlToken.all(text).stream().anyMatch(token -> token.is("\\"))) {
      runAll(lines);
      return;
    }
    List<List<String>> statements = SqlToken.statements(text);
    boolean controls = StatementEffect.of(text) == StatementEffect.MIXED;
    boolean standsAlone = StatementEffect.needsOwnTransaction(text);
    // The shell takes part in COPY and in a change of the encoding, so it sends these alone.
    joinsStatements =
        statements.stream()
                .noneMatch(
                    words -> words.getFirst().equals("COPY") || words.contains("CLIENT_ENCODING"))
            && !standsAlone
            && !(singleTransaction && controls);
    boolean opensBlock =
        !joinsStatements
            && statements.size() > 1
            && !controls
            && !standsAlone
            && !session.inTransaction()
            && variables.isOn("AUTOCOMMIT");
    long errorsBefore = runner.errors();
    if (opensBlock) {
      control("BEGIN");
    }
    errorsTolerated = errorsBefore;
    runAll(lines);
    errorsTolerated = Long.MAX_VALUE;
    joinsStatements = false;
    if (opensBlock && session.inTransaction()) {
      control(runner.errors() == errorsBefore && !hasStopped() ? "COMMIT" : "ROLLBACK");
    }
  }

  /// Runs a file; `-` is standard input.
  public void runFile(String name) {
    try {
      commands.include(name);
    } catch (ShellException e) {
      report("", e);
    }
  }

  /// Runs all lines of a script; a statement without its semicolon at the end is run too.
  void runAll(LineSource source) {
    if (depth >= NESTING_MAX) {
      halt(source.position(), "files are nested deeper than " + NESTING_MAX);
      return;
    }
    Conditions outer = conditions;
    conditions = new Conditions();
    depth++;
    try {
      for (String line = next(source); line != null; line = next(source)) {
        if (variables.is("ECHO", "all") && !line.isEmpty()) {
          output.message(line);
        }
        run(line, source);
      }
      if (!stopped()) {
        finish(source);
      }
    } catch (IOException | UncheckedIOException e) {
      // To skip the line would run the rest without it, or cut a statement in two.
      runner.countError();
      output.error(String.valueOf(e.getMessage()));
      halted = true;
    } finally {
      clear();
      conditions = outer;
      depth--;
    }
  }

  private @Nullable String next(LineSource source) throws IOException {
    return stopped() ? null : source.next();
  }

  private void finish(LineSource source) {
    if (lexer.mode() != SqlLexer.Mode.NORMAL) {
      String what =
          switch (lexer.mode()) {
            case COMMENT -> "comment";
            case IDENTIFIER -> "quoted identifier";
            case QUOTE, DOLLAR, NORMAL -> "quoted string";
          };
      report(
          source.position(queryLine),
          new ShellException(
              "unterminated " + what + " in the statement that begins here; it was not run"));
    } else if (!isEmpty()) {
      execute(Delivery.PRINT, source);
    }
    if (conditions.isOpen()) {
      report(source.position(), new ShellException("reached the end without finding \\endif"));
    }
  }

  /// Whether this is help, exit or quit, which need no backslash at the prompt.
  public static boolean isPlainCommand(String line) {
    return PLAIN_COMMAND.matcher(line).matches();
  }

  /// Runs a line that was typed.
  public void runTyped(String line, LineSource source) {
    if (isPlainCommand(line) && lexer.mode() == SqlLexer.Mode.NORMAL) {
      boolean help = SqlToken.first(line).equals("HELP");
      if (isEmpty()) {
        quit = !help;
        if (help) {
          output.message(HelpText.INTRODUCTION);
        }
        return;
      }
      // It may be a column's name.
      output.message(
          help ? "Use \\? for help, or Ctrl-C to clear the statement." : "Use \\q to quit.");
    }
    run(line, source);
  }

  /// At the prompt, an error or Ctrl-C ends only what was entered with it.
  public void resume() {
    halted = false;
    errorsForgiven = runner.errors();
    session.scriptGoesOn();
  }

  private void run(String text, LineSource source) {
    String lineEnd = source.lineEnd();
    String line = text;
    int at = 0;
    int replacedUpTo = 0;
    while (at < line.length() || at == 0) {
      if (query.isEmpty()) {
        at = skipBlanks(line, at);
        queryLine = source.line();
        lexer.conformingStrings(session.hasConformingStrings());
      }
      int stop = lexer.advance(line, at);
      SqlLexer.Stop why = lexer.stop();
      if (why == SqlLexer.Stop.VARIABLE) {
        VariableReference reference =
            stop < replacedUpTo ? null : VariableReference.at(line, stop, variables);
        if (reference == null) {
          collect(line, at, stop + 1);
          at = stop + 1;
        } else {
          collect(line, at, stop);
          line = reference.replacement() + line.substring(reference.end());
          at = 0;
          replacedUpTo = reference.replacement().length();
        }
        continue;
      }
      collect(line, at, why == SqlLexer.Stop.SEMICOLON ? stop + 1 : stop);
      if (why == SqlLexer.Stop.LINE_END) {
        break;
      }
      if (why == SqlLexer.Stop.SEMICOLON) {
        at = stop + 1;
        if (!joinsStatements && conditions.active()) {
          execute(Delivery.PRINT, source);
        }
      } else {
        at = command(line, stop + 1, source);
      }
      if (stopped()) {
        return;
      }
    }
    if (!query.isEmpty() && conditions.active()) {
      query.append(lineEnd);
      if (variables.isOn("SINGLELINE") && lexer.mode() == SqlLexer.Mode.NORMAL) {
        execute(Delivery.PRINT, source);
      }
    }
  }

  /// Files that were joined have their byte order marks in the middle.
  private static int skipBlanks(String line, int from) {
    int at = from;
    while (at < line.length()
        && (Character.isWhitespace(line.charAt(at)) || line.charAt(at) == '\uFEFF')) {
      at++;
    }
    return line.startsWith("--", at) ? line.length() : at;
  }

  private void collect(String line, int from, int to) {
    if (conditions.active() && from < to) {
      query.append(line, from, to);
    }
  }

  private int command(String line, int at, LineSource source) {
    if (line.startsWith(";", at) || line.startsWith(":", at)) {
      collect(line, at, at + 1); // A semicolon that does not send, a colon that is no variable.
      return at + 1;
    }
    int end = at;
    while (end < line.length()
        && !Character.isWhitespace(line.charAt(end))
        && (line.charAt(end) != '\\' || end == at)) {
      end++;
      if (end == at + 1 && (line.charAt(at) == '!' || line.charAt(at) == '?')) {
        break;
      }
    }
    String name = line.substring(at, end).replaceFirst(";+$", "");
    MetaArguments arguments = new MetaArguments(line, end, variables, context.host);
    try {
      if (conditions.take(name, arguments)) {
        return arguments.end();
      }
      if (conditions.active()) {
        commands.run(name, arguments, source);
        String extra = arguments.skip();
        if (!extra.isEmpty() && !extra.equals(";")) {
          output.error(
              source.position()
                  + "warning: \\"
                  + name
                  + ": extra argument \""
                  + extra
                  + "\" ignored");
        }
      } else if (name.matches("!|copy|plan|h|help")) {
        arguments.rest();
      } else {
        arguments.skip();
      }
    } catch (ShellException e) {
      report(source.position(), e);
      arguments.rest();
    } catch (UncheckedIOException e) {
      report(source.position(), new ShellException(String.valueOf(e.getMessage())));
      arguments.rest();
    }
    return arguments.end();
  }

  /// Runs the statement collected so far, or the previous one when there is none.
  void execute(Delivery delivery, LineSource source) {
    String sql = currentQuery();
    clear();
    if (sql.isEmpty() || sql.equals(";")) {
      return;
    }
    previousQuery = sql;
    try {
      if (isConfirmed(sql)) {
        runner.run(sql, delivery, source);
      }
      if (singleTransaction && !session.inTransaction() && !stopped()) {
        output.error(
            source.position()
                + "WARNING:  the script has ended the transaction of --single-transaction; the rest"
                + " runs in a new one");
        control("BEGIN");
      }
    } catch (ShellException e) {
      report(source.position(), e);
    } catch (UncheckedIOException e) {
      report(source.position(), new ShellException(String.valueOf(e.getMessage())));
    }
  }

  private boolean isConfirmed(String sql) {
    if (!variables.isOn("SINGLESTEP")) {
      return true;
    }
    String answer =
        context.prompter.ask(sql + "\nPress Enter to run this, or x and Enter to skip it: ", false);
    if (answer == null) {
      halt("", "single-step mode got no answer from a terminal");
    }
    return answer != null && !answer.startsWith("x");
  }

  /// Opens the transaction of `--single-transaction`.
  public void beginSingleTransaction() {
    singleTransaction = true;
    control("BEGIN");
  }

  /// After the last script: commits the single transaction, or tells of one that is left open.
  public void endScripts() {
    if (halted || session.scriptMustStop()) {
      output.error("massif sql: the rest of the input was not run");
    }
    if (!session.inTransaction()) {
      return;
    }
    if (singleTransaction
        && !runner.hasLastingErrors()
        && !hasStopped()
        && !session.transactionFailed()) {
      control("COMMIT");
      return;
    }
    if (session.isConnected()) {
      control("ROLLBACK");
    }
    output.error(
        singleTransaction
            ? "massif sql: the transaction was rolled back"
            : "massif sql: warning: the transaction was not committed and is rolled back");
  }

  private void control(String sql) {
    try {
      session.execute(sql, new ArrayList<>(), _ -> {});
    } catch (SQLException e) {
      runner.failed(e, sql, "");
      halted = true;
    }
  }

  private void report(String position, ShellException e) {
    runner.countError();
    variables.put("ERROR", "true");
    output.error(position + (e.hasPosition() ? "" : "error: ") + e.getMessage());
  }

  /// An error after which a script cannot go on, whatever ON_ERROR_STOP says.
  void halt(String position, String message) {
    report(position, new ShellException(message));
    halted = true;
  }

  /// Ctrl-C: cancels the statement and ends the files that are being run. From any thread.
  public void interrupt() {
    halted = true;
    session.cancel();
  }

  /// The statement collected so far, or the previous one.
  String currentQuery() {
    String sql = query.toString().strip();
    return sql.isEmpty() ? previousQuery : sql;
  }

  /// The statement that is not complete yet.
  public String pendingText() {
    return query.toString();
  }

  public boolean isEmpty() {
    return query.toString().isBlank();
  }

  /// Takes an editor's text as if it had been typed instead of the statement collected so far.
  void replaceQuery(String text) {
    clear();
    ArgumentLines lines = new ArgumentLines(text, context.standardInput());
    for (String line = lines.next(); line != null && !stopped(); line = lines.next()) {
      run(line, lines);
    }
  }

  public void clear() {
    query.setLength(0);
    lexer.reset();
  }

  /// Returns the character before `>` in the prompt of the next line.
  public char promptCharacter() {
    if (!conditions.active()) {
      return '@';
    }
    return query.isEmpty() && lexer.mode() == SqlLexer.Mode.NORMAL ? '=' : lexer.prompt();
  }

  public SqlLexer lexerCopy() {
    return new SqlLexer(lexer);
  }

  /// Grows when the names that can be completed may have changed.
  public long namesVersion() {
    return runner.nameChanges() + commands.connections();
  }

  /// Where `\s` finds the history.
  public void setHistory(Supplier<String> history) {
    commands.setHistory(history);
  }

  void quit() {
    quit = true;
  }

  public boolean hasQuit() {
    return quit;
  }

  public boolean hasFailed() {
    return runner.errors() > 0 || session.scriptMustStop();
  }

  private boolean hasStopped() {
    if (!variables.isOn(Variables.ON_ERROR_STOP)) {
      errorsForgiven = runner.errors(); // Turning it on later does not bring them back.
    }
    return halted
        || session.scriptMustStop()
        || output.hasFailed()
        || runner.errors() > errorsForgiven;
  }

  /// Whether nothing more of a script is to be run.
  public boolean stopped() {
    return quit || hasStopped() || runner.errors() > errorsTolerated;
  }
}
