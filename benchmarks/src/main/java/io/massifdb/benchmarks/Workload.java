package io.massifdb.benchmarks;

import io.massifdb.benchmarks.bulk.BulkCommand;
import io.massifdb.benchmarks.comparison.CompareCommand;
import io.massifdb.benchmarks.comparison.MeasureCommand;
import io.massifdb.benchmarks.sweep.SweepCommand;
import io.massifdb.benchmarks.tpcc.TpccCommand;
import io.massifdb.benchmarks.tpch.TpchCommand;
import io.massifdb.benchmarks.vectors.VectorsCommand;
import io.massifdb.server.log.ProcessLog;
import io.massifdb.server.log.Severity;
import java.util.ServiceLoader;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// `massif workload`. Exit code 0: fine; 1: failed or an invariant is broken; 2: usage.
@Command(
    name = "massif workload",
    description = "Load generators over JDBC.",
    mixinStandardHelpOptions = true,
    subcommands = {
      BankCommand.class,
      KeyValueCommand.class,
      MeasureCommand.class,
      CompareCommand.class,
      BulkCommand.class,
      TpccCommand.class,
      TpchCommand.class,
      EverydayCommand.class,
      SweepCommand.class,
      VectorsCommand.class
    })
public final class Workload {
  private Workload() {}

  /// Ends the process with the exit code.
  public static void main(String... arguments) {
    ProcessLog.configure(
        ProcessLog.levels().withDefault("com.zaxxer.hikari", Severity.ERROR), ProcessLog.format());
    System.exit(run(arguments));
  }

  /// Runs the command and returns its exit code.
  public static int run(String... arguments) {
    CommandLine commands = new CommandLine(new Workload());
    ServiceLoader.load(AdditionalLoad.class).forEach(commands::addSubcommand);
    return commands
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExecutionExceptionHandler((failure, commandLine, _) -> {
          commandLine.getErr().println("massif workload: " + failure.getMessage());
          return CommandLine.ExitCode.SOFTWARE;
        })
        .execute(arguments);
  }
}
