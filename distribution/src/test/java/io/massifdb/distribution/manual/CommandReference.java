package io.massifdb.distribution.manual;

import static io.massifdb.distribution.manual.Page.code;
import static io.massifdb.distribution.manual.Page.plain;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.benchmarks.AdditionalLoad;
import io.massifdb.benchmarks.Workload;
import io.massifdb.distribution.Demo;
import io.massifdb.fuzzer.Fuzz;
import io.massifdb.importer.Import;
import io.massifdb.importer.compare.Compare;
import io.massifdb.server.Main;
import io.massifdb.shell.Shell;
import io.massifdb.simulation.Simulate;
import io.massifdb.sqllogictest.SqlLogicTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The commands of the launcher, from its help text and their picocli models.
final class CommandReference {
  private CommandReference() {}

  static Page toolsPage() {
    CommandLine workload = new CommandLine(Workload.class);
    ServiceLoader.load(AdditionalLoad.class).forEach(workload::addSubcommand);
    Page page =
        new Page("Test tools")
            .add(
                "Load generators and checkers. The other [commands](commands.md) run and use a"
                    + " cluster.");
    describe(page, "##", "massif workload", workload);
    describe(page, "##", "massif sqllogictest", new CommandLine(SqlLogicTest.class));
    describe(page, "##", "massif fuzz", new CommandLine(Fuzz.class));
    describe(page, "##", "massif simulate", Simulate.commandLine());
    return page;
  }

  static Page page() throws IOException, InterruptedException {
    Page page =
        new Page("Commands")
            .verbatim(launcherHelp())
            .add(
                "Unless a command says otherwise, it exits with 0 on success, 1 on failure and 2"
                    + " on bad usage.");
    page.add("The [test tools](tools.md) have their own page.");
    describe(page, "##", "massif demo", new CommandLine(Demo.class));
    describe(page, "##", "massif sql", new CommandLine(Shell.class));
    describe(page, "##", "massif import", new CommandLine(Import.class));
    describe(page, "##", "massif compare", new CommandLine(Compare.class));
    Main.commandLine(Map.of())
        .getSubcommands()
        .forEach((word, command) -> describe(page, "##", "massif " + word, command));
    return page;
  }

  private static String launcherHelp() throws IOException, InterruptedException {
    Process launcher =
        new ProcessBuilder("bash", "../massif", "help").redirectErrorStream(true).start();
    String help = new String(launcher.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(launcher.waitFor()).as(help).isZero();
    return help;
  }

  private static void describe(Page page, String level, String name, CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    if (spec.usageMessage().hidden()) {
      return;
    }
    List<List<String>> rows = new ArrayList<>();
    for (ArgSpec argument : spec.args()) {
      if (isShown(argument)) {
        String meaning = plain(String.join(" ", argument.description()));
        rows.add(
            List.of(
                syntax(argument),
                argument.required() ? ("**required** " + meaning).strip() : meaning));
      }
    }
    page.add(level + " " + name)
        .add(plain(String.join(" ", spec.usageMessage().description())))
        .table(List.of("argument", "meaning"), rows);
    if (spec.aliases().length > 0) {
      page.add("Also named " + code(String.join("`, `", spec.aliases())) + ".");
    }
    String footer = String.join("\n", spec.usageMessage().footer());
    if (!footer.isBlank()) {
      page.verbatim(footer.replace("%n", "\n").replace("%%", "%"));
    }
    // An alias is a further key for the same command.
    command.getSubcommands().values().stream()
        .distinct()
        .forEach(child -> describe(page, "###", name + " " + child.getCommandName(), child));
  }

  private static boolean isShown(ArgSpec argument) {
    return !argument.hidden()
        && !(argument instanceof OptionSpec option && (option.usageHelp() || option.versionHelp()));
  }

  private static String syntax(ArgSpec argument) {
    String label =
        argument.arity().min() == 0 ? "[" + argument.paramLabel() + "]" : argument.paramLabel();
    if (argument instanceof OptionSpec option) {
      return code(
          String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + label : ""));
    }
    return code(argument.isMultiValue() ? label + "..." : label);
  }
}
