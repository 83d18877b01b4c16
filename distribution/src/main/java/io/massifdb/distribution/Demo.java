package io.massifdb.distribution;

import io.massifdb.distribution.demo.DemoCluster;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.kvapi.Locality;
import io.massifdb.server.command.IsolationOption;
import io.massifdb.server.command.PostgresVersionOption;
import io.massifdb.server.command.StoreKeyOptions;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.server.memory.MemoryOptions;
import io.massifdb.server.memory.MemoryPlan;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.process.FirstSettings;
import io.massifdb.server.seam.ProcessExit;
import io.massifdb.server.security.encryption.KeySource;
import io.massifdb.server.security.encryption.StoreEncryption;
import io.massifdb.shell.Shell;
import io.massifdb.sqlengine.state.DefaultIsolation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `massif demo`: a cluster in this process, sample data, and a shell on it.
@Command(
    name = "massif demo",
    description = "A local cluster in one process, with sample data and a shell.",
    mixinStandardHelpOptions = true)
public final class Demo implements Callable<Integer> {
  private static final int PORT_MAX = 65_535;

  @Option(names = "--nodes", description = "number of nodes (default ${DEFAULT-VALUE})")
  private int nodes = 3;

  @Option(
      names = "--sql-port",
      description = "SQL port of the first node (default ${DEFAULT-VALUE})")
  private int sqlPort = 7432;

  @Option(
      names = "--http-port",
      description = "HTTP port of the first node (default ${DEFAULT-VALUE})")
  private int httpPort = 7480;

  @Option(
      names = "--rpc-port",
      description = "RPC port of the first node (default: free ones, or those that --data had)")
  private int rpcPort;

  @Option(
      names = "--locality",
      paramLabel = "LIST",
      description = "localities, dealt to the nodes in turn, as zone=a:zone=b:region=eu,zone=c")
  private String localities = "";

  @Option(names = "--data", description = "keep the data in this directory")
  private @Nullable Path data;

  @Option(names = "--no-shell", description = "run until SIGTERM")
  private boolean noShell;

  @Option(names = "-e", paramLabel = "SQL", description = "execute, print and exit")
  private List<String> statements = new ArrayList<>();

  @Mixin private IsolationOption isolation = new IsolationOption();

  @Mixin private PostgresVersionOption postgres = new PostgresVersionOption();

  @Mixin private StoreKeyOptions storeKey = new StoreKeyOptions();

  @Mixin private MemoryOptions memory = new MemoryOptions();

  /// For the training run of the start-up cache: the milliseconds that each load runs.
  @Option(names = "--exercise", hidden = true)
  private int exerciseMillis;

  Demo() {}

  /// Ends the process with 0, 1 (failed) or 2 (bad usage).
  public static void main(String[] arguments) {
    ProcessExit.arm();
    System.exit(
        new CommandLine(new Demo())
            .setExecutionExceptionHandler((failure, commandLine, _) -> {
              commandLine.getErr().println("massif: " + failure.getMessage());
              return 1;
            })
            .execute(arguments));
  }

  @Override
  public Integer call() throws SQLException, InterruptedException {
    if (nodes < 1 || nodes > 9) {
      System.err.println("massif: --nodes takes 1 to 9");
      return 2;
    }
    int last = PORT_MAX - nodes + 1;
    if (IntStream.of(sqlPort, httpPort, rpcPort).anyMatch(port -> port < 0 || port > last)) {
      System.err.println("massif: --sql-port, --http-port and --rpc-port take 0 to " + last);
      return 2;
    }
    List<Locality> places;
    try {
      places = Locality.parseRoundRobin(localities, nodes);
    } catch (IllegalArgumentException e) {
      System.err.println("massif: --locality: " + e.getMessage());
      return 2;
    }
    KeySource keys;
    try {
      keys = storeKey.resolve();
    } catch (IllegalArgumentException e) {
      System.err.println("massif: " + e.getMessage());
      return 2;
    }
    if (data != null) {
      StoreEncryption.check(data, keys);
      // Starting the first node would already write to the folder.
      for (int node = 1; node <= nodes; node++) {
        StoreEncryption.check(data.resolve("node" + node), keys);
      }
    }
    ProcessMemory budget = memory.budget(MemoryPlan.DEMO_PERCENT);
    FirstSettings first =
        new FirstSettings(
            postgres.version().orElse(PostgresVersion.DEFAULT), isolation.level().orElse(null));
    try (DemoCluster demo =
        DemoCluster.start(places, sqlPort, httpPort, rpcPort, data, keys, budget, first)) {
      String url = demo.url();
      // A kept cluster takes the options only by these statements.
      if (isolation.level().isPresent()) {
        execute(url, DefaultIsolation.statement(isolation.level().get()));
      }
      if (postgres.version().isPresent()) {
        execute(url, postgres.version().get().statement());
      }
      loadSample(url);
      if (!statements.isEmpty()) {
        int outcome = Shell.run(shellArguments(url));
        return outcome == 0 && exerciseMillis > 0
            ? TrainingLoads.run(url, exerciseMillis)
            : outcome;
      }
      if (noShell) {
        return waitForTermination(demo, url);
      }
      return new Shell().interactive(url, banner(demo.cluster(), url));
    }
  }

  private List<String> shellArguments(String url) {
    List<String> arguments = new ArrayList<>(List.of("--url", url));
    for (String statement : statements) {
      arguments.add("-e");
      arguments.add(statement);
    }
    return arguments;
  }

  private int waitForTermination(DemoCluster demo, String url) throws InterruptedException {
    CountDownLatch asked = new CountDownLatch(1);
    CountDownLatch stopped = new CountDownLatch(1);
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  asked.countDown();
                  demo.close();
                  stopped.countDown();
                },
                "shutdown"));
    System.out.println("ready %s http://%s/".formatted(url, demo.httpAddress()));
    System.out.flush();
    asked.await();
    stopped.await();
    return 0;
  }

  private static String banner(EmbeddedCluster cluster, String url) {
    return """
    MassifDB demo: %d nodes in this process, sample tables customers, products, orders.
      console  http://%s/
      JDBC     %s
      psql     psql -h 127.0.0.1 -p %d -U massif massif
    \\? for help, \\q to quit.
    """
        .formatted(
            cluster.nodes().size(),
            cluster.nodes().getFirst().httpAddress(),
            url,
            cluster.sqlPort(0));
  }

  private static void execute(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url, "massif", "");
        Statement statement = connection.createStatement()) {
      var _ = statement.execute(sql);
    }
  }

  /// Once: a kept cluster has the tables already.
  private static void loadSample(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url, "massif", "");
        Statement statement = connection.createStatement()) {
      if (hasSample(statement)) {
        return;
      }
      for (String sql : sample().split(";\\s*\\n")) {
        if (!sql.isBlank()) {
          var _ = statement.execute(sql);
        }
      }
    }
  }

  private static boolean hasSample(Statement statement) throws SQLException {
    try (ResultSet none = statement.executeQuery("SELECT id FROM customers LIMIT 0")) {
      return true;
    } catch (SQLException e) {
      if ("42P01".equals(e.getSQLState())) {
        return false;
      }
      throw e;
    }
  }

  private static String sample() {
    try (InputStream resource = Demo.class.getResourceAsStream("sample.sql")) {
      if (resource == null) {
        throw new IllegalStateException("sample.sql is missing");
      }
      return new String(resource.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
