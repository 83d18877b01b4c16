package io.massifdb.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.system.ControllingTerminal;
import io.massifdb.shell.system.ProcessText;
import io.massifdb.shell.system.Prompter;
import io.massifdb.shell.system.ShellException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.logging.LogManager;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `import`.
@Command(
    name = "massif import",
    sortOptions = false,
    abbreviateSynopsis = true,
    description =
        "Moves a database from a running PostgreSQL: reports what would not work, copies roles,"
            + " schema and rows, follows the changes, compares checksums and cuts over.",
    footer = {
      "",
      "The same command resumes after an interruption.",
      "Without --cut-over it asks on a terminal, and else leaves the target following.",
      "PGPASSWORD and libpq's other variables are the source's; MASSIF_PASSWORD is the",
      "target's. Either password may also come from ~/.pgpass or a prompt."
    })
public final class Import {
  /// For so long attempts may fail in a row, as they do while the target's nodes elect leaders.
  private static final Duration RETRY_PATIENCE = Duration.ofMinutes(2);

  /// An attempt that lasts so long has done work, and its failure begins a new series.
  private static final Duration USEFUL_ATTEMPT = Duration.ofMinutes(1);

  /// An error that returns in every long attempt must not keep the command running for ever.
  private static final int SERIES_MAX = 10;

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);

  @Option(names = "--check", description = "Only report what would not work.")
  private boolean check;

  @Option(
      names = "--cut-over",
      description = "Once the checksums are equal, close the source to all clients and finish.")
  private boolean cutOver;

  @Option(
      names = "--abandon",
      description = "Give the import up: remove the subscription, the slot and the publication.")
  private boolean abandon;

  @Mixin private final Addresses addresses = new Addresses();

  @Mixin private final Omissions omissions = new Omissions();

  @Option(
      names = "--tenant-group",
      paramLabel = "NAME",
      description = "Give the partitioned tables this tenant_group, as far as their keys agree.")
  private @Nullable String tenantGroup;

  @Option(
      names = "--pg-dump",
      paramLabel = "FILE",
      description = "The pg_dump to run, at least as new as the source (default: from the PATH).")
  private String dumpProgram = "pg_dump";

  @Option(
      names = {"-w", "--no-password"},
      description = "Never ask for a password.")
  private boolean neverAsk;

  @Option(
      names = {"-?", "--help"},
      usageHelp = true,
      description = "Show this text.")
  private boolean help;

  /// The process as the command sees it.
  ///
  /// @param terminal asks for passwords
  /// @param interactive whether `terminal` is also asked when to cut over
  public record Surroundings(
      Map<String, String> environment,
      OutputStream out,
      OutputStream errors,
      Prompter terminal,
      boolean interactive) {}

  /// Runs the command and ends the process with its exit code.
  @SuppressWarnings("SystemConsoleNull") // depends on the provider of the console
  public static void main(String... arguments) {
    // The driver's warnings repeat what the command says.
    LogManager.getLogManager().reset();
    java.io.Console console = System.console();
    System.exit(
        run(
            List.of(arguments),
            new Surroundings(
                ProcessText.environment(),
                System.out,
                System.err,
                new ControllingTerminal(),
                console != null && console.isTerminal())));
  }

  /// Runs the command and returns its exit code.
  public static int run(List<String> arguments, Surroundings surroundings) {
    Output errors = new Output(surroundings.errors());
    Import command = new Import();
    CommandLine line = new CommandLine(command).setExpandAtFiles(false);
    try {
      line.parseArgs(ProcessText.arguments(arguments).toArray(new String[0]));
      if (command.help) {
        line.usage(new PrintWriter(surroundings.out(), true, UTF_8), CommandLine.Help.Ansi.OFF);
        return ExitCode.OK;
      }
      return command.run(surroundings, errors);
    } catch (CommandLine.ParameterException | ShellException e) {
      errors.line("massif import: " + withoutPasswords(String.valueOf(e.getMessage())));
      errors.line("See massif import --help.");
      return ExitCode.USAGE;
    }
  }

  /// picocli repeats an argument that it does not expect.
  public static String withoutPasswords(String message) {
    return message
        .replaceAll("(?s)(://[^:/@]*:).*@", "$1***@")
        .replaceAll("(?s)(password\\s*=).*", "$1***");
  }

  private int run(Surroundings surroundings, Output errors) throws ShellException {
    if (Stream.of(check, cutOver, abandon).filter(given -> given).count() > 1) {
      throw new ShellException("--check, --cut-over and --abandon exclude each other");
    }
    if (tenantGroup != null && tenantGroup.isEmpty()) {
      throw new ShellException("--tenant-group needs a name");
    }
    Output out = new Output(surroundings.out());
    Servers.Address source = addresses.source(surroundings.environment());
    Servers.Address target =
        addresses.target(surroundings.environment(), source.target().database());
    Steps.Decision decision =
        !cutOver && surroundings.interactive()
            ? new TerminalDecision(surroundings.terminal(), out)
            : _ -> cutOver;
    Steps.Plan plan =
        new Steps.Plan(
            dumpProgram,
            addresses.sourceForNodes(),
            new ImportState.Choices(omissions.scope(), omissions.fewerRights()),
            omissions.trustedRoutines(),
            tenantGroup == null ? null : new TenantGrouping(tenantGroup),
            decision);
    Prompter passwords = neverAsk ? Prompter.NOBODY : surroundings.terminal();
    try (Servers servers = Servers.logIn(source, target, abandon, passwords, errors)) {
      Steps steps = new Steps(servers, plan, out);
      try {
        repeat(steps, servers, out);
        return ExitCode.OK;
      } catch (ImportException e) {
        errors.line("massif import: " + e.text());
        steps.describeSource(errors);
      }
    } catch (ImportException e) {
      errors.line("massif import: " + e.text());
    }
    return ExitCode.SOFTWARE;
  }

  private void repeat(Steps steps, Servers servers, Output out) throws ImportException {
    Stopwatch failing = new Stopwatch();
    int series = 1;
    while (true) {
      Stopwatch attempt = new Stopwatch();
      try {
        if (check) {
          steps.check();
        } else if (abandon) {
          steps.abandon();
        } else {
          steps.run();
        }
        return;
      } catch (ImportException e) {
        if (attempt.isPast(USEFUL_ATTEMPT) && series++ < SERIES_MAX) {
          failing = new Stopwatch();
        }
        if (!e.isPassing() || failing.isPast(RETRY_PATIENCE)) {
          throw e;
        }
        out.line("Trying again, because " + e.text());
        // This ends an open transaction. The source's session stays, since it may be the last one.
        servers.target().close();
        servers.targetAdmin().close();
        Stopwatch.pause(RETRY_PAUSE);
      }
    }
  }
}
