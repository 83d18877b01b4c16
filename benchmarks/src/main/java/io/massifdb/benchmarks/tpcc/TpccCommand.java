package io.massifdb.benchmarks.tpcc;

import io.massifdb.benchmarks.client.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `massif workload tpcc`: loads, runs and checks.
@Command(
    name = "tpcc",
    description = "The five transactions of TPC-C, then its twelve consistency conditions.",
    mixinStandardHelpOptions = true)
public final class TpccCommand implements Callable<Integer> {
  private static final int LOADERS_MAX = 4;
  private static final String UNDEFINED_TABLE = "42P01";

  private enum Isolation {
    READ_COMMITTED(Connection.TRANSACTION_READ_COMMITTED),
    REPEATABLE_READ(Connection.TRANSACTION_REPEATABLE_READ),
    SERIALIZABLE(Connection.TRANSACTION_SERIALIZABLE);

    final int level;

    Isolation(int level) {
      this.level = level;
    }
  }

  @Option(
      names = "--url",
      required = true,
      paramLabel = "JDBC-URL",
      description = "the server; with several, the connections go to them in turn")
  private List<String> urls = new ArrayList<>();

  @Option(names = "--user", description = "user (default ${DEFAULT-VALUE})")
  private String user = "massif";

  @Option(
      names = "--driver",
      paramLabel = "JAR",
      description = "jars of the JDBC driver, for a server other than MassifDB and PostgreSQL")
  private List<Path> jars = new ArrayList<>();

  @Option(names = "--init", description = "drop the tables and load them again")
  private boolean init;

  @Option(
      names = "--warehouses",
      paramLabel = "N",
      description = "to load (default 1) and to use (default all that are loaded)")
  private @Nullable Integer warehouses;

  @Option(
      names = "--shrink",
      paramLabel = "N",
      description = "for tests, with --init: an Nth of the items, customers and orders; up to 100")
  private int shrink = 1;

  @Option(
      names = "--layout",
      paramLabel = "NAME",
      description =
          "PLAIN (the default), or GROUPED, which makes each warehouse a tenant group of MassifDB;"
              + " with a jdbc:massif: URL, its transactions go to its node")
  private Layout layout = Layout.PLAIN;

  @Option(
      names = "--connections",
      paramLabel = "N",
      description = "connections (default ${DEFAULT-VALUE})")
  private int connections = 8;

  @Option(
      names = "--think-time",
      description =
          "ten terminals a warehouse with keying and think times; else one a connection, without")
  private boolean thinks;

  @Option(
      names = "--isolation",
      paramLabel = "LEVEL",
      description = "${COMPLETION-CANDIDATES} (default the server's)")
  private @Nullable Isolation isolation;

  @Option(
      names = "--warm-up",
      paramLabel = "S",
      description = "seconds before those that count (default ${DEFAULT-VALUE})")
  private int warmUp;

  @Option(
      names = "--seconds",
      paramLabel = "S",
      description = "how long; 0 only checks the conditions (default ${DEFAULT-VALUE})")
  private int seconds = 30;

  @Option(
      names = "--until",
      paramLabel = "FILE",
      description = "end as soon as this file is there, before the seconds are over")
  private @Nullable Path until;

  @Option(
      names = "--pause",
      paramLabel = "MS",
      description = "between the transactions of a connection (default ${DEFAULT-VALUE})")
  private int pauseMillis;

  @Option(
      names = "--faults",
      description =
          "go on after a lost connection, and check that no acknowledged order or payment is"
              + " missing; no other client may write the tables")
  private boolean allowsFaults;

  @Option(
      names = "--gaps",
      paramLabel = "FILE",
      description = "file for the times in which nothing succeeded")
  private @Nullable Path gaps;

  /// For the command line.
  public TpccCommand() {}

  @Override
  public Integer call() throws Exception {
    String mistake = mistake();
    if (mistake != null) {
      System.err.println("massif workload: " + mistake);
      return 2;
    }
    List<Endpoint> endpoints = new ArrayList<>();
    for (String url : urls) {
      endpoints.add(Endpoint.of(url, user, jars));
    }
    if (init) {
      long begun = System.nanoTime();
      Scale scale = Scale.of(Objects.requireNonNullElse(warehouses, 1), shrink);
      Population.load(endpoints.getFirst(), scale, layout, Math.min(connections, LOADERS_MAX));
      System.out.println(
          "loaded in " + Duration.ofNanos(System.nanoTime() - begun).toSeconds() + " s");
    }
    requireTables(endpoints.getFirst());
    Client.Faults faults = null;
    if (allowsFaults) {
      try (Connection connection = endpoints.getFirst().connect()) {
        faults = new Client.Faults(Commits.fromNow(connection));
      }
    }
    if (seconds > 0) {
      run(endpoints, faults);
    }
    try (Connection connection = endpoints.getFirst().connect()) {
      List<String> violations = new ArrayList<>();
      if (faults != null) {
        violations.addAll(faults.commits().violations(connection));
      }
      violations.addAll(Consistency.violations(connection));
      System.out.println(
          violations.isEmpty()
              ? "the 12 consistency conditions hold"
              : String.join("\n", violations));
      return violations.isEmpty() ? 0 : 1;
    }
  }

  private @Nullable String mistake() {
    if (connections < 1 || connections > 1000 || seconds < 0 || warmUp < 0) {
      return "--connections takes 1 to 1000, --seconds and --warm-up 0 or more";
    }
    if (pauseMillis < 0 || (pauseMillis > 0 && thinks)) {
      return "--pause takes 0 or more, and does not go with --think-time";
    }
    if ((warehouses != null && warehouses < 1) || shrink < 1 || shrink > Scale.SHRINK_MAX) {
      return "--warehouses takes 1 or more, --shrink 1 to " + Scale.SHRINK_MAX;
    }
    if (layout != Layout.PLAIN && thinks) {
      return "--think-time shares the connections among warehouses, so it needs the plain layout";
    }
    return shrink != 1 && !init ? "--shrink needs --init" : null;
  }

  private static void requireTables(Endpoint endpoint) throws SQLException {
    try (Connection connection = endpoint.connect()) {
      var _ = Scale.loaded(connection);
    } catch (SQLException e) {
      throw UNDEFINED_TABLE.equals(e.getSQLState())
          ? new SQLException("the tables of TPC-C are missing; load them with --init", e)
          : e;
    }
  }

  private Scale used(Endpoint endpoint) throws SQLException {
    try (Connection connection = endpoint.connect()) {
      Scale loaded = Scale.loaded(connection);
      int used = Objects.requireNonNullElse(warehouses, loaded.warehouses());
      if (used > loaded.warehouses()) {
        throw new SQLException(
            "only " + loaded.warehouses() + " warehouses are loaded; see --init");
      }
      return new Scale(used, loaded.items(), loaded.customers());
    }
  }

  private void run(List<Endpoint> endpoints, Client.@Nullable Faults faults)
      throws SQLException, InterruptedException, IOException {
    Scale scale = used(endpoints.getFirst());
    System.out.println(
        "tpcc: %s warehouses, %s items, %s customers a district, %s connections, %s think time"
            .formatted(
                scale.warehouses(),
                scale.items(),
                scale.customers(),
                connections,
                thinks ? "with" : "no"));
    List<Client> clients = new ArrayList<>();
    try {
      for (int i = 0; i < connections; i++) {
        Endpoint endpoint = endpoints.get(i % endpoints.size());
        int warehouse = Terminal.warehouseOf(scale, i);
        clients.add(new Client(() -> connect(endpoint, warehouse), faults));
      }
      Run run = new Run(scale, clients, thinks, Duration.ofMillis(pauseMillis));
      System.out.println(
          run.measure(
              Duration.ofSeconds(warmUp),
              Duration.ofSeconds(seconds),
              () -> until != null && Files.exists(until)));
      if (faults != null) {
        System.out.printf(
            "tpcc: longest stall %.2f s; errors %s%n",
            run.stalls().longestSeconds(),
            faults.countsByState().isEmpty() ? "none" : faults.countsByState());
      }
      if (gaps != null) {
        run.stalls().writeTo(gaps);
      }
    } finally {
      for (Client client : clients) {
        try {
          client.close();
        } catch (SQLException _) {
          // Its node has gone since its last transaction.
        }
      }
    }
  }

  private Connection connect(Endpoint endpoint, int warehouse) throws SQLException {
    Connection connection = endpoint.connect();
    layout.enter(connection, endpoint.url(), warehouse);
    if (isolation != null) {
      connection.setTransactionIsolation(isolation.level);
    }
    return connection;
  }
}
