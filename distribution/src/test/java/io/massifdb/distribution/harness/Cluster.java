package io.massifdb.distribution.harness;

import static io.massifdb.distribution.harness.Client.concat;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.distribution.harness.Network.Port;
import io.massifdb.server.Main;
import io.massifdb.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/// Nodes as processes of their own, numbered from 1, with their data and logs below one directory.
public final class Cluster implements AutoCloseable {
  public static final List<Integer> FOUNDERS = List.of(1, 2, 3);

  /// The host of all nodes on [Loopback].
  public static final String HOST = "127.0.0.1";

  private static final int LOOPBACK_NODES = 5;
  private static final List<String> CLASS_PATH_COMMAND =
      List.of(
          Path.of(System.getProperty("java.home"), "bin", "java").toString(),
          "-Xmx384m",
          "-XX:+UseCompactObjectHeaders",
          "-XX:TieredStopAtLevel=1",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow",
          "-cp",
          System.getProperty("java.class.path"),
          Main.class.getName());

  private final Path directory;
  private final Network network;
  private final Map<String, String> environment;
  private final List<String> options;
  private final List<String> thisBuild;
  private final List<Node> nodes;
  private List<Integer> founders;

  /// Prepares five nodes on loopback that the packaged launcher starts. The first three found the
  /// cluster.
  ///
  /// @param environment of all nodes and commands
  /// @param options of `massif start`
  public Cluster(Path directory, Map<String, String> environment, String... options)
      throws IOException {
    this(directory, new Loopback(LOOPBACK_NODES), environment, options);
    useFounders(FOUNDERS);
  }

  /// Prepares the nodes of a network, which the cluster closes. All of them are founders.
  public Cluster(
      Path directory, Network network, Map<String, String> environment, String... options) {
    this(directory, network, environment, List.of(options), List.of(Program.MASSIF));
  }

  private Cluster(
      Path directory,
      Network network,
      Map<String, String> environment,
      List<String> options,
      List<String> thisBuild) {
    this.directory = directory;
    this.network = network;
    this.environment = environment;
    this.options = options;
    this.thisBuild = thisBuild;
    this.founders = numbers(network.size());
    this.nodes =
        founders.stream().map(node -> new Node(node, directory, thisBuild, environment)).toList();
  }

  /// Starts and initialises nodes from the class path of the tests, so they need no package.
  ///
  /// @param wrapper as for [#launch]
  public static Cluster founded(Path directory, int count, String... wrapper) throws Exception {
    return foundedBy(null, directory, count, wrapper);
  }

  /// As [#founded], but the nodes first run the build of another launcher.
  public static Cluster foundedBy(
      @Nullable String script, Path directory, int count, String... wrapper) throws Exception {
    Cluster cluster = fromClassPath(directory, count, Map.of(), "--insecure");
    try {
      cluster.useLauncher(script);
      for (int node : cluster.founders) {
        cluster.launch(node, wrapper);
      }
      cluster.found();
      return cluster;
    } catch (Exception | Error e) {
      cluster.close();
      throw e;
    }
  }

  /// Prepares three nodes with TLS that start from the class path of the tests.
  public static Cluster secure(Path directory, Path certificates, String password)
      throws IOException {
    return fromClassPath(
        directory, 3, Map.of("MASSIF_PASSWORD", password), "--certs", certificates.toString());
  }

  private static Cluster fromClassPath(
      Path directory, int founders, Map<String, String> environment, String... options)
      throws IOException {
    Network network = new Loopback(LOOPBACK_NODES);
    Cluster cluster =
        new Cluster(directory, network, environment, List.of(options), CLASS_PATH_COMMAND);
    cluster.useFounders(numbers(founders));
    return cluster;
  }

  private static List<Integer> numbers(int count) {
    return IntStream.rangeClosed(1, count).boxed().toList();
  }

  // ---- settings and addresses

  public Node node(int node) {
    return nodes.get(node - 1);
  }

  /// The numbers of all nodes that have addresses.
  public List<Integer> nodes() {
    return numbers(nodes.size());
  }

  /// Nodes that start from now on have these in `--join`, and [#url] names them.
  public void useFounders(List<Integer> numbers) {
    founders = numbers;
  }

  /// Nodes that start from now on use this launcher, or this build if it is null.
  public void useLauncher(@Nullable String script) {
    nodes.forEach(node -> node.useLauncher(script));
  }

  public Path directory() {
    return directory;
  }

  public Path data(int node) {
    return node(node).data();
  }

  /// The format version with which the node has marked its unencrypted directory.
  public int format(int node) throws IOException {
    return Integer.parseInt(Files.readString(data(node).resolve("format")).strip());
  }

  public String host(int node) {
    return network.address(node, Port.SQL).host();
  }

  public int sqlPort(int node) {
    return network.address(node, Port.SQL).port();
  }

  public int rpcPort(int node) {
    return network.address(node, Port.RPC).port();
  }

  public int httpPort(int node) {
    return network.address(node, Port.HTTP).port();
  }

  public String rpc(int node) {
    return network.address(node, Port.RPC).toString();
  }

  /// The driver's URL with the founders.
  public String url() {
    return url(founders);
  }

  /// The driver's URL with these nodes.
  public String url(List<Integer> numbers) {
    return "jdbc:massif://" + list(numbers, node -> network.address(node, Port.SQL)) + "/massif";
  }

  private static String list(List<Integer> numbers, Function<Integer, Object> value) {
    return numbers.stream().map(value).map(Object::toString).collect(joining(","));
  }

  // ---- starting and stopping

  /// Starts the founders that do not run yet and initialises them. The cluster reports PostgreSQL
  /// 15, because the `pg_dump` that tests run refuses a newer server.
  public void found(String... initOptions) throws Exception {
    found(concat(thisBuild, "init", "--postgresql-version=15"), initOptions);
  }

  /// As [#found], but with the command `init` of another launcher.
  public void foundThrough(String script, String... initOptions) throws Exception {
    found(List.of(script, "init"), initOptions);
  }

  private void found(List<String> command, String... initOptions) throws Exception {
    for (int node : founders) {
      if (!node(node).isMeantToRun()) {
        launch(node);
      }
    }
    List<String> init = concat(concat(command, "--rpc", rpc(1)), initOptions);
    // A node that was just started may not listen yet.
    await("init", Duration.ofSeconds(60), () -> commands().run(init).status() == 0);
    founders.forEach(this::awaitReady);
  }

  /// Starts a node without waiting for it.
  ///
  /// @param wrapper a command that runs its further arguments
  public void launch(int node, String... wrapper) throws IOException {
    List<String> all = new ArrayList<>();
    all.addAll(List.of("--sql", network.address(node, Port.SQL).toString(), "--rpc", rpc(node)));
    all.addAll(List.of("--http", network.address(node, Port.HTTP).toString()));
    all.addAll(List.of("--join", list(founders, this::rpc)));
    all.addAll(options);
    node(node).launch(concat(network.wrapper(node), wrapper), all);
  }

  /// Starts all, then waits until each is ready.
  public void start(List<Integer> numbers) throws Exception {
    for (int node : numbers) {
      launch(node);
    }
    numbers.forEach(this::awaitReady);
  }

  public void awaitReady(int node) {
    node(node).program().awaitLine("ready", Node.START_LIMIT);
  }

  /// Polls `/health` until it answers 200, and returns how often it said "catching up".
  public int awaitHealthy(int node) throws Exception {
    AtomicInteger catchingUp = new AtomicInteger();
    await(
        "node " + node + " is healthy",
        Node.START_LIMIT,
        () -> {
          node(node).assertRunning();
          try {
            String answer = get(node, "/health");
            if (answer.contains("catching up")) {
              catchingUp.incrementAndGet();
            }
            return answer.matches("(?s)HTTP/\\S+ 200 .*");
          } catch (IOException _) {
            return false; // The node does not listen yet.
          }
        });
    return catchingUp.get();
  }

  /// Sends SIGTERM to all these nodes at once, and waits until they have ended.
  public void terminate(int... numbers) throws Exception {
    for (int node : numbers) {
      node(node).program().terminate();
    }
    for (int node : numbers) {
      awaitEnd(node);
    }
  }

  public Program.Result awaitEnd(int node) throws Exception {
    return node(node).awaitEnd(Node.START_LIMIT);
  }

  /// Stops one after the other with SIGTERM. Each must end in order within 20 s.
  public void stop(List<Integer> numbers) throws Exception {
    for (int node : numbers) {
      node(node).stop();
    }
  }

  /// Sends SIGKILL.
  public void kill(int node) {
    node(node).kill();
  }

  /// Kills the node. The fault ends when the node has been started and is ready again.
  public Fault crash(int node) {
    kill(node);
    return () -> start(List.of(node));
  }

  /// Sends SIGSTOP, and SIGCONT when the fault ends.
  public Fault freeze(int node) throws Exception {
    return node(node).freeze();
  }

  /// Freezes the node for so long.
  public void pause(int node, Duration time) throws Exception {
    freeze(node).last(time);
  }

  /// Fails if a node has ended by itself. The next fault would otherwise take the majority, and
  /// look like a stall.
  public void assertRunning() throws IOException {
    for (Node node : nodes) {
      if (node.isMeantToRun()) {
        node.assertRunning();
      }
    }
  }

  // ---- watching

  /// The output of a node since its last start.
  public String log(int node) throws IOException {
    return node(node).program().log();
  }

  /// The output of all nodes, including those that have ended.
  public String logs() throws IOException {
    StringBuilder logs = new StringBuilder();
    for (Node node : nodes) {
      logs.append(node.logs());
    }
    return logs.toString();
  }

  /// Polls five times a second. A failure shows the end of each node's log.
  public void await(String what, Duration patience, Callable<Boolean> condition)
      throws IOException {
    try {
      Await.await(what, patience).pollInterval(Duration.ofMillis(200)).until(condition);
    } catch (ConditionTimeoutException e) {
      StringBuilder message = new StringBuilder("not within " + patience + ": " + what);
      for (int node : nodes()) {
        if (node(node).isMeantToRun()) {
          message.append("\nnode ").append(node).append(": ").append(node(node).program().tail());
        }
      }
      throw new AssertionError(message.toString(), e);
    }
  }

  /// Status line, headers and body.
  public String get(int node, String path) throws IOException {
    HostAndPort address = network.address(node, Port.HTTP);
    return network.exchange(
        address,
        "GET %s HTTP/1.0\r\nHost: %s\r\nConnection: close\r\n\r\n".formatted(path, address));
  }

  public int status(int node, String path) throws IOException {
    return Integer.parseInt(get(node, path).split(" ", 3)[1]);
  }

  // ---- clients

  /// Runs a command of this build.
  public Program.Result massif(String... arguments) throws Exception {
    return commands().run(concat(thisBuild, arguments));
  }

  /// Starts a command of this build, which the caller must close.
  public Program startMassif(String... arguments) throws IOException {
    return commands().start(concat(thisBuild, arguments));
  }

  /// Runs `massif node` against a node.
  public Program.Result admin(int node, String... arguments) throws Exception {
    return commands().run(concat(concat(concat(thisBuild, "node"), arguments), "--rpc", rpc(node)));
  }

  private Client commands() {
    return new Client(directory, network.clientWrapper(), environment, Program.PATIENCE);
  }

  public Client client(int node) {
    return client(List.of(node));
  }

  /// A client that tries these nodes in turn.
  public Client client(List<Integer> numbers) {
    return client(network.clientWrapper(), numbers);
  }

  /// A client on the host of its node, so that no fault of the network separates the two.
  public Client clientBeside(int node) {
    return client(network.wrapper(node), List.of(node));
  }

  private Client client(List<String> wrapper, List<Integer> numbers) {
    Map<String, String> variables = new HashMap<>();
    variables.put("PGHOST", list(numbers, this::host));
    variables.put("PGPORT", list(numbers, this::sqlPort));
    variables.putAll(Map.of("PGUSER", "massif", "PGDATABASE", "massif", "PGCONNECT_TIMEOUT", "10"));
    variables.putAll(environment);
    return new Client(directory, wrapper, variables, Program.PATIENCE);
  }

  /// The first row, with bars between its values; empty for a statement without rows. It uses JDBC,
  /// which reaches only nodes on [Loopback].
  public String query(int node, String sql) throws SQLException {
    assertThat(network).isInstanceOf(Loopback.class);
    try (Connection connection = DriverManager.getConnection(url(List.of(node)), "massif", "");
        Statement statement = connection.createStatement()) {
      if (!statement.execute(sql)) {
        return "";
      }
      try (ResultSet rows = statement.getResultSet()) {
        assertThat(rows.next()).as("a row of %s", sql).isTrue();
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
          values.add(rows.getString(i));
        }
        return String.join("|", values);
      }
    }
  }

  @Override
  public void close() {
    nodes.forEach(Node::close);
    network.close();
  }
}
