package io.massifdb.distribution.processes;

import static io.massifdb.distribution.harness.Cluster.FOUNDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Program;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// A cluster with TLS and passwords, whose node 1 may have only 1,024 files.
class SecureClusterIT {
  private static final int SILENT_SOCKETS = 1100;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path directory;

  private static Cluster cluster;
  private static String certificates;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(
        Program.isInstalled("openssl") && Program.isInstalled("psql"),
        "SKIPPED: openssl or psql is not installed");
    certificates = Files.createDirectory(directory.resolve("certs")).toString();
    makeCertificates();
    cluster = new Cluster(directory, Map.of("MASSIF_PASSWORD", "secret"), "--certs", certificates);
    // The hard limit too, because the JVM raises the soft one.
    cluster.launch(1, "bash", "-c", "ulimit -n 1024 && exec \"$@\"", "limited");
    cluster.found("--certs", certificates);
  }

  private static void makeCertificates() throws Exception {
    Files.writeString(
        directory.resolve("extensions"),
        "subjectAltName=DNS:localhost,IP:127.0.0.1\nextendedKeyUsage=serverAuth,clientAuth\n");
    String script =
        """
        cd "$0"
        openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj '/CN=massif test CA' -keyout ca.key -out certs/ca.crt
        openssl req -newkey rsa:2048 -nodes -subj /CN=node -keyout certs/node.key -out node.csr
        openssl x509 -req -in node.csr -CA certs/ca.crt -CAkey ca.key -CAcreateserial -days 2 -extfile extensions -out certs/node.crt
        chmod 600 certs/node.key
        """;
    Program.run(directory, Map.of(), "bash", "-ec", script, directory.toString()).succeeded();
  }

  @AfterAll
  static void stop() throws Exception {
    if (cluster != null) {
      try {
        cluster.stop(FOUNDERS);
      } finally {
        cluster.close();
      }
    }
  }

  @Test
  void psqlVerifiesTheNodeAndNeedsThePassword() throws Exception {
    assertThat(psql(2, "secret").succeeded()).isEqualTo("42");
    assertThat(psql(2, "wrong").failed(2)).contains("password authentication failed");
  }

  @Test
  void commandsNeedACertificate() throws Exception {
    assertThat(cluster.massif("node", "status", "--rpc", cluster.rpc(1)).status()).isNotZero();
    assertThat(nodeStatus().lines()).filteredOn(line -> line.contains(" live ")).hasSize(3);
  }

  @Test
  void theProbeIsOpenAndThePageIsNot() throws Exception {
    assertThat(cluster.status(1, "/health/live")).isEqualTo(200);
    assertThat(cluster.status(1, "/")).isIn(307, 403);
  }

  /// More on each port than the node may have files. The RPC port is the slowest to shed them.
  @Test
  void silentSocketsKeepNobodyOut() throws Exception {
    assumeTrue(
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
            && system.getMaxFileDescriptorCount() >= 4096,
        "SKIPPED: this process may not open 4,096 files");
    List<Socket> sockets = new ArrayList<>();
    try {
      for (int port : List.of(cluster.rpcPort(1), cluster.sqlPort(1), cluster.httpPort(1))) {
        for (int i = 0; i < SILENT_SOCKETS; i++) {
          sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
        }
        assertThat(psql(1, "secret").succeeded()).isEqualTo("42");
        assertThat(cluster.status(1, "/health/live")).isEqualTo(200);
      }
      assertThat(nodeStatus()).contains(" live ");
      assertThat(cluster.logs()).doesNotContain("Too many open files");
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  private static Program.Result psql(int node, String password) throws Exception {
    return cluster
        .client(node)
        .with("PGPASSWORD", password)
        .with("PGSSLMODE", "verify-full")
        .with("PGSSLROOTCERT", certificates + "/ca.crt")
        .psql("SELECT 6 * 7");
  }

  private static String nodeStatus() throws Exception {
    return cluster
        .massif("node", "status", "--rpc", cluster.rpc(1), "--certs", certificates)
        .succeeded();
  }
}
