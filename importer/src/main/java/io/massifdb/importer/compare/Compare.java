package io.massifdb.importer.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.importer.Addresses;
import io.massifdb.importer.Import;
import io.massifdb.importer.ImportException;
import io.massifdb.importer.Output;
import io.massifdb.importer.Server;
import io.massifdb.importer.Servers;
import io.massifdb.shell.connection.ConnectionString;
import io.massifdb.shell.connection.ConnectionTarget;
import io.massifdb.shell.system.ControllingTerminal;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ProcessText;
import io.massifdb.shell.system.Prompter;
import io.massifdb.shell.system.ShellException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.LogManager;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `compare`.
@Command(
    name = "massif compare",
    sortOptions = false,
    abbreviateSynopsis = true,
    description =
        "Compares a standby's database with its primary's at a matching moment: schema, roles,"
            + " grants, rows and sequences. Neither the writers nor the subscription wait for it.",
    footer = {
      "",
      "It exits with 0 if nothing differs, and with 1 on a difference or a failure.",
      "It needs a superuser on both sides. libpq's variables, such as PGUSER and",
      "PGPASSWORD, apply to both; a password may also come from ~/.pgpass or a prompt."
    })
public final class Compare {
  @Parameters(
      index = "0",
      paramLabel = "PRIMARY",
      description = "The primary's database, as a URL or keyword=value pairs.")
  private String primary = "";

  @Parameters(
      index = "1",
      paramLabel = "STANDBY",
      description = "The database that subscribes to it.")
  private String standby = "";

  @Option(
      names = "--switchover",
      description =
          "Require that the standby can take over now: the primary gets no writes, no sequence is"
              + " behind, and the materialized views are refreshed.")
  private boolean switchover;

  @Option(names = "--no-rows", description = "Compare neither rows nor large objects.")
  private boolean noRows;

  @Option(
      names = "--ignore",
      paramLabel = "OBJECT",
      description =
          "Accept the differences of an object, named as in the output, where * is any text: 'role"
              + " reader', 'rows of public.log_*'. May be repeated.")
  private List<String> ignored = new ArrayList<>();

  @Option(
      names = "--subscription",
      paramLabel = "NAME",
      description = "The subscription that follows the primary, if the standby has several.")
  private @Nullable String subscription;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "How long the standby may take to catch up (default 60).")
  private int waitSeconds = 60;

  @Option(
      names = {"-w", "--no-password"},
      description = "Never ask for a password.")
  private boolean neverAsk;

  @Option(
      names = {"-?", "--help"},
      usageHelp = true,
      description = "Show this text.")
  private boolean help;

  /// Runs the command and ends the process with its exit code.
  public static void main(String... arguments) {
    // The driver's warnings repeat what the command says.
    LogManager.getLogManager().reset();
    System.exit(
        run(
            List.of(arguments),
            new Import.Surroundings(
                ProcessText.environment(),
                System.out,
                System.err,
                new ControllingTerminal(),
                false)));
  }

  /// Runs the command and returns its exit code.
  public static int run(List<String> arguments, Import.Surroundings surroundings) {
    Output errors = new Output(surroundings.errors());
    Compare command = new Compare();
    CommandLine line = new CommandLine(command).setExpandAtFiles(false);
    try {
      line.parseArgs(ProcessText.arguments(arguments).toArray(new String[0]));
      if (command.help) {
        line.usage(new PrintWriter(surroundings.out(), true, UTF_8), CommandLine.Help.Ansi.OFF);
        return ExitCode.OK;
      }
      return command.run(surroundings, errors) ? ExitCode.OK : ExitCode.SOFTWARE;
    } catch (CommandLine.ParameterException | ShellException e) {
      errors.line("massif compare: " + Import.withoutPasswords(String.valueOf(e.getMessage())));
      errors.line("See massif compare --help.");
      return ExitCode.USAGE;
    } catch (ImportException e) {
      errors.line("massif compare: " + e.text());
      return ExitCode.SOFTWARE;
    }
  }

  private boolean run(Import.Surroundings surroundings, Output errors)
      throws ShellException, ImportException {
    if (waitSeconds < 1) {
      throw new ShellException("--wait must be at least 1");
    }
    Host system = new Host(surroundings.environment());
    Servers.Address first = address("primary", primary, system);
    Servers.Address second = address("standby", standby, system);
    Prompter passwords = neverAsk ? Prompter.NOBODY : surroundings.terminal();
    StandbyCheck.Plan plan =
        new StandbyCheck.Plan(
            subscription, Duration.ofSeconds(waitSeconds), !noRows, switchover, ignored);
    try (Server ofPrimary = logIn("primary", first, passwords, errors);
        Server ofStandby = logIn("standby", second, passwords, errors)) {
      return StandbyCheck.run(ofPrimary, ofStandby, plan, new Output(surroundings.out()));
    }
  }

  private static Servers.Address address(String side, String text, Host system)
      throws ShellException {
    if (!ConnectionString.isOne(text)) {
      throw new ShellException("the " + side + " must be a URL or keyword=value pairs");
    }
    Map<String, String> keywords = new HashMap<>(ConnectionString.parse(text));
    keywords.putIfAbsent("application_name", "massif compare");
    ConnectionTarget address = Addresses.complete(keywords, system);
    if (address.addresses().isEmpty()) {
      throw new ShellException("the " + side + " must be a running cluster, not an embedded one");
    }
    return new Servers.Address(address, system);
  }

  private static Server logIn(
      String side, Servers.Address address, Prompter passwords, Output errors)
      throws ImportException {
    return Servers.logIn(side, address, List.of(address.target().database()), passwords, errors);
  }
}
