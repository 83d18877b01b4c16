package io.massifdb.server.command;

import static io.massifdb.server.command.Massif.FREE_PORTS;
import static io.massifdb.testkit.Await.await;
import static io.massifdb.testkit.Await.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.security.Credentials;
import io.massifdb.server.security.PemFiles;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.SocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A secure node whose certificates change while it runs, or which is started without them.
@Timeout(120)
@Tag("slow")
class SecureLifeTest {
  @TempDir Path folder;
  private StartedNode started;
  private NodeProcess node;

  @BeforeEach
  void start() {
    massif("cert create-ca --certs @ca").succeeds();
    massif("cert create-node 127.0.0.1 --certs @ca --out @node").succeeds();
    massif("cert create-client --certs @ca --out @admin").succeeds();
    started = massif("start --data @data --certs @node" + FREE_PORTS).start();
    node = started.process();
    new Massif(
            folder,
            Map.of("MASSIF_PASSWORD", "secret"),
            "init --certs @admin --rpc " + node.rpcAddress())
        .succeeds();
    node.ready().join();
  }

  @AfterEach
  void stop() {
    started.close();
  }

  @Test
  void certificatesAreRenewedAndRevokedOnAllPorts() throws Exception {
    SocketFactory browser = sockets("TLSv1.3");
    SocketFactory admin = sockets("TLSv1.2");
    String login = http(browser, "POST /api/login", "", "user=massif&password=secret");
    String cookie = login.substring(login.indexOf("Cookie: "), login.indexOf("; Path")) + "\r\n";
    Files.copy(folder.resolve("node/node.crt"), folder.resolve("first.crt"));
    try (Connection early = connect()) {
      early.createStatement().execute("CREATE TABLE t (a int)");
      early.createStatement().execute("BEGIN; INSERT INTO t VALUES (1)");

      massif("cert renew @node/node.crt --certs @ca --lifetime 3d").succeeds();
      var renewed = PemFiles.certificates(folder.resolve("node/node.crt")).getFirst();
      awaitMetric("expiry_timestamp_seconds", renewed.getNotAfter().toInstant().getEpochSecond());
      for (String port : List.of(node.rpcAddress(), node.httpAddress())) {
        assertThat(handshake(admin, port).getPeerCertificates()).startsWith(renewed);
      }
      assertThat(count(early)).isOne();
      assertThat(http(browser, "GET /api/overview", cookie, "")).startsWith("HTTP/1.1 200 ");

      try (Connection late = connect()) {
        SSLSession resumable = handshake(admin, node.rpcAddress());
        assertThat(handshake(admin, node.rpcAddress()).getCreationTime())
            .isEqualTo(resumable.getCreationTime());
        revoke("@first.crt @admin/client.massif.crt", 2);
        assertThat(handshake(admin, node.rpcAddress()).getCreationTime())
            .isGreaterThan(resumable.getCreationTime());
        assertThatThrownBy(() -> count(early)).isInstanceOf(SQLException.class);
        assertThat(count(late)).isZero();
        assertThat(http(browser, "GET /api/overview", cookie, "")).startsWith("HTTP/1.1 401 ");
        assertThat(massif("node status --certs @admin --rpc " + node.rpcAddress()).fails(1))
            .contains("the certificate of CN=massif was revoked at");
      }
    }

    revoke("@node/node.crt", 3);
    awaitMetric("revoked", 1);
    assertThatThrownBy(this::connect).hasMessageContaining("SSL error");
    assertThatThrownBy(() -> http(browser, "GET /health", "", "")).isInstanceOf(IOException.class);
    assertThat(http(SocketFactory.getDefault(), "GET /health", "", ""))
        .contains(" 503 ", "the certificate of the node is revoked");

    massif("cert renew @node/node.crt @admin/client.massif.crt --certs @ca").succeeds();
    awaitMetric("revoked", 0);
    try (Connection again = connect()) {
      assertThat(count(again)).isZero();
    }
    massif("node status --certs @admin --rpc " + node.rpcAddress()).succeeds();
    Files.delete(folder.resolve("node/ca.crl"));
    awaitMetric("reload_failed", 1);
  }

  @Test
  void anInsecureStartOfASecureDirectoryWarns() throws Exception {
    String insecure = "start --data @data --insecure --sql 0 --http 0 --rpc " + node.rpcAddress();
    Path marker = folder.resolve("data/security");
    assertThat(restart(insecure).err.toString()).contains("warning: ", "ran with --certs before");
    assertThat(marker).hasContent("secure");

    // An earlier release leaves no marker, but as a rule an audit log.
    Files.delete(marker);
    assertThat(restart(insecure).err.toString()).contains("ran with --certs before");

    Files.delete(marker);
    Massif unaudited = restart(insecure + " --audit-dir @elsewhere");
    eventually(
        Duration.ofMinutes(2),
        () ->
            assertThat(unaudited.err.toString())
                .contains("holds passwords and may have run with --certs"));

    Files.writeString(marker, "insecure\n");
    assertThat(restart(insecure).err.toString()).isEmpty();
    assertThat(restart("start --data @new --insecure" + FREE_PORTS).err.toString())
        .doesNotContain("warning");
    assertThat(folder.resolve("new/security")).hasContent("insecure");
  }

  private Massif restart(String line) {
    started.close();
    Massif command = massif(line);
    started = command.start();
    return command;
  }

  private Massif massif(String line) {
    return new Massif(folder, line);
  }

  private void revoke(String files, int total) throws Exception {
    massif("cert revoke --certs @ca " + files).succeeds();
    Files.copy(folder.resolve("ca/ca.crl"), folder.resolve("node/ca.crl"), REPLACE_EXISTING);
    awaitMetric("revocations", total);
  }

  private void awaitMetric(String name, long value) throws Exception {
    String start = "massif_certificate_" + name + " ";
    await(start + value, Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(100))
        .until(() ->
            http(SocketFactory.getDefault(), "GET /metrics", "", "")
                .lines()
                .filter(line -> line.startsWith(start))
                .anyMatch(line -> Double.parseDouble(line.substring(start.length())) == value));
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://%s/massif?sslmode=verify-full&sslrootcert=%s"
            .formatted(node.sqlAddress(), folder.resolve("ca/ca.crt")),
        "massif",
        "secret");
  }

  private static int count(Connection connection) throws SQLException {
    try (ResultSet rows = connection.createStatement().executeQuery("SELECT count(*) FROM t")) {
      rows.next();
      return rows.getInt(1);
    }
  }

  /// Its sockets present the administrator's certificate, and resume each other's sessions.
  private SocketFactory sockets(String protocol) throws GeneralSecurityException, IOException {
    Credentials own = Credentials.read(folder.resolve("admin"), "client.massif");
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry("own", own.key(), new char[0], own.chain().toArray(Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, new char[0]);
    SSLContext context = SSLContext.getInstance(protocol);
    context.init(keys.getKeyManagers(), new TrustManager[] {own.trust()}, null);
    return context.getSocketFactory();
  }

  private static SSLSession handshake(SocketFactory sockets, String address) throws IOException {
    HostAndPort port = HostAndPort.parse(address);
    try (SSLSocket socket = (SSLSocket) sockets.createSocket(port.host(), port.port())) {
      socket.startHandshake();
      return socket.getSession();
    }
  }

  private String http(SocketFactory sockets, String line, String headers, String body)
      throws IOException {
    HostAndPort address = HostAndPort.parse(node.httpAddress());
    try (Socket socket = sockets.createSocket(address.host(), address.port())) {
      String request =
          "%s HTTP/1.0\r\nHost: %s\r\nX-Massif-Console: 1\r\n%sContent-Length: %d\r\n\r\n%s"
              .formatted(line, address, headers, body.length(), body);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
