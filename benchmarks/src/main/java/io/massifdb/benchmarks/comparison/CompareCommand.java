package io.massifdb.benchmarks.comparison;

import io.massifdb.benchmarks.client.Endpoint;
import io.massifdb.benchmarks.tpcc.Scale;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `massif workload compare`: MassifDB and its peers, all running, in turns.
@Command(
    name = "compare",
    description =
        "Loads on MassifDB beside PostgreSQL, another build or both, in turns; prints a"
            + " Markdown table.",
    mixinStandardHelpOptions = true)
public final class CompareCommand implements Callable<Integer> {
  @Option(names = "--postgres", paramLabel = "JDBC-URL", description = "the primary")
  private @Nullable String postgres;

  @Option(
      names = "--other",
      paramLabel = "JDBC-URL",
      description = "once for each node of another build of MassifDB")
  private List<String> otherNodes = new ArrayList<>();

  @Option(
      names = "--massif",
      required = true,
      paramLabel = "JDBC-URL",
      description = "once for each node, with one host")
  private List<String> nodes = new ArrayList<>();

  @Option(names = "--user", description = "user of all (default ${DEFAULT-VALUE})")
  private String user = "massif";

  @Option(
      names = "--postgres-pids",
      split = ",",
      paramLabel = "PID",
      description = "the postmasters on this machine, for processor time and wake-ups")
  private List<Long> postgresProcesses = new ArrayList<>();

  @Option(
      names = "--massif-pids",
      split = ",",
      paramLabel = "PID",
      description = "the same of the nodes")
  private List<Long> nodeProcesses = new ArrayList<>();

  @Option(
      names = "--other-pids",
      split = ",",
      paramLabel = "PID",
      description = "the same of the other build")
  private List<Long> otherProcesses = new ArrayList<>();

  @Option(
      names = "--metrics",
      split = ",",
      paramLabel = "URL",
      description = "/metrics of all nodes, for allocations and round trips")
  private List<URI> metrics = new ArrayList<>();

  @Option(
      names = "--other-metrics",
      split = ",",
      paramLabel = "URL",
      description = "the same of the other build")
  private List<URI> otherMetrics = new ArrayList<>();

  @Option(
      names = "--loads",
      split = ",",
      paramLabel = "LOAD",
      description =
          "of read, index, scan, update, bank, tpcc, pgbench, pgbench-split, oltp_point_select,"
              + " oltp_read_write, group, join, jdbc-batch, copy, create-index, schema (default"
              + " these), pgbench-100, contention, hot-row, batch, serial, ddl")
  private List<String> loads = new ArrayList<>();

  @Option(
      names = "--connections",
      paramLabel = "N",
      description = "clients (default ${DEFAULT-VALUE})")
  private int connections = 8;

  @Option(
      names = "--windows",
      paramLabel = "N",
      description = "of each system (default ${DEFAULT-VALUE})")
  private int windows = 5;

  @Option(
      names = "--window-millis",
      paramLabel = "MS",
      description =
          "length of a window; whole seconds for pgbench and sysbench (default ${DEFAULT-VALUE})")
  private long windowMillis = 3000;

  @Option(
      names = "--warm-up-millis",
      paramLabel = "MS",
      description =
          "the longest that a load warms up while its rate is not level (default ${DEFAULT-VALUE})")
  private long warmUpMillis = 120_000;

  @Option(
      names = "--cold-millis",
      paramLabel = "MS",
      description = "for nodes that have just started: first measure pgbench for so long")
  private long coldMillis;

  @Option(
      names = "--spread-only",
      description = "leave out the windows with all clients at one node")
  private boolean spreadOnly;

  @Option(
      names = "--settle-millis",
      paramLabel = "MS",
      description = "for the leases to follow the clients to one node (default ${DEFAULT-VALUE})")
  private long settleMillis = 5000;

  @Option(
      names = "--warehouses",
      paramLabel = "N",
      description = "of TPC-C (default ${DEFAULT-VALUE})")
  private int warehouses = 2;

  @Option(
      names = "--shrink",
      paramLabel = "N",
      description = "for tests: an Nth of the rows; up to 100")
  private int shrink = 1;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "file to which the table goes as well, after each load")
  private @Nullable Path out;

  /// For the command line.
  public CompareCommand() {}

  @Override
  public Integer call() throws Exception {
    if (IntStream.of(connections, windows, warehouses, shrink).anyMatch(it -> it < 1)
        || shrink > Scale.SHRINK_MAX
        || windowMillis < 1
        || warmUpMillis < 0
        || coldMillis < 0
        || settleMillis < 0) {
      System.err.println(
          "massif workload: counts and windows take 1 or more, --shrink up to 100, other times 0 or"
              + " more");
      return 2;
    }
    if (postgres == null && otherNodes.isEmpty()) {
      System.err.println("massif workload: give --postgres, --other or both");
      return 2;
    }
    if ((postgres == null && !postgresProcesses.isEmpty())
        || (otherNodes.isEmpty() && !otherProcesses.isEmpty())) {
      System.err.println(
          "massif workload: --postgres-pids needs --postgres, and --other-pids --other");
      return 2;
    }
    List<Case> cases = new ArrayList<>(Case.standard(warehouses, shrink));
    if (!loads.isEmpty()) {
      cases.addAll(Case.further());
      cases.removeIf(each -> !loads.contains(each.name()));
    }
    for (String name : loads) {
      if (cases.stream().noneMatch(each -> each.name().equals(name))) {
        System.err.println("massif workload: there is no load '" + name + "'");
        return 2;
      }
    }
    if (coldMillis > 0 && cases.stream().noneMatch(it -> it.name().equals(Comparison.COLD_LOAD))) {
      System.err.println("massif workload: --cold-millis needs the load pgbench");
      return 2;
    }
    List<Row> rows = cases.stream().map(Row::new).toList();
    List<Comparison.Servers> others = new ArrayList<>();
    if (!otherNodes.isEmpty()) {
      others.add(servers("other build", otherNodes, new Meter(otherProcesses, otherMetrics), true));
    }
    Comparison.Servers peer =
        postgres == null
            ? others.removeFirst()
            : servers(
                "PostgreSQL", List.of(postgres), new Meter(postgresProcesses, List.of()), false);
    // The window of pgbench has whole seconds.
    Duration cold = Duration.ofSeconds(Math.ceilDiv(coldMillis, 1000));
    new Comparison(
            peer,
            servers("MassifDB", nodes, new Meter(nodeProcesses, metrics), true),
            others,
            connections,
            new Comparison.Timing(
                windows,
                Duration.ofMillis(windowMillis),
                Duration.ofMillis(warmUpMillis),
                spreadOnly ? null : Duration.ofMillis(settleMillis),
                cold),
            () -> {
              if (out != null) {
                Files.writeString(out, Table.of(rows, peer, cold));
              }
            })
        .run(rows);
    System.out.print(Table.of(rows, peer, cold));
    return rows.stream().allMatch(row -> row.failure == null) ? 0 : 1;
  }

  private Comparison.Servers servers(String name, List<String> urls, Meter meter, boolean compiles)
      throws SQLException, IOException {
    List<Endpoint> endpoints = new ArrayList<>();
    for (String url : urls) {
      endpoints.add(Endpoint.of(url, user, List.of()));
    }
    return new Comparison.Servers(name, endpoints, meter, compiles);
  }
}
