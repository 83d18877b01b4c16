package io.massifdb.server.command;

import static io.massifdb.server.command.Massif.FREE_PORTS;
import static io.massifdb.testkit.Await.eventually;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.massifdb.cluster.membership.ClusterMessageCodec;
import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterRequest;
import io.massifdb.cluster.rpc.NettyTransport;
import io.massifdb.cluster.rpc.TransportConfiguration;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.seam.FileFailures;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.server.security.Certificates;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Starts nodes as a user does, and makes each mistake beside a secure and a plain one.
@Timeout(120)
@Tag("slow")
class StartingTest {
  private static final Duration PATIENCE = Duration.ofSeconds(40);
  private static final List<AutoCloseable> OPEN = new ArrayList<>();
  private static final Logger CLUSTER = Logger.getLogger("io.massifdb.cluster");
  private static final Queue<String> LOG = new ConcurrentLinkedQueue<>();

  @TempDir static Path folder;
  private static SystemClock clock;
  private static NodeProcess secure;
  private static NodeProcess plain;
  private static String password;
  private static String nobody;
  private static String expiredNode;

  /// A node or command that goes to `address` with `certs`, or with none.
  record Mistake(String address, String certs, String message) {}

  @BeforeAll
  static void start() throws IOException {
    clock = closing(new SystemClock());
    Handler handler =
        new StreamHandler() {
          @Override
          public synchronized void publish(LogRecord record) {
            LOG.add(record.getMessage());
          }
        };
    CLUSTER.addHandler(handler);
    OPEN.add(() -> CLUSTER.removeHandler(handler));
    for (String line :
        List.of(
            "create-ca --certs @ca",
            "create-node 127.0.0.1 --certs @ca --out @good",
            "create-client --certs @ca --out @admin",
            "create-node 127.0.0.1 --certs @ca --out @expired --lifetime 1ms",
            "create-node db1.example --certs @ca --out @elsewhere",
            "create-node 127.0.0.1 --certs @ca --out @wrong-key",
            "create-node 127.0.0.1 --certs @ca --out @no-key",
            "create-node 127.0.0.1 --certs @ca --out @garbage",
            "create-ca --certs @foreign",
            "create-node 127.0.0.1 --certs @foreign",
            "create-node 127.0.0.1 --certs @foreign --out @mixed")) {
      massif("cert " + line).succeeds();
    }
    copy("good/node.key", "wrong-key/node.key");
    copy("good/node.key", "garbage/node.crt");
    copy("good/ca.crt", "mixed/ca.crt");
    Files.delete(folder.resolve("no-key/node.key"));

    plain = closing(massif("start --data @plain" + FREE_PORTS).start()).process();
    secure = closing(massif("start --data @secure --certs @good" + FREE_PORTS).start()).process();
    password = passwordIn(massif("init --certs @admin --rpc " + secure.rpcAddress()).succeeds());
    secure.ready().join();
    plain.ready().join();
    nobody = "127.0.0.1:" + closing(unusedPort()).getLocalPort();
    SslContext expired =
        SslContextBuilder.forServer(
                folder.resolve("expired/node.crt").toFile(),
                folder.resolve("expired/node.key").toFile())
            .build();
    expiredNode = "127.0.0.1:" + closing(rpcPort(expired)).port();
  }

  @AfterAll
  static void stop() throws Exception {
    for (AutoCloseable open : OPEN.reversed()) {
      open.close();
    }
  }

  @Test
  void aSingleNodeInitialisesItselfAndRestartsOnOtherPortsButJoinsNoOther() throws Exception {
    for (String statement : List.of("CREATE TABLE t AS SELECT 42 AS a", "UPDATE t SET a = 42")) {
      Massif start = massif("start --data @single" + FREE_PORTS);
      try (StartedNode node = start.start()) {
        node.process().ready().join();
        assertThat(query(node.process(), "", statement, "SELECT a FROM t")).isEqualTo("42");
        assertThat(node.process().node().status().unreachable()).isEmpty();
        assertThat(start.err.toString()).contains("without a password").doesNotContain("init");
      }
    }
    String join = "start --data @single --insecure --join " + plain.rpcAddress() + FREE_PORTS;
    try (StartedNode _ = massif(join).start()) {
      eventually(
          PATIENCE, () -> assertThat(LOG).anyMatch(line -> line.contains("different clusters")));
    }
  }

  @Test
  void aClientVerifiesTheNodeAndLogsInWithThePasswordOfInit() throws SQLException {
    assertThat(query(secure, verified(password), "SELECT 1", "SELECT current_user"))
        .isEqualTo("massif");
    assertThatThrownBy(() -> query(secure, verified("wrong"), "SELECT 1", "SELECT 1"))
        .hasMessageContaining("password authentication failed");
  }

  @Test
  void aSecondInitShowsNoPassword() throws IOException {
    Files.writeString(folder.resolve("conf"), "certs = good\nrpc = " + secure.rpcAddress());
    assertThat(massif("init --config @conf").succeeds())
        .contains("nothing changed")
        .doesNotContain("password");
  }

  @Test
  void initSaysWhomItWaitsFor() throws Exception {
    Socket late = unusedPort();
    String second = "127.0.0.1:" + late.getLocalPort();
    Massif start = massif("start --data @first --certs @good --join " + second + FREE_PORTS);
    try (late;
        StartedNode first = start.start()) {
      String init = "init --certs @admin --rpc " + first.process().rpcAddress();
      assertThat(start.err.toString())
          .contains("massif init --rpc " + first.process().rpcAddress());
      Massif impatient = massif(init + " --timeout 0s");
      assertThat(impatient.fails(1)).contains("nothing was changed", second, "nothing listens");
      assertThat(impatient.out.toString()).isEmpty();

      Massif patient = massif(init);
      CompletableFuture<String> output = CompletableFuture.supplyAsync(patient::succeeds);
      eventually(
          PATIENCE,
          () -> assertThat(patient.err.toString()).contains("waiting for a node: " + second));
      late.close();
      String options =
          " --sql 0 --http 0 --rpc " + second + " --join " + first.process().rpcAddress();
      try (StartedNode other = massif("start --data @second --certs @good" + options).start()) {
        String login = verified(passwordIn(output.join()));
        other.process().ready().join();
        assertThat(query(other.process(), login, "SELECT 1", "SELECT 2")).isEqualTo("2");
      }
    }
  }

  @Test
  void thePasswordIsShownBeforeItIsSentAndSurvivesALostAnswer() {
    Queue<String> sent = new ConcurrentLinkedQueue<>();
    Queue<String> shownByThen = new ConcurrentLinkedQueue<>();
    try (NettyTransport node = rpcPort(null)) {
      String line = "init --rpc 127.0.0.1:" + node.port();
      Massif init = massif(line);
      node.register(
          Channel.CLUSTER,
          (_, payload, reply) -> {
            if (ClusterMessageCodec.decodeRequest(payload)
                instanceof ClusterRequest.Initialise(String secret, _, _)) {
              sent.add(secret);
              shownByThen.add(init.out.toString());
              throw new IllegalStateException("the connection ends without an answer");
            }
            reply.ok(ClusterMessageCodec.encode(new ClusterReply.InitState(false, List.of())));
          });
      PrintWriter broken = new PrintWriter(Writer.nullWriter());
      broken.close();
      assertThat(massif(line).writingTo(broken).fails(1)).contains("cannot show the password");
      assertThat(sent).isEmpty();

      assertThat(init.fails(1)).contains("Keep the password and run init again");
      assertThat(sent).containsExactly(passwordIn(shownByThen.remove()));
    }
  }

  @Test
  void initSetsTheDefaultIsolationOnce() throws Exception {
    try (StartedNode node = massif("start --data @level --certs @good" + FREE_PORTS).start()) {
      String init = "init --certs @admin --rpc " + node.process().rpcAddress();
      String option = init + " --default-isolation ";
      assertThat(massif(option + "snapshot").fails(2))
          .contains("or read-committed, not 'snapshot'");
      assertThat(massif(option + "read-committed").succeeds())
          .contains("is initialised", "level is read committed");
      node.process().ready().join();
      assertThat(massif(option + "READ_COMMITTED").succeeds()).contains("nothing changed");
      assertThat(massif(init).succeeds()).contains("nothing changed");
      assertThat(massif(option + "serializable").fails(1))
          .contains("default is read committed", "sql.default_isolation = 'serializable'");
      assertThat(node.process().node().storedSettings().list())
          .containsEntry("sql.default_isolation", "read committed");
    }
  }

  @Test
  void initSetsTheVersionOfPostgresqlOnce() throws Exception {
    try (StartedNode node = massif("start --data @version --certs @good" + FREE_PORTS).start()) {
      String option =
          "init --certs @admin --rpc " + node.process().rpcAddress() + " --postgresql-version ";
      assertThat(massif(option + "17").fails(2)).contains("'17' is not one of 15, 18");
      assertThat(massif(option + "18").succeeds())
          .contains("is initialised", "reports PostgreSQL 18");
      node.process().ready().join();
      assertThat(massif(option + "18").succeeds()).contains("nothing changed");
      assertThat(massif(option + "15").fails(1)).contains("reports 18. To change it, run");
    }
  }

  @Test
  void initFailsIfAnOlderNodeIgnoresTheDefaultIsolation() {
    try (NettyTransport node = rpcPort(null)) {
      node.register(
          Channel.CLUSTER,
          (_, payload, reply) ->
              reply.ok(
                  ClusterMessageCodec.encode(
                      ClusterMessageCodec.decodeRequest(payload)
                              instanceof ClusterRequest.Initialise
                          ? new ClusterReply.Initialised("old", false, "", "")
                          : new ClusterReply.InitState(false, List.of()))));
      assertThat(
              massif("init --default-isolation read-committed --rpc 127.0.0.1:" + node.port())
                  .fails(1))
          .contains("the node's release lacks it");
    }
  }

  /// As after a crash between the founding and the first catalog.
  @Test
  void anInitAfterOneThatWasCutShortSetsItsPassword() throws Exception {
    try (StartedNode node = massif("start --data @cut --certs @good" + FREE_PORTS).start();
        NettyTransport founder =
            new NettyTransport(
                new TransportConfiguration(
                    "",
                    Duration.ofSeconds(10),
                    null,
                    new Certificates(folder.resolve("good")).rpcClient()),
                clock,
                _ -> Optional.empty())) {
      String address = node.process().rpcAddress();
      var self = new NodeDescriptor(new NodeId(1), address, "", "", "");
      byte[] bootstrap =
          ClusterMessageCodec.encode(new ClusterRequest.Bootstrap("c0", List.of(self)));
      founder.call(address, Channel.CLUSTER, bootstrap, Duration.ofSeconds(30)).join();

      String output = massif("init --certs @admin --rpc " + address).succeeds();
      assertThat(output).contains("cluster c0 is initialised");
      node.process().ready().join();
      assertThat(query(node.process(), verified(passwordIn(output)), "SELECT 1", "SELECT 2"))
          .isEqualTo("2");
    }
  }

  static Stream<Mistake> connectionMistakes() {
    String sqlPort = "it is an SQL port, not the RPC port";
    String httpPort = "it is an HTTP port, not the RPC port";
    return Stream.of(
        new Mistake(secure.rpcAddress(), "", "the node runs with --certs, and the caller has no"),
        new Mistake(plain.rpcAddress(), "good", "the node runs without TLS, and the caller has"),
        new Mistake(
            secure.rpcAddress(), "foreign", "its certificate is not signed by the authority"),
        new Mistake(
            secure.rpcAddress().replace("127.0.0.1", "localhost"),
            "good",
            "its certificate is not for this host name"),
        new Mistake(expiredNode, "good", "its certificate has expired"),
        new Mistake(plain.sqlAddress(), "", sqlPort),
        new Mistake(secure.sqlAddress(), "good", sqlPort),
        new Mistake(plain.httpAddress(), "", httpPort),
        new Mistake(plain.httpAddress(), "good", httpPort),
        new Mistake(secure.httpAddress(), "", httpPort),
        new Mistake(secure.httpAddress(), "good", httpPort),
        new Mistake(nobody, "", "nothing listens there"));
  }

  @ParameterizedTest
  @MethodSource("connectionMistakes")
  void aCommandSaysWhyItCannotConnect(Mistake mistake) {
    String options =
        " --rpc " + mistake.address + (mistake.certs.isEmpty() ? "" : " --certs @" + mistake.certs);
    for (String command : List.of("init --timeout 0s", "node status", "range list")) {
      assertThat(massif(command + options).fails(1)).contains(mistake.address, mistake.message);
    }
  }

  @Test
  void aJoiningNodeLogsWhyItCannotJoin() throws InterruptedException {
    List<Mistake> mistakes = new ArrayList<>(connectionMistakes().toList());
    mistakes.add(new Mistake(plain.rpcAddress(), "", "at the address that it advertises"));
    List<StartedNode> nodes = new ArrayList<>();
    try {
      for (String certs : List.of("", "good", "foreign")) {
        StringBuilder line = new StringBuilder("start --data @joiner" + certs + FREE_PORTS);
        line.append(
            certs.isEmpty() ? " --insecure --advertise-rpc " + nobody : " --certs @" + certs);
        mistakes.stream()
            .filter(mistake -> mistake.certs.equals(certs))
            .forEach(mistake -> line.append(" --join ").append(mistake.address));
        nodes.add(massif(line.toString()).start());
      }
      for (Mistake mistake : mistakes) {
        eventually(
            PATIENCE,
            () ->
                assertThat(LOG)
                    .anyMatch(line ->
                        line.startsWith("cannot join yet")
                            && line.contains(mistake.message)
                            && (line.contains(mistake.address) || line.contains("advertises"))));
      }
    } finally {
      nodes.forEach(StartedNode::close);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          expired   | node.crt expired at
          mixed     | node.crt is not signed by the authority in
          wrong-key | node.key is not the key of
          no-key    | node.key does not exist
          garbage   | node.crt holds no certificate
          absent    | absent is no directory
          """)
  void badCertificatesAreFoundBeforeAnyConnection(String certs, String message) {
    assertThatThrownBy(() -> massif("start --data @bad --certs @" + certs).configuration())
        .hasMessageContaining(message);
    for (String command : List.of("init", "node status", "range list")) {
      assertThat(massif(command + " --rpc " + nobody + " --certs @" + certs).fails(1))
          .contains(message);
    }
  }

  @Test
  void aCertificateForAnotherHost() {
    String line = "start --data @bad --certs @elsewhere";
    String message = "node.crt is for db1.example and not for 127.0.0.1";
    assertThatThrownBy(() -> massif(line + " --join " + nobody).configuration())
        .hasMessageContaining(message);
    Massif alone = massif(line);
    var _ = alone.configuration();
    assertThat(alone.err.toString()).startsWith("warning: ").contains(message);
  }

  @Test
  void forgettingCertsDoesNotOpenASecureNode() {
    assertThat(massif("start --data @secure" + FREE_PORTS).fails(2))
        .contains("was last started with --certs DIR or --insecure");
  }

  @ParameterizedTest
  @CsvSource({"sql,SQL", "rpc,RPC", "http,HTTP"})
  void aTakenPort(String option, String kind) throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String ports = FREE_PORTS.replace(option + " 0", option + " " + taken.getLocalPort());
      assertThat(massif("start --data @taken" + ports).fails(1))
          .contains(
              "cannot listen for %s on 127.0.0.1:%d: the port is taken"
                  .formatted(kind, taken.getLocalPort()));
    }
  }

  @Test
  void directoriesThatCannotBeUsed() throws IOException {
    Files.createFile(folder.resolve("file"));
    Map.of(
            "--data @plain",
                "plain is in use by another node (process " + ProcessHandle.current().pid(),
            "--data @file", "file is a file, not a directory",
            "--data @file/below", "is a file, not a directory",
            "--data @fine --audit-dir @file", "cannot write to the audit directory")
        .forEach((options, message) ->
            assertThat(massif("start " + options + FREE_PORTS).fails(1)).contains(message));
  }

  @Test
  void anUnwritableDirectory() throws IOException {
    assertThat(FileFailures.reason(new AccessDeniedException("/x")))
        .endsWith("no permission for /x");
    Path closed = Files.createDirectory(folder.resolve("closed"));
    Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("r-x------"));
    assumeFalse(Files.isWritable(closed), "SKIPPED: root may write everywhere");
    for (String data : List.of("@closed", "@closed/below")) {
      assertThat(massif("start --data " + data + FREE_PORTS).fails(1))
          .contains("cannot write to the data directory", "has no permission for " + closed);
    }
  }

  private static Massif massif(String line) {
    return new Massif(folder, line);
  }

  private static <T extends AutoCloseable> T closing(T open) {
    OPEN.add(open);
    return open;
  }

  private static void copy(String from, String to) throws IOException {
    Files.copy(folder.resolve(from), folder.resolve(to), REPLACE_EXISTING);
  }

  /// Holds a port on which nothing listens.
  private static Socket unusedPort() throws IOException {
    Socket socket = new Socket();
    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return socket;
  }

  private static NettyTransport rpcPort(@Nullable SslContext tls) {
    return new NettyTransport(
        new TransportConfiguration("127.0.0.1:0", Duration.ofSeconds(10), tls, null),
        clock,
        _ -> Optional.empty());
  }

  private static String passwordIn(String output) {
    assertThat(output).startsWith("user massif, password ");
    return output.lines().findFirst().orElseThrow().substring("user massif, password ".length());
  }

  private static String verified(String secret) {
    return "&sslmode=verify-full&sslrootcert="
        + folder.resolve("ca/ca.crt")
        + "&password="
        + secret;
  }

  private static String query(NodeProcess node, String options, String first, String query)
      throws SQLException {
    String url = "jdbc:postgresql://" + node.sqlAddress() + "/massif?user=massif" + options;
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(first);
      try (ResultSet rows = statement.executeQuery(query)) {
        assertThat(rows.next()).isTrue();
        return rows.getString(1);
      }
    }
  }
}
