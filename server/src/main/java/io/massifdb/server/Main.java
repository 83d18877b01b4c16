package io.massifdb.server;

import io.massifdb.server.command.DebugCommand;
import io.massifdb.server.command.InitCommand;
import io.massifdb.server.command.Invocation;
import io.massifdb.server.command.NodeCommand;
import io.massifdb.server.command.RangeCommand;
import io.massifdb.server.command.StartCommand;
import io.massifdb.server.command.cert.CertCommand;
import io.massifdb.server.command.config.Spelling;
import io.massifdb.server.seam.FileFailures;
import io.massifdb.server.seam.ProcessExit;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/// The commands that run or administer nodes. Exit codes: 0 fine, 1 failed, 2 bad usage.
@Command(name = "massif", mixinStandardHelpOptions = true)
public final class Main implements Invocation {
  private static final List<Class<?>> COMMANDS =
      List.of(
          StartCommand.class,
          InitCommand.class,
          CertCommand.class,
          NodeCommand.class,
          RangeCommand.class,
          DebugCommand.class);

  private final Map<String, String> environment;

  private Main() {
    this(System.getenv());
  }

  private Main(Map<String, String> environment) {
    this.environment = environment;
  }

  /// Ends the process with the command's exit code.
  public static void main(String[] arguments) {
    ProcessExit.arm();
    System.exit(run(arguments));
  }

  static int run(String... arguments) {
    return commandLine(System.getenv(), arguments).execute(arguments);
  }

  /// Returns a parser for `arguments`. It knows all commands unless the first argument names one,
  /// because picocli takes long to read the annotations of each.
  public static CommandLine commandLine(Map<String, String> environment, String... arguments) {
    List<Class<?>> named =
        COMMANDS.stream()
            .filter(it ->
                arguments.length > 0 && it.getAnnotation(Command.class).name().equals(arguments[0]))
            .toList();
    CommandLine parser = new CommandLine(new Main(environment));
    for (Class<?> command : named.isEmpty() ? COMMANDS : named) {
      parser.addSubcommand(command);
    }
    return parser
        .setParameterExceptionHandler((mistake, _) -> explain(mistake))
        .setExecutionExceptionHandler((failure, commandLine, _) -> {
          commandLine.getErr().println("massif: " + reason(failure));
          return 1;
        });
  }

  @Override
  public Map<String, String> environment() {
    return environment;
  }

  /// Prints a short error, because the full usage would scroll it off the screen.
  private static int explain(ParameterException mistake) {
    CommandLine command = mistake.getCommandLine();
    PrintWriter err = command.getErr();
    err.println("massif: " + mistake.getMessage());
    if (mistake instanceof UnmatchedArgumentException unknown && unknown.isUnknownOption()) {
      List<String> names =
          command.getCommandSpec().options().stream().map(OptionSpec::longestName).toList();
      Spelling.suggestion(unknown.getUnmatched().getFirst().replaceFirst("=.*", ""), names)
          .ifPresent(name -> err.println("Did you mean " + name + "?"));
    }
    if (command.getSubcommands().isEmpty()) {
      err.println("Try '" + command.getCommandSpec().qualifiedName() + " --help'.");
    } else {
      command.usage(err);
    }
    return CommandLine.ExitCode.USAGE;
  }

  private static String reason(Throwable failure) {
    if (failure instanceof CompletionException && failure.getCause() != null) {
      return reason(failure.getCause());
    }
    if (failure instanceof IOException file) {
      return FileFailures.reason(file);
    }
    String message = failure.getMessage();
    return message == null ? failure.toString() : message;
  }
}
