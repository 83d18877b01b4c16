package io.massifdb.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.connection.ConnectionTarget;
import io.massifdb.shell.connection.Session;
import io.massifdb.shell.input.TextEncoding;
import io.massifdb.shell.input.Variables;
import io.massifdb.shell.output.Output;
import io.massifdb.shell.output.Progress;
import io.massifdb.shell.output.Settings;
import io.massifdb.shell.output.Sink;
import io.massifdb.shell.script.Context;
import io.massifdb.shell.script.HelpText;
import io.massifdb.shell.script.Interpreter;
import io.massifdb.shell.system.ControllingTerminal;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ProcessText;
import io.massifdb.shell.system.Prompter;
import io.massifdb.shell.system.ShellException;
import io.massifdb.shell.terminal.Console;
import io.massifdb.shell.terminal.TerminalScreen;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.logging.LogManager;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/// The command `sql`: an interactive shell on a terminal, else a runner of scripts.
///
/// Exit code 0: every statement succeeded; 1: one failed, or there is no connection; 2: bad usage.
/// An interactive session ends with 0. A program that already has a server opens a shell on it with
/// [#interactive].
@Command(
    name = "sql",
    sortOptions = false,
    abbreviateSynopsis = true,
    description = "The SQL shell: psql's options and backslash commands; try \\? inside.",
    footer = {
      "",
      "Without -c, -e and -f statements are read from standard input.",
      "The password comes from MASSIF_PASSWORD, PGPASSWORD, ~/.pgpass or a prompt.",
      "Exit code 0: all went well; 1: an error or no connection; 2: bad usage."
    })
public final class Shell implements Callable<Integer> {
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();
  @Mixin private final InputOptions input = new InputOptions();
  @Mixin private final OutputOptions format = new OutputOptions();

  @Option(
      names = {"-V", "--version"},
      description = "Show the version and end.")
  private boolean version;

  @Option(
      names = {"-?", "--help"},
      arity = "0..1",
      paramLabel = "TOPIC",
      description = "Show this text, or with commands or variables those.")
  private @Nullable String help;

  private final InputStream in;
  private final OutputStream out;
  private final PrintWriter errors;
  private final Host host;
  private final boolean mayUseTerminal;
  private boolean usesEnvironment;
  private List<OptionSpec> order = List.of();

  /// A shell on the streams of this process, for a program that names the server itself.
  public Shell() {
    this(System.in, System.out, System.err, ProcessText.environment(), true);
    usesEnvironment = false;
  }

  /// A shell on given streams; it connects as libpq's variables in `environment` say.
  Shell(
      InputStream in,
      OutputStream out,
      OutputStream errors,
      Map<String, String> environment,
      boolean mayUseTerminal) {
    this.in = in;
    this.out = out;
    this.errors = new PrintWriter(new OutputStreamWriter(errors, UTF_8), true);
    this.host = new Host(environment);
    this.mayUseTerminal = mayUseTerminal;
    this.usesEnvironment = true;
  }

  /// Runs the command and ends the process with its exit code.
  public static void main(String... arguments) {
    // The driver's warnings repeat what the shell says better, in the middle of the user's typing.
    LogManager.getLogManager().reset();
    // Unlike System.out, this stream tells when the disk is full or the pipe is closed.
    OutputStream out = new FileOutputStream(FileDescriptor.out);
    System.exit(
        new Shell(System.in, out, System.err, ProcessText.environment(), true)
            .execute(List.of(arguments)));
  }

  /// Runs the command for a program that names the server itself, and returns the exit code.
  public static int run(List<String> arguments) {
    return new Shell().execute(arguments);
  }

  int execute(List<String> arguments) {
    try {
      order =
          new CommandLine(this)
              .setExpandAtFiles(false)
              .setOverwrittenOptionsAllowed(true)
              .parseArgs(ProcessText.arguments(arguments).toArray(new String[0]))
              .matchedOptions();
    } catch (CommandLine.ParameterException | ShellException e) {
      return fail(e.getMessage() + "\nSee massif sql --help.", CommandLine.ExitCode.USAGE);
    }
    return call();
  }

  /// Opens an interactive shell on a server and returns when the user leaves it. Where standard
  /// input is no terminal, runs what it holds.
  ///
  /// @param banner shown first, may have several lines
  /// @return the exit code
  public int interactive(String toUrl, String banner) {
    connection.url = toUrl;
    return start(banner);
  }

  @Override
  public Integer call() {
    if (help == null && !version) {
      return start(null);
    }
    String text =
        switch (help) {
          case null -> "massif sql " + Version.TEXT + "\n";
          case "", "options" ->
              new CommandLine(new Shell()).getUsageMessage(CommandLine.Help.Ansi.OFF);
          case "commands" -> HelpText.COMMANDS + "\n";
          case "variables" -> HelpText.VARIABLES + "\n";
          default -> null;
        };
    if (text == null) {
      return fail("--help takes options, commands or variables", CommandLine.ExitCode.USAGE);
    }
    new PrintWriter(new OutputStreamWriter(out, UTF_8)).append(text).flush();
    return CommandLine.ExitCode.OK;
  }

  /// The configuration that results from the options.
  private record Setup(
      ConnectionTarget target, Variables variables, Settings settings, TextEncoding encoding) {}

  private int start(@Nullable String banner) {
    boolean interactive = !input.namesInput() && mayUseTerminal && isTerminal();
    Setup setup;
    try {
      if (interactive && input.singleTransaction) {
        throw new ShellException("-1 is for scripts: use it with -c, -f or redirected input");
      }
      ConnectionTarget target =
          ConnectionTarget.of(connection.keywords(host), host, usesEnvironment);
      String encoding = input.encoding == null ? target.value("client_encoding") : input.encoding;
      setup =
          new Setup(
              target,
              input.variables(),
              format.settings(),
              encoding == null
                  ? TextEncoding.DEFAULT
                  : TextEncoding.of(encoding, TextEncoding.SHELL_OPTION));
    } catch (ShellException e) {
      return fail(e.getMessage(), CommandLine.ExitCode.USAGE);
    }
    try {
      return interactive ? runInteractive(setup, banner) : runScripts(setup);
    } catch (ShellException | IOException | UncheckedIOException e) {
      return fail(e.getMessage(), CommandLine.ExitCode.SOFTWARE);
    }
  }

  private int fail(@Nullable String message, int exitCode) {
    errors.println("massif sql: " + message);
    return exitCode;
  }

  @SuppressWarnings("SystemConsoleNull") // depends on the provider of the console
  private static boolean isTerminal() {
    java.io.Console console = System.console();
    return console != null && console.isTerminal();
  }

  private Session connect(Setup setup, Prompter prompter, Output output) throws ShellException {
    return new Session(
        setup.target(),
        host,
        connection.neverAsk ? Prompter.NOBODY : prompter,
        connection.askFirst,
        output::error);
  }

  private int runScripts(Setup setup) throws ShellException {
    Prompter prompter = mayUseTerminal ? new ControllingTerminal() : Prompter.NOBODY;
    Context context = new Context(host, setup.variables(), prompter, in, setup.encoding());
    Progress progress =
        new Progress(mayUseTerminal && ControllingTerminal.showsErrors() ? errors : null);
    Sink user = new Sink("standard output", out, context::charset);
    try (Output output = new Output(user, errors, setup.settings(), progress, null);
        Session session = connect(setup, prompter, output)) {
      format.openFiles(output, context);
      Interpreter interpreter = new Interpreter(session, context, output);
      // Without it, a statement would run on and commit after Ctrl-C has ended the shell.
      Thread cancel = new Thread(interpreter::interrupt);
      Runtime.getRuntime().addShutdownHook(cancel);
      try {
        input.run(interpreter, order);
      } finally {
        removeHook(cancel);
      }
      return interpreter.hasFailed() ? CommandLine.ExitCode.SOFTWARE : CommandLine.ExitCode.OK;
    }
  }

  private static void removeHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // It is running.
    }
  }

  private int runInteractive(Setup setup, @Nullable String banner)
      throws ShellException, IOException {
    try (TerminalScreen screen = new TerminalScreen(host);
        Progress progress = new Progress(screen.writer());
        Output output =
            new Output(screen.sink(), screen.writer(), setup.settings(), progress, screen);
        Session session = connect(setup, screen, output)) {
      Context context = new Context(host, setup.variables(), screen, in, setup.encoding());
      format.openFiles(output, context);
      if (!setup.variables().isOn(Variables.QUIET)) {
        output.message(
            banner != null
                ? banner
                : "massif sql "
                    + Version.TEXT
                    + " (server speaks PostgreSQL "
                    + session.serverVersion()
                    + ")\nType help for help, \\q to quit.");
        output.message("");
      }
      new Console(screen, session, new Interpreter(session, context, output), context, !input.plain)
          .run(progress);
      return CommandLine.ExitCode.OK;
    }
  }
}
