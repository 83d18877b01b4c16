package io.massifdb.server.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.rangestore.replication.LeaseSettings;
import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.security.Certificates;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/// Two nodes in this process, with a certificate and passwords.
final class SecureNodes implements AutoCloseable {
  static final String PASSWORD = "root-secret";
  static final int MAX_CONNECTIONS = 10;

  private final Path root;
  private final List<NodeProcess> nodes = new ArrayList<>();
  private final SSLContext tls = SSLContext.getInstance("TLS");

  /// Node 1 has a short login timeout.
  SecureNodes(Path root) throws Exception {
    this.root = root;
    writeCertificates();
    List<String> join = new ArrayList<>();
    try (ServerSocket first = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ServerSocket second = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      join.add("127.0.0.1:" + first.getLocalPort());
      join.add("127.0.0.1:" + second.getLocalPort());
    }
    for (int i = 0; i < join.size(); i++) {
      nodes.add(
          NodeProcess.start(
              new NodeConfiguration(
                  root.resolve("node" + i),
                  "127.0.0.1:0",
                  join.get(i),
                  "127.0.0.1:0",
                  join,
                  false,
                  new Certificates(root),
                  NodeConfiguration.RANGE_SPLIT_BYTES,
                  NodeConfiguration.GC_TTL,
                  NodeConfiguration.DEAD_AFTER,
                  LeaseSettings.DEFAULT,
                  true,
                  ProcessMemory.ofThisProcess().sharedWithApplication(2),
                  new LoginSettings(MAX_CONNECTIONS, Duration.ofSeconds(i == 0 ? 60 : 4)),
                  AuditSettings.DEFAULT)));
    }
    nodes.getFirst().initialise(PASSWORD);
    nodes.forEach(node -> node.ready().join());
  }

  private void writeCertificates() throws Exception {
    Path file = root.resolve("keys.p12");
    String options =
        "-genkeypair -alias node -keyalg EC -dname CN=node -ext san=ip:127.0.0.1 -storetype PKCS12"
            + " -storepass secret -keystore";
    List<String> command = new ArrayList<>(List.of(options.split(" ")));
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.add(file.toString());
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream input = Files.newInputStream(file)) {
      keys.load(input, "secret".toCharArray());
    }
    writePem("node.key", "PRIVATE KEY", keys.getKey("node", "secret".toCharArray()).getEncoded());
    writePem("node.crt", "CERTIFICATE", keys.getCertificate("node").getEncoded());
    Files.copy(root.resolve("node.crt"), root.resolve("ca.crt"));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(keys);
    tls.init(null, trust.getTrustManagers(), null);
  }

  private void writePem(String name, String label, byte[] content) throws IOException {
    Files.writeString(
        root.resolve(name),
        "-----BEGIN %s-----\n%s\n-----END %s-----\n"
            .formatted(label, Base64.getMimeEncoder().encodeToString(content), label));
  }

  /// @param path the database, and parameters of the URL
  Connection connect(String user, String password, String path) throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", user);
    properties.setProperty("password", password);
    properties.setProperty("sslmode", "require");
    return DriverManager.getConnection(
        "jdbc:postgresql://" + nodes.getFirst().sqlAddress() + "/" + path, properties);
  }

  Socket socket(int node) throws IOException {
    HostAndPort address = HostAndPort.parse(nodes.get(node).sqlAddress());
    Socket socket = new Socket(address.host(), address.port());
    socket.setSoTimeout(30_000);
    socket.setTcpNoDelay(true);
    return socket;
  }

  SSLSocket encrypt(Socket plain) throws IOException {
    SSLSocket socket =
        (SSLSocket) tls.getSocketFactory().createSocket(plain, "127.0.0.1", plain.getPort(), true);
    socket.startHandshake();
    return socket;
  }

  Path auditLog() {
    return root.resolve("node0/audit/audit.log");
  }

  @Override
  public void close() {
    nodes.forEach(NodeProcess::close);
  }
}
