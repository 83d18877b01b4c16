package io.massifdb.server.command;

import io.massifdb.cluster.recovery.RecoveryPlan;
import io.massifdb.cluster.recovery.Survey;
import io.massifdb.cluster.recovery.SurveyFile;
import io.massifdb.server.recovery.CatalogRecovery;
import io.massifdb.server.recovery.LossReport;
import io.massifdb.server.security.encryption.KeySource;
import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `massif node recover`: in one step on one machine, or in three on several.
@Command(
    name = "recover",
    description = {
      "Make a cluster of the stopped nodes that survived the loss of a majority. Shows what may be"
          + " lost and asks first.",
      "Exit code 0: done, or not needed; 1: not done; 2: bad usage."
    },
    mixinStandardHelpOptions = true)
public final class RecoverCommand implements Callable<Integer> {
  private static final String YES = "do not ask";

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "data directory of a survivor; once for each, and all of them")
  private List<Path> directories = new ArrayList<>();

  @Option(names = "--yes", description = YES)
  private boolean confirmed;

  @Mixin private StoreKeyOptions storeKeys = new StoreKeyOptions();

  @Override
  public Integer call() throws IOException {
    if (directories.isEmpty()) {
      throw new ParameterException(commandLine(), "--data DIR is required, once for each survivor");
    }
    KeySource keys = resolve(storeKeys);
    List<StoppedNode> nodes = new ArrayList<>();
    try {
      for (Path directory : directories) {
        nodes.add(new StoppedNode(directory, keys));
      }
      return carryOut(planFor(nodes), nodes, confirmed);
    } finally {
      nodes.forEach(StoppedNode::close);
    }
  }

  /// The plan of a run that was cut short, else a new one.
  private static RecoveryPlan planFor(List<StoppedNode> nodes) throws IOException {
    List<Survey> surveys = new ArrayList<>();
    for (StoppedNode node : nodes) {
      if (Files.exists(node.planFile())) {
        return CatalogRecovery.plan(read(node.planFile()));
      }
    }
    for (StoppedNode node : nodes) {
      surveys.add(node.survey());
    }
    return CatalogRecovery.plan(surveys);
  }

  @Command(
      name = "collect",
      description =
          "Step 1, on each survivor's machine: describe the stopped node. Changes nothing.",
      mixinStandardHelpOptions = true)
  int collect(
      @Option(
              names = "--data",
              required = true,
              paramLabel = "DIR",
              description = "its data directory")
          Path data,
      @Option(names = "--out", required = true, paramLabel = "FILE", description = "a new file")
          Path file,
      @Mixin StoreKeyOptions storeKey)
      throws IOException {
    try (StoppedNode node = new StoppedNode(data, resolve(storeKey))) {
      Survey survey = node.survey();
      Files.write(file, SurveyFile.encode(List.of(survey)), StandardOpenOption.CREATE_NEW);
      out()
          .printf(
              "node %d has %d replicas; wrote %s%n",
              survey.node().value(), survey.replicas().size(), file);
    }
    return 0;
  }

  @Command(
      name = "plan",
      description = "Step 2, anywhere: make and show the plan. Changes nothing.",
      mixinStandardHelpOptions = true)
  int plan(
      @Parameters(
              paramLabel = "FILE",
              arity = "1..*",
              description = "What was collected, of all survivors.")
          List<Path> collected,
      @Option(names = "--out", required = true, paramLabel = "FILE", description = "a new file")
          Path file)
      throws IOException {
    List<Survey> surveys = new ArrayList<>();
    for (Path each : collected) {
      surveys.addAll(read(each));
    }
    RecoveryPlan plan = CatalogRecovery.plan(surveys);
    if (show(plan)) {
      Files.write(file, plan.file(), StandardOpenOption.CREATE_NEW);
      out().println("wrote " + file);
    }
    return 0;
  }

  @Command(
      name = "apply",
      description = "Step 3, on each survivor's machine: carry the plan out.",
      mixinStandardHelpOptions = true)
  int apply(
      @Parameters(paramLabel = "PLAN", description = "The file of the plan.") Path file,
      @Option(
              names = "--data",
              required = true,
              paramLabel = "DIR",
              description = "its data directory")
          Path data,
      @Option(names = "--yes", description = YES) boolean yes,
      @Mixin StoreKeyOptions storeKey)
      throws IOException {
    RecoveryPlan plan = CatalogRecovery.plan(read(file));
    try (StoppedNode node = new StoppedNode(data, resolve(storeKey))) {
      return carryOut(plan, List.of(node), yes);
    }
  }

  private @Nullable KeySource resolve(StoreKeyOptions options) {
    return options.resolve(Invocation.environmentOf(commandLine().getCommandSpec()));
  }

  private static List<Survey> read(Path file) throws IOException {
    return SurveyFile.decode(Files.readAllBytes(file))
        .orElseThrow(() ->
            new IllegalStateException(
                file + " is damaged, or was not written by massif node recover"));
  }

  /// False if there is nothing to do.
  private boolean show(RecoveryPlan plan) {
    boolean needed = plan.ranges().changesSomething();
    out()
        .println(
            needed
                ? LossReport.of(plan)
                : "Every range has a majority on these nodes: just start them. Nothing was"
                    + " changed.");
    return needed;
  }

  private int carryOut(RecoveryPlan plan, List<StoppedNode> nodes, boolean yes) throws IOException {
    if (!show(plan)) {
      return 0;
    }
    if (!yes && !isConfirmed()) {
      throw new IllegalStateException(
          "not confirmed, so nothing was changed; answer yes, or give --yes");
    }
    // Each step is over on all nodes before the next begins, so a second run finds the plan.
    for (StoppedNode node : nodes) {
      node.prepare(plan);
    }
    String report = LossReport.of(plan);
    for (StoppedNode node : nodes) {
      node.apply(plan, report);
    }
    for (StoppedNode node : nodes) {
      node.finish();
      out().printf("node %d is recovered%n", node.identity().self().value());
    }
    return 0;
  }

  @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null again without a terminal
  private boolean isConfirmed() {
    Console terminal = System.console();
    out().flush();
    return terminal != null
        && terminal.isTerminal()
        && "yes".equals(terminal.readLine("Type yes to go on: "));
  }

  private PrintWriter out() {
    return commandLine().getOut();
  }

  private CommandLine commandLine() {
    return Objects.requireNonNull(spec).commandLine();
  }
}
