package io.massifdb.distribution.scaling;

import io.massifdb.benchmarks.tpcc.Layout;
import io.massifdb.simulation.AdditionalSimulation;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `massif simulate scaling`. Exit code 1: a statement failed or the data is wrong.
@Command(
    name = "scaling",
    description =
        "Runs TPC-C on simulated clusters of several sizes, and counts the work of the busiest node"
            + " for each transaction.",
    mixinStandardHelpOptions = true)
public final class ScalingCommand implements AdditionalSimulation {
  private static final int NODES_MIN = 3;
  private static final int NODES_MAX = 100;
  private static final int RANGE_MIB_MAX = 1024;

  @Spec private @Nullable CommandSpec spec;

  @Option(names = "--seed", description = "The seed; default ${DEFAULT-VALUE}.")
  private long seed = 1;

  @Option(
      names = "--nodes",
      split = ",",
      paramLabel = "N",
      description = "The sizes; ratios refer to the first. Default 3,9,27.")
  private List<Integer> sizes = List.of(3, 9, 27);

  @Option(
      names = "--layout",
      split = ",",
      paramLabel = "NAME",
      description = "${COMPLETION-CANDIDATES}, as for massif workload tpcc; default both.")
  private List<Layout> layouts = List.of(Layout.values());

  @Option(
      names = "--tied",
      description = "Terminals keep their node, instead of going to that of their tenant group.")
  private boolean isTied;

  @Option(
      names = "--warehouses",
      paramLabel = "N",
      description = "For each node: 1, 2 or 4; default ${DEFAULT-VALUE}.")
  private int warehouses = 2;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Transactions a second for each node; default ${DEFAULT-VALUE}.")
  private int rate = 100;

  @Option(
      names = "--decks",
      paramLabel = "N",
      description = "Counts N times 92 transactions for each node; default ${DEFAULT-VALUE}.")
  private int decks = 1;

  @Option(
      names = "--settle",
      paramLabel = "S",
      description =
          "Runs slowly first, until no range moves or for so many simulated seconds; default"
              + " ${DEFAULT-VALUE}.")
  private int settlingSeconds = 120;

  @Option(
      names = "--range-mib",
      paramLabel = "N",
      description =
          "The size of a range before it shrinks to a 200th, as the tables do; default"
              + " ${DEFAULT-VALUE}.")
  private int rangeMib = 512;

  @Option(names = "--each-node", description = "Also prints the work of every node.")
  private boolean eachNode;

  /// For the command line.
  public ScalingCommand() {}

  @Override
  public Integer call() throws InterruptedException {
    CommandLine command = Objects.requireNonNull(spec).commandLine();
    String mistake = mistake();
    if (mistake != null) {
      throw new ParameterException(command, mistake);
    }
    long rangeBytes = ((long) rangeMib << 20) / Experiment.SHRINK;
    Duration settling = Duration.ofSeconds(settlingSeconds);
    Comparison comparison = new Comparison();
    try {
      for (Layout layout : layouts) {
        play(
            new Experiment(seed, layout, warehouses, isTied, rate, decks, settling, rangeBytes),
            comparison,
            command.getOut());
      }
      command.getOut().print(comparison.table());
      command.getOut().flush();
      return 0;
    } catch (ExecutionException e) {
      command.getErr().println("massif simulate: " + e.getMessage());
      return 1;
    }
  }

  private void play(Experiment experiment, Comparison comparison, PrintWriter output)
      throws ExecutionException, InterruptedException {
    output.printf(
        "TPC-C, layout %s, seed %s, warehouses a node: %s, oracle.calls_max: %s%n%n",
        experiment.layout(), seed, warehouses, experiment.oracleCallsMax());
    Measurement first = null;
    for (int nodes : sizes) {
      Measurement measured = ScalingRun.of(experiment, nodes);
      first = first == null ? measured : first;
      comparison.add(experiment.layout(), measured, first);
      Report report = new Report(measured, first);
      output.println(report.summary());
      if (eachNode) {
        output.println(report.details());
      }
      output.flush();
    }
  }

  private @Nullable String mistake() {
    if (sizes.stream().anyMatch(nodes -> nodes < NODES_MIN || nodes > NODES_MAX)) {
      return "--nodes takes sizes from " + NODES_MIN + " to " + NODES_MAX;
    }
    if (warehouses < 1 || Terminals.PER_NODE % warehouses != 0) {
      return "--warehouses takes 1, 2 or 4";
    }
    if (rangeMib < 1 || rangeMib > RANGE_MIB_MAX) {
      return "--range-mib takes 1 to " + RANGE_MIB_MAX;
    }
    return rate < 1 || decks < 1 || settlingSeconds < 0
        ? "--rate and --decks take 1 or more, --settle 0 or more"
        : null;
  }
}
