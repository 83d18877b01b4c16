package io.massifdb.shell;

import io.massifdb.shell.input.Variables;
import io.massifdb.shell.script.Interpreter;
import io.massifdb.shell.system.ShellException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/// The options that say what is run, and how.
final class InputOptions {
  @Option(
      names = {"-c", "--command"},
      paramLabel = "SQL",
      description =
          "Run this and end; several statements are one transaction, as in psql. May be given"
              + " again.")
  private List<String> commands = new ArrayList<>();

  @Option(
      names = {"-e", "--execute"},
      paramLabel = "SQL",
      description = "Run this, statement by statement, and end. May be given again.")
  private List<String> statements = new ArrayList<>();

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "Run this file and end; - is standard input. May be given again.")
  private List<String> files = new ArrayList<>();

  @Option(
      names = {"-l", "--list"},
      description = "List the databases and end.")
  private boolean listDatabases;

  @Option(
      names = {"-1", "--single-transaction"},
      description = "Run all input in one transaction, which any error rolls back.")
  boolean singleTransaction;

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description =
          "Encoding of scripts, data files and output, such as WIN1252 (default PGCLIENTENCODING,"
              + " else UTF8).")
  @Nullable String encoding;

  @Option(
      names = {"-v", "--set", "--variable"},
      paramLabel = "NAME=VALUE",
      description = "Set a variable, for instance ON_ERROR_STOP=1.")
  private List<String> assignments = new ArrayList<>();

  @Option(
      names = {"-a", "--echo-all"},
      description = "Show each line of a script as it is read.")
  private boolean echoAll;

  @Option(
      names = {"-b", "--echo-errors"},
      description = "Show each statement that fails.")
  private boolean echoErrors;

  @Option(names = "--echo-queries", description = "Show each statement as it is sent.")
  private boolean echoQueries;

  @Option(
      names = {"-E", "--echo-hidden"},
      description = "Show the queries of backslash commands.")
  private boolean echoHidden;

  @Option(
      names = {"-q", "--quiet"},
      description = "No command tags and no banner.")
  private boolean quiet;

  @Option(
      names = {"-s", "--single-step"},
      description = "Ask before each statement.")
  private boolean singleStep;

  @Option(
      names = {"-S", "--single-line"},
      description = "The end of a line ends a statement.")
  private boolean singleLine;

  @Option(
      names = {"-n", "--no-readline"},
      description = "No history, completion or colours.")
  boolean plain;

  @Option(
      names = {"-X", "--no-psqlrc"},
      description =
          "Read no start-up file. The shell never does; this is for scripts written for psql.")
  @SuppressWarnings("UnusedVariable")
  private boolean noStartUpFile;

  boolean namesInput() {
    return listDatabases || !commands.isEmpty() || !statements.isEmpty() || !files.isEmpty();
  }

  Variables variables() throws ShellException {
    Variables variables = new Variables();
    variables.set(
        "ECHO", echoAll ? "all" : echoQueries ? "queries" : echoErrors ? "errors" : "none");
    variables.set("ECHO_HIDDEN", Boolean.toString(echoHidden));
    variables.set(Variables.QUIET, Boolean.toString(quiet));
    variables.set("SINGLESTEP", Boolean.toString(singleStep));
    variables.set("SINGLELINE", Boolean.toString(singleLine));
    for (String assignment : assignments) {
      String[] halves = assignment.split("=", 2);
      variables.set(halves[0], halves.length > 1 ? halves[1] : null);
    }
    return variables;
  }

  /// Runs the input in the order of the options on the command line.
  void run(Interpreter interpreter, List<OptionSpec> order) {
    if (singleTransaction) {
      interpreter.beginSingleTransaction();
    }
    Iterator<String> nextCommand = commands.iterator();
    Iterator<String> nextStatement = statements.iterator();
    Iterator<String> nextFile = files.iterator();
    for (OptionSpec option : order) {
      switch (interpreter.stopped() ? "" : option.longestName()) {
        case "--command" -> interpreter.runText(nextCommand.next(), true);
        case "--execute" -> interpreter.runText(nextStatement.next(), false);
        case "--file" -> interpreter.runFile(nextFile.next());
        case "--list" -> interpreter.runText("\\l", false);
        default -> {}
      }
    }
    if (!namesInput()) {
      interpreter.runFile("-");
    }
    interpreter.endScripts();
  }
}
