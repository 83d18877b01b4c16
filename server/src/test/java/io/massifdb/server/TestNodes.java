package io.massifdb.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.rpc.AddressBook;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.kvapi.Locality;
import io.massifdb.rangestore.replication.LeaseSettings;
import io.massifdb.server.configuration.Advertised;
import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.configuration.TelemetrySettings;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.server.login.LoginSettings;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.node.Node;
import io.massifdb.server.process.FirstSettings;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.seam.archive.DirectoryRules;
import io.massifdb.server.security.Certificates;
import io.massifdb.server.security.encryption.KeySource;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Nodes in this process that a test configures, stops and starts one by one. They are numbered
/// from 1, and keep their addresses across restarts. A test that only needs a running cluster uses
/// `EmbeddedCluster`.
public final class TestNodes implements AutoCloseable {
  private final Path directory;
  private final int founders;
  private final Map<Integer, Options> options = new TreeMap<>();
  private final Map<Integer, NodeProcess> processes = new TreeMap<>();
  private final Map<Integer, Relay> advertised = new TreeMap<>();
  private final List<Relay> relays = new ArrayList<>();
  private boolean isBehindRelays;

  /// What a test may change before a node starts. [NodeConfiguration] describes the fields.
  public static final class Options {
    public Path data;
    public String rpc;

    /// Null stands for the RPC addresses of the founders.
    public @Nullable List<String> join;

    /// With certificates, the node also asks for passwords.
    public @Nullable Certificates certificates;

    public Duration gcTtl = NodeConfiguration.GC_TTL;
    public LoginSettings logins = LoginSettings.DEFAULT;
    public @Nullable KeySource storeKey;

    /// Replaces the addresses of the other nodes that the cluster has stored.
    public @Nullable AddressBook routes;

    private final String sql;
    private final String http;

    private Options(Path data) {
      List<String> free;
      try {
        free = FreePorts.addresses(3);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      this.data = data;
      this.rpc = free.get(0);
      this.sql = free.get(1);
      this.http = free.get(2);
    }
  }

  /// Starts nothing yet. Node `n` keeps its data in the folder `noden` of `directory`.
  public TestNodes(Path directory, int founders) {
    this.directory = directory;
    this.founders = founders;
  }

  public Options options(int node) {
    return options.computeIfAbsent(node, _ -> new Options(directory.resolve("node" + node)));
  }

  /// Lets each node `n` advertise a [Relay] in front of its SQL port, and the zone `zn`.
  public TestNodes behindRelays() {
    isBehindRelays = true;
    return this;
  }

  // ---- starting and stopping

  /// Founds a cluster whose superuser has no password, and returns when it serves.
  public TestNodes found() throws Exception {
    return found("");
  }

  public TestNodes found(String password) throws Exception {
    launchFounders();
    // Tests run the tools of PostgreSQL 15 against these nodes.
    process(1).initialise(password, FirstSettings.of(PostgresVersion.V15));
    return awaitReady();
  }

  /// Starts the founders, and does not wait for them.
  public TestNodes launchFounders() throws IOException {
    for (int node = 1; node <= founders; node++) {
      launch(node);
    }
    return this;
  }

  /// Starts or restarts a node, and does not wait for it. One that is no founder joins.
  public NodeProcess launch(int node) throws IOException {
    if (isBehindRelays) {
      if (!advertised.containsKey(node)) {
        advertised.put(node, relayTo(node));
      }
      advertised(node).leadTo(sql(node));
    }
    processes.put(node, NodeProcess.start(configuration(node), options(node).routes));
    return process(node);
  }

  /// Launches a node, and returns when it serves.
  public NodeProcess start(int node) throws Exception {
    launch(node);
    awaitReady(node);
    return process(node);
  }

  /// Returns when all launched nodes serve. If one does not, this stops them all.
  public TestNodes awaitReady() throws Exception {
    try {
      for (int node : processes.keySet()) {
        awaitReady(node);
      }
      return this;
    } catch (Exception e) {
      close();
      throw e;
    }
  }

  private void awaitReady(int node) throws Exception {
    assertThat(process(node).ready().get(90, TimeUnit.SECONDS).value()).isEqualTo(node);
  }

  /// Stops a node behind relays, so that its clients notice only the end of their connections.
  public void kill(int node, Relay... fronts) throws IOException {
    advertised(node).leadTo(Relay.NOWHERE);
    for (Relay front : fronts) {
      front.leadTo(Relay.NOWHERE);
    }
    process(node).close();
  }

  public NodeConfiguration configuration(int node) {
    Options chosen = options(node);
    return new NodeConfiguration(
        chosen.data,
        chosen.sql,
        chosen.rpc,
        chosen.http,
        Objects.requireNonNullElseGet(chosen.join, this::rpcOfFounders),
        /* trust= */ chosen.certificates == null,
        chosen.certificates,
        NodeConfiguration.RANGE_SPLIT_BYTES,
        chosen.gcTtl,
        NodeConfiguration.DEAD_AFTER,
        LeaseSettings.DEFAULT,
        /* acceptsClock= */ true,
        ProcessMemory.ofThisProcess().sharedWithApplication(founders),
        chosen.logins,
        AuditSettings.DEFAULT,
        isBehindRelays
            ? new Advertised(advertised(node).address(), "", "", new Locality("", "z" + node))
            : Advertised.AS_LISTENING,
        TelemetrySettings.OFF,
        DirectoryRules.ANYWHERE,
        chosen.storeKey);
  }

  /// Stops the nodes, which can be launched again, and closes the relays.
  @Override
  public void close() throws IOException {
    for (Relay relay : relays) {
      relay.close();
    }
    processes.values().parallelStream().forEach(NodeProcess::close);
  }

  // ---- reaching a node

  public NodeProcess process(int node) {
    return Objects.requireNonNull(processes.get(node));
  }

  public Node node(int node) {
    return Objects.requireNonNull(process(node).node());
  }

  public String rpc(int node) {
    return options(node).rpc;
  }

  public List<String> rpcOfFounders() {
    return IntStream.rangeClosed(1, founders).mapToObj(this::rpc).toList();
  }

  /// The address at which the node itself listens for SQL clients.
  public String sql(int node) {
    return options(node).sql;
  }

  public Relay advertised(int node) {
    return Objects.requireNonNull(advertised.get(node));
  }

  /// Opens a new address of the node, of which the driver remembers nothing.
  public Relay relayTo(int node) throws IOException {
    Relay relay = new Relay(sql(node));
    relays.add(relay);
    return relay;
  }

  /// The URL with which our driver uses exactly this node.
  public String pinned(int node) {
    return "jdbc:massif://" + sql(node) + "/massif?massif.discover=false";
  }

  /// Opens a session whose values come as the text that psql shows in UTC.
  public Connection connect(int node, String database) throws SQLException {
    String url =
        "jdbc:postgresql://"
            + sql(node)
            + "/"
            + database
            + "?preferQueryMode=simple&socketTimeout=90";
    Connection connection = DriverManager.getConnection(url, "massif", "");
    Sql.run(connection, "SET TIME ZONE 'UTC'");
    return connection;
  }

  /// Connects with PgJDBC, as the superuser without a password.
  public Connection connect(int node) throws SQLException {
    return DriverManager.getConnection("jdbc:postgresql://" + sql(node) + "/massif?user=massif");
  }
}
