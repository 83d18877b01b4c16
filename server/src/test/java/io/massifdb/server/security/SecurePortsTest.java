package io.massifdb.server.security;

import static io.massifdb.testkit.Await.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.membership.AddressList;
import io.massifdb.cluster.membership.ClusterMessageCodec;
import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterRequest;
import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.cluster.rpc.NettyTransport;
import io.massifdb.cluster.rpc.TransportConfiguration;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.server.TestNodes;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The RPC and HTTP ports of a secure cluster whose two nodes have different certificates.
@Timeout(120)
@Tag("slow")
class SecurePortsTest {
  private static final String PASSWORD = "se:cret";
  private static final SocketFactory PLAIN = SocketFactory.getDefault();

  @TempDir static Path directory;
  private static TestNodes nodes;
  private static TestAuthority authority;
  private static Path adminCerts;
  private static SocketFactory tls;

  @BeforeAll
  static void start() throws Exception {
    authority = new TestAuthority(directory);
    adminCerts = authority.issue("client.massif", "massif", TestAuthority.CLIENT);
    nodes = authority.certifyNodes(TestAuthority.NODE, "subjectAltName=IP:127.0.0.1");
    nodes.launchFounders();
    assertThat(request(adminCerts, new ClusterRequest.Initialise(PASSWORD, "", "")))
        .isInstanceOf(ClusterReply.Initialised.class);
    nodes.awaitReady();
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE ROLE alice LOGIN PASSWORD 'a'");
      statement.execute("CREATE ROLE locked SUPERUSER NOLOGIN PASSWORD 'l'");
    }
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {authority.trust()}, null);
    tls = context.getSocketFactory();
  }

  private static Connection connect() throws SQLException {
    return DriverManager.getConnection(nodes.pinned(1), "massif", PASSWORD);
  }

  private static ClusterReply request(Path certs, ClusterRequest request) throws Exception {
    return ClusterMessageCodec.decodeReply(
        call(certs, Channel.CLUSTER, ClusterMessageCodec.encode(request)));
  }

  private static byte[] call(Path certs, Channel channel, byte[] payload) throws Exception {
    Duration patience = Duration.ofSeconds(90);
    var configuration =
        new TransportConfiguration("", patience, null, Certificates.administrator(certs));
    try (SystemClock clock = new SystemClock();
        NettyTransport transport =
            new NettyTransport(configuration, clock, _ -> Optional.empty())) {
      return transport.call(nodes.rpc(1), channel, payload, patience).get();
    }
  }

  @AfterAll
  static void stop() throws Exception {
    if (nodes != null) {
      nodes.close();
    }
  }

  @Test
  void administratorsAndNodesRunAdminCommands() throws Exception {
    for (Path certs : List.of(adminCerts, authority.issue("node", "third", TestAuthority.NODE))) {
      assertThat(request(certs, new ClusterRequest.Status()))
          .isInstanceOf(ClusterReply.StatusReport.class);
    }
  }

  @Test
  void adminCommandsAreAuditedWithoutThePassword() throws IOException {
    Path log = AuditSettings.DEFAULT.directoryFor(nodes.options(1).data).resolve("audit.log");
    assertThat(Files.readString(log))
        .contains("\"certificate\":\"CN=massif\",\"command\":\"init\",\"outcome\":\"ok\"")
        .doesNotContain(PASSWORD);
  }

  @Test
  void anAdministratorIsNoNode() {
    NodeDescriptor node = new NodeDescriptor(new NodeId(0), "127.0.0.1:0", "", "", "");
    for (ClusterRequest request :
        List.of(
            new ClusterRequest.Join(node),
            new ClusterRequest.Bootstrap("x", List.of(node)),
            new ClusterRequest.Exchange(new AddressList("x", node, List.of())))) {
      assertThatThrownBy(() -> request(adminCerts, request))
          .hasMessageContaining("is not a node's");
    }
    for (Channel channel : List.of(Channel.KV, Channel.RAFT, Channel.CLUSTER)) {
      assertThatThrownBy(() -> call(adminCerts, channel, new byte[0]))
          .hasMessageContaining("is not a node's");
    }
  }

  @Test
  void anotherClientCertificateMayDoNothing() throws Exception {
    Path certs = authority.issue("node", "alice", TestAuthority.CLIENT);
    assertThatThrownBy(() -> request(certs, new ClusterRequest.Status()))
        .hasMessageContaining("CN=alice is neither a node's nor an administrator's");
    assertThatThrownBy(() -> call(certs, Channel.KV, new byte[0]))
        .hasMessageContaining("neither a node's");
  }

  @Test
  void probesNeedNoLoginAndNoTls() throws IOException {
    for (SocketFactory sockets : List.of(PLAIN, tls)) {
      assertThat(get(sockets, "/health", "")).contains("{\"status\":");
      assertThat(get(sockets, "/health/live", "")).startsWith("HTTP/1.1 200 ");
      assertThat(get(sockets, "/metrics", "")).startsWith("HTTP/1.1 200 ").contains("massif_");
    }
  }

  @Test
  void otherRoutesNeedALoginOverTls() throws IOException {
    assertThat(get(tls, "/", "massif:se:cret")).startsWith("HTTP/1.1 200 ").contains("<html");
    assertThat(get(tls, "/other", "massif:se:cret")).startsWith("HTTP/1.1 404 ");
    assertThat(get(tls, "/api/overview", "alice:a")).startsWith("HTTP/1.1 200 ");
    assertThat(get(tls, "/api/overview", "")).startsWith("HTTP/1.1 401 ");
    assertThat(get(tls, "/api/demo", "massif:se:cret")).startsWith("HTTP/1.1 404 ");
    for (String credentials : List.of("", "massif", "massif:", "nobody:x", "locked:l")) {
      assertThat(get(tls, "/", credentials)).startsWith("HTTP/1.1 401 ").contains("Basic realm");
    }
    assertThat(get(tls, "/health/other", "")).startsWith("HTTP/1.1 401 ");
    assertThat(get(PLAIN, "/", "massif:se:cret"))
        .startsWith("HTTP/1.1 307 ")
        .contains("Location: https://" + nodes.process(1).httpAddress() + "/\r\n")
        .doesNotContain("Basic realm", "<html");
    assertThat(get(PLAIN, "/%zz", "")).startsWith("HTTP/1.1 400 ");
  }

  @Test
  void aCookieLastsUntilTheLogoutOrANewPassword() throws Exception {
    run("CREATE ROLE bob LOGIN PASSWORD 'b&b'");
    assertThat(post(tls, "/api/login", "", "user=bob&password=b")).startsWith("HTTP/1.1 401 ");
    assertThat(post(PLAIN, "/api/login", "", "user=bob&password=b%26b"))
        .startsWith("HTTP/1.1 403 ");
    String first = logIn("user=bob&password=b%26b");
    String second = logIn("user=bob&password=b%26b");
    assertThat(ask(tls, "GET /api/session", first, ""))
        .contains("\"user\":\"bob\",\"superuser\":false");
    post(tls, "/api/logout", first, "");
    assertThat(ask(tls, "GET /api/ranges", first + "Sec-Fetch-Mode: cors\r\n", ""))
        .startsWith("HTTP/1.1 401 ")
        .doesNotContain("Basic realm");
    assertThat(ask(tls, "GET /api/ranges", second, "")).startsWith("HTTP/1.1 200 ");
    run("ALTER ROLE bob PASSWORD 'other'");
    assertThat(ask(tls, "GET /api/ranges", second, "")).startsWith("HTTP/1.1 401 ");
  }

  @Test
  void theConsoleShowsAndDoesOnlyWhatSqlWould() throws Exception {
    String alice = logIn("user=alice&password=a");
    String admin = logIn("user=massif&password=se:cret");
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE salaries (name text PRIMARY KEY)");
      statement.execute("ALTER TABLE salaries SPLIT AT VALUES ('classified')");
      ResultSet own = statement.executeQuery("SELECT pg_backend_pid() AS classified");
      own.next();
      eventually(
          () -> assertThat(ask(tls, "GET /api/ranges", admin, "")).contains("('classified')"));
      for (String route : List.of("ranges", "sessions", "statements")) {
        assertThat(ask(tls, "GET /api/" + route, admin, "")).contains("classified");
        assertThat(ask(tls, "GET /api/" + route, alice, ""))
            .startsWith("HTTP/1.1 200 ")
            .doesNotContain("classified");
      }
      assertThat(post(tls, "/api/sessions/terminate", alice, "pid=" + own.getInt(1)))
          .startsWith("HTTP/1.1 403 ")
          .contains("42501");
    }
  }

  private static void run(String sql) throws Exception {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /// Returns the header with the cookie.
  private static String logIn(String form) throws IOException {
    String response = post(tls, "/api/login", "", form);
    assertThat(response).contains("; Secure; HttpOnly; SameSite=Strict");
    int cookie = response.indexOf("Cookie: ");
    return response.substring(cookie, response.indexOf(';', cookie)) + "\r\n";
  }

  private static String post(SocketFactory sockets, String path, String headers, String form)
      throws IOException {
    return ask(sockets, "POST " + path, headers + "X-Massif-Console: 1\r\n", form);
  }

  private static String get(SocketFactory sockets, String path, String credentials)
      throws IOException {
    String login =
        credentials.isEmpty()
            ? ""
            : "Authorization: Basic "
                + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8))
                + "\r\n";
    return ask(sockets, "GET " + path, login, "");
  }

  private static String ask(SocketFactory sockets, String line, String headers, String body)
      throws IOException {
    HostAndPort address = HostAndPort.parse(nodes.process(1).httpAddress());
    try (Socket socket = sockets.createSocket(address.host(), address.port())) {
      String request =
          "%s HTTP/1.0\r\nHost: %s\r\n%sContent-Length: %d\r\n\r\n%s"
              .formatted(line, address, headers, body.length(), body);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
