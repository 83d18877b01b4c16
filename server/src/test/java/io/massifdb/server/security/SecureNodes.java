package io.massifdb.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.membership.ClusterMessageCodec;
import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterRequest;
import io.massifdb.cluster.rpc.NettyTransport;
import io.massifdb.cluster.rpc.TransportConfiguration;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.rangestore.replication.LeaseSettings;
import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.server.login.LoginSettings;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An initialised secure cluster in this process. Clients talk to its first node.
final class SecureNodes implements AutoCloseable {
  static final String PASSWORD = "se:cret";
  private static final Duration LONG = Duration.ofSeconds(90);

  final TestAuthority authority;
  final Path adminCerts;
  private final List<NodeProcess> nodes = new ArrayList<>();

  /// Starts one node for each text of certificate extensions.
  SecureNodes(Path directory, String... extensions) throws Exception {
    authority = new TestAuthority(directory);
    adminCerts = authority.issue("client.massif", "massif", TestAuthority.CLIENT);
    List<String> rpc = FreePorts.addresses(extensions.length);
    for (String text : extensions) {
      start(directory, rpc, authority.issue("node", "node", text));
    }
    assertThat(ask(adminCerts, new ClusterRequest.Initialise(PASSWORD, "")))
        .isInstanceOf(ClusterReply.Initialised.class);
    nodes.forEach(node -> node.ready().join());
  }

  private void start(Path directory, List<String> rpc, Path certs) {
    nodes.add(
        NodeProcess.start(
            new NodeConfiguration(
                directory.resolve("node" + nodes.size()),
                "127.0.0.1:0",
                rpc.get(nodes.size()),
                "127.0.0.1:0",
                rpc,
                /* trust= */ false,
                new Certificates(certs),
                NodeConfiguration.RANGE_SPLIT_BYTES,
                NodeConfiguration.GC_TTL,
                NodeConfiguration.DEAD_AFTER,
                LeaseSettings.DEFAULT,
                /* acceptsClock= */ true,
                ProcessMemory.ofThisProcess().sharedWithApplication(rpc.size()),
                LoginSettings.DEFAULT,
                AuditSettings.DEFAULT)));
  }

  NodeProcess first() {
    return nodes.getFirst();
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:massif://" + first().sqlAddress() + "?massif.discover=false", "massif", PASSWORD);
  }

  @Override
  public void close() {
    nodes.parallelStream().forEach(NodeProcess::close);
  }

  ClusterReply ask(Path certs, ClusterRequest request) throws Exception {
    return ClusterMessageCodec.decodeReply(
        call(certs, Channel.CLUSTER, ClusterMessageCodec.encode(request)));
  }

  byte[] call(Path certs, Channel channel, byte[] payload) throws Exception {
    var configuration =
        new TransportConfiguration("", LONG, null, Certificates.administrator(certs));
    try (SystemClock clock = new SystemClock();
        NettyTransport transport =
            new NettyTransport(configuration, clock, _ -> Optional.empty())) {
      return transport.call(nodes.getFirst().rpcAddress(), channel, payload, LONG).get();
    }
  }
}
