package io.massifdb.server.login;

import static io.massifdb.server.Sql.ask;
import static io.massifdb.server.Sql.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.pgwire.auth.Passwords;
import io.massifdb.server.TestNodes;
import io.massifdb.server.security.Certificates;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Logins, their limits and the audit log, on a cluster with certificates and passwords.
@Tag("slow")
class SecureLoginTest {
  private static final byte[] SSL_REQUEST =
      ByteBuffer.allocate(8).putInt(8).putInt(80877103).array();
  private static final String PASSWORD = "root-secret";
  private static final int MAX_CONNECTIONS = 10;
  private static final String CLIENT_FIRST = "n=,r=abc";

  @TempDir static Path directory;
  private static SelfSignedCertificate certificate;
  private static TestNodes nodes;
  private static Connection admin;
  private static Socket silent;

  @BeforeAll
  static void start() throws Exception {
    certificate = new SelfSignedCertificate(directory);
    nodes = new TestNodes(directory, 2);
    nodes.options(1).certificates = new Certificates(directory);
    nodes.options(2).certificates = new Certificates(directory);
    nodes.options(1).logins = new LoginSettings(MAX_CONNECTIONS, Duration.ofSeconds(60));
    nodes.options(2).logins = new LoginSettings(MAX_CONNECTIONS, Duration.ofSeconds(4));
    nodes.found(PASSWORD);
    silent = socket(2);
    admin = connect("massif", PASSWORD, "massif");
  }

  @AfterAll
  static void stop() throws Exception {
    silent.close();
    admin.close();
    nodes.close();
  }

  @Test
  void aQuickClientCompletesEveryHandshake() throws IOException {
    for (int i = 0; i < 60; i++) {
      try (Socket socket = encrypted(1)) {
        socket.getOutputStream().write(startup(0, "massif"));
        assertThat(new String(read(socket, 'R'), UTF_8)).contains("SCRAM-SHA-256-PLUS");
      }
    }
  }

  @Test
  void plainTextBehindTheSslRequestIsRefused() throws IOException {
    byte[] startup = startup(0, "massif");
    try (Socket socket = socket(1)) {
      socket
          .getOutputStream()
          .write(ByteBuffer.allocate(8 + startup.length).put(SSL_REQUEST).put(startup).array());
      assertThat(new String(read(socket, 'E'), UTF_8)).contains("08P01");
    }
  }

  @Test
  void aNewerProtocolIsNegotiatedDown() throws Exception {
    try (Socket socket = encrypted(1)) {
      socket.getOutputStream().write(startup(2, "massif"));
      assertThat(ByteBuffer.wrap(read(socket, 'v')).getInt()).isEqualTo(0x00030000);
    }
    connect("massif", PASSWORD, "massif?protocolVersion=3.2").close();
  }

  @Test
  void channelBindingCanBeRequired() throws SQLException {
    try (Connection bound = connect("massif", PASSWORD, "massif?channelBinding=require")) {
      assertThat(ask(bound, "SHOW ssl")).isEqualTo("on");
    }
  }

  @Test
  void systemUserNamesTheMethodAndTheLogin() throws SQLException {
    try (Connection session = connect("massif", PASSWORD, "massif")) {
      run(session, "SET ROLE pg_monitor");
      assertThat(ask(session, "SELECT system_user")).isEqualTo("scram-sha-256:massif");
    }
  }

  @Test
  void aSilentSocketIsClosed() throws IOException {
    assertThat(silent.getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void anUnknownUserHasOneSaltOnAllNodes() throws IOException {
    assertThat(salt(1, "nobody"))
        .isEqualTo(salt(1, "nobody"))
        .isEqualTo(salt(2, "nobody"))
        .isNotEqualTo(salt(1, "nobody2"))
        .hasSameSizeAs(salt(1, "massif"));
  }

  @ParameterizedTest
  @CsvSource({
    "SELECT 1, ready",
    "DROP ROLE racer, 28P01",
    "DROP ROLE racer; CREATE USER racer SUPERUSER PASSWORD 'p', 28000"
  })
  void aRoleDroppedBetweenTheScramMessagesIsNotLetIn(String between, String outcome)
      throws Exception {
    run(admin, "DROP ROLE IF EXISTS racer; CREATE USER racer PASSWORD 'p'");
    try (Socket socket = encrypted(1)) {
      byte[] answer = clientFinal(serverFirst(socket, "racer"), "p").getBytes(UTF_8);
      run(admin, between);
      ByteBuffer message = ByteBuffer.allocate(5 + answer.length).put((byte) 'p');
      socket.getOutputStream().write(message.putInt(4 + answer.length).put(answer).array());
      assertThat(endOfLogin(socket)).contains(outcome);
    }
  }

  @Test
  void aPasswordExpires() throws SQLException {
    run(admin, "SET TIME ZONE 'Asia/Tokyo'");
    run(admin, "CREATE USER brief PASSWORD 'p' VALID UNTIL '2020-01-01 09:00'");
    run(admin, "ALTER ROLE brief SET work_mem = '8MB'; ALTER ROLE brief RESET ALL");
    assertThat(
            ask(
                admin,
                "SELECT rolvaliduntil = '2020-01-01 00:00+00' FROM pg_roles WHERE rolname ="
                    + " 'brief'"))
        .isEqualTo("t");
    assertThat(refusal("brief", "p", "massif")).isEqualTo("28P01");
    assertThat(state(() -> run(admin, "ALTER ROLE brief VALID UNTIL 'soon'"))).isEqualTo("22007");
    run(admin, "ALTER ROLE brief VALID UNTIL 'infinity'");
    try (Connection own = connect("brief", "p", "massif")) {
      assertThat(state(() -> run(own, "ALTER ROLE brief PASSWORD 'q' VALID UNTIL '2999-01-01'")))
          .isEqualTo("42501");
    }
    run(admin, "ALTER ROLE brief NOLOGIN");
    assertThat(refusal("brief", "p", "massif")).isEqualTo("28000");
  }

  @Test
  void rolesAndDatabasesHaveLimitsThatSuperusersPass() throws SQLException {
    run(admin, "CREATE USER single PASSWORD 'p' CONNECTION LIMIT 1");
    for (int i = 0; i < 2; i++) {
      try (var _ = connect("single", "p", "massif")) {
        assertThat(refusal("single", "p", "massif")).isEqualTo("53300");
      }
    }
    assertThat(state(() -> run(admin, "ALTER ROLE single CONNECTION LIMIT -2"))).isEqualTo("22023");
    run(admin, "CREATE DATABASE small CONNECTION LIMIT 0");
    assertThat(refusal("single", "p", "small")).isEqualTo("53300");
    connect("massif", PASSWORD, "small").close();
    run(admin, "ALTER DATABASE small WITH ALLOW_CONNECTIONS false CONNECTION LIMIT = 5");
    assertThat(refusal("massif", PASSWORD, "small")).isEqualTo("55000");
    assertThat(
            ask(
                admin,
                "SELECT datconnlimit FROM pg_database WHERE datname = 'small' AND NOT"
                    + " datallowconn"))
        .isEqualTo("5");
    run(admin, "ALTER DATABASE small ALLOW_CONNECTIONS true");
    try (Connection stranger = connect("single", "p", "small")) {
      assertThat(state(() -> run(stranger, "ALTER DATABASE small CONNECTION LIMIT -1")))
          .isEqualTo("42501");
    }
    assertThat(state(() -> run(admin, "ALTER DATABASE massif ALLOW_CONNECTIONS false")))
        .isEqualTo("22023");
  }

  @Test
  void theLastConnectionsOfANodeAreForSuperusers() throws SQLException {
    assertThat(ask(admin, "SHOW max_connections")).isEqualTo("10");
    run(admin, "CREATE USER many PASSWORD 'p'");
    List<Connection> open = new ArrayList<>();
    try {
      for (int i = 1; i < MAX_CONNECTIONS - LoginSettings.RESERVED_CONNECTIONS; i++) {
        open.add(connect("many", "p", "massif"));
      }
      assertThat(refusal("many", "p", "massif")).isEqualTo("53300");
      for (int i = 0; i < LoginSettings.RESERVED_CONNECTIONS; i++) {
        open.add(connect("massif", PASSWORD, "massif"));
      }
      assertThat(refusal("massif", PASSWORD, "massif")).isEqualTo("53300");
    } finally {
      for (Connection connection : open) {
        connection.close();
      }
    }
  }

  @Test
  void aHashIsNotThePassword() throws Exception {
    byte[] digest = MessageDigest.getInstance("MD5").digest("pold".getBytes(UTF_8));
    String md5 = "md5" + HexFormat.of().formatHex(digest);
    for (String hash : List.of(Passwords.verifier("p", new byte[16]), md5)) {
      run(admin, "DROP ROLE IF EXISTS old; CREATE USER old PASSWORD '" + hash + "'");
      assertThat(refusal("old", hash, "massif")).isEqualTo("28P01");
      connect("old", "p", "massif").close();
    }
    run(admin, "ALTER ROLE old RENAME TO older");
    assertThat(ask(admin, "SELECT rolpassword FROM pg_authid WHERE rolname = 'older'")).isNull();
  }

  @Test
  void passwordsOutsideAsciiLogIn() throws SQLException {
    run(admin, "CREATE USER wide");
    for (String password : List.of("½😀", "½", "a\u00adb")) {
      run(admin, "ALTER ROLE wide PASSWORD '" + password + "'");
      connect("wide", password, "massif").close();
    }
  }

  @Test
  void theAuditLogTellsWhatHappenedWithoutSecrets() throws Exception {
    int before = Files.readAllLines(auditLog()).size();
    run(admin, "CREATE USER spy /* hush */ PASSWORD $x$hush$x$");
    assertThat(state(() -> run(admin, "CREATE USER spy PASSWORD E'hush'"))).isEqualTo("42710");
    run(admin, "BEGIN; CREATE TABLE kept (a int); SAVEPOINT s; GRANT SELECT ON kept TO spy");
    run(admin, "ROLLBACK TO s; COMMIT");
    // Statements about jobs are recorded unless they only show something.
    for (String job : List.of("SHOW BACKUPS IN", "BACKUP INTO", "RESTORE FROM LATEST IN")) {
      assertThat(state(() -> run(admin, job + " 'nowhere://key:hush@b'"))).isNotEqualTo("42601");
    }
    run(admin, "PREPARE hidden AS SET CLUSTER SETTING changes.lag = '300ms'; EXECUTE hidden");
    assertThat(refusal("line\n\"break", "hush", "massif")).isEqualTo("28P01");
    try (Connection spy = connect("spy", "hush", "massif")) {
      assertThat(state(() -> run(spy, "SELECT 'hush' FROM kept"))).isEqualTo("42501");
      assertThat(state(() -> run(spy, "ALTER ROLE massif PASSWORD 'hush'"))).isEqualTo("42501");
    }
    List<String> lines = Files.readAllLines(auditLog());
    assertThat(lines).noneMatch(line -> line.contains("hush"));
    assertThat(lines.subList(before, lines.size()))
        .satisfiesExactly(
            line -> has(line, "role", "\"CREATE USER spy PASSWORD '***'\"", "executed"),
            line -> has(line, "transaction", "committed"),
            line -> has(line, "role", "failed", "42710"),
            line -> has(line, "ddl", "CREATE TABLE kept (a int)"),
            line -> has(line, "privilege", "GRANT SELECT ON kept TO spy"),
            line -> has(line, "transaction", "rolled_back", "\"statements\":1"),
            line -> has(line, "transaction", "committed", "\"statements\":1"),
            line -> has(line, "admin", "BACKUP INTO", "failed"),
            line -> has(line, "admin", "RESTORE FROM", "failed"),
            line -> has(line, "admin", "SET CLUSTER SETTING changes.lag", "executed"),
            line -> has(line, "login_failed", "\"user\":\"line\\u000a\\\"break\"", "28P01"),
            line -> has(line, "login", "\"user\":\"spy\"", "\"client\":\"127.0.0.1\""),
            line -> has(line, "denied", "SELECT '***' FROM kept"),
            line -> has(line, "denied", "ALTER ROLE massif PASSWORD '***'"));
  }

  private static void has(String line, String event, String... parts) {
    assertThat(line).contains("\"event\":\"" + event + "\"").contains(parts);
  }

  private static String refusal(String user, String password, String database) {
    return state(() -> connect(user, password, database).close());
  }

  private static String state(ThrowingCallable call) {
    SQLException error = catchThrowableOfType(SQLException.class, call);
    return error == null ? "no error" : error.getSQLState();
  }

  /// @param path the database, and parameters of the URL
  private static Connection connect(String user, String password, String path) throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", user);
    properties.setProperty("password", password);
    properties.setProperty("sslmode", "require");
    return DriverManager.getConnection(
        "jdbc:postgresql://" + nodes.sql(1) + "/" + path, properties);
  }

  private static Path auditLog() {
    return nodes.options(1).data.resolve("audit/audit.log");
  }

  private static Socket socket(int node) throws IOException {
    HostAndPort address = HostAndPort.parse(nodes.sql(node));
    Socket socket = new Socket(address.host(), address.port());
    socket.setSoTimeout(30_000);
    socket.setTcpNoDelay(true);
    return socket;
  }

  private static Socket encrypted(int node) throws IOException {
    Socket plain = socket(node);
    plain.getOutputStream().write(SSL_REQUEST);
    assertThat(plain.getInputStream().read()).isEqualTo('S');
    return certificate.encrypt(plain);
  }

  private static byte[] startup(int minor, String user) {
    byte[] body = ("user\0" + user + "\0database\0massif\0\0").getBytes(UTF_8);
    int length = 8 + body.length;
    return ByteBuffer.allocate(length).putInt(length).putInt((3 << 16) | minor).put(body).array();
  }

  private static byte[] read(Socket socket, char type) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    assertThat((char) in.read()).isEqualTo(type);
    return in.readNBytes(in.readInt() - 4);
  }

  /// "ready", or the fields of the error.
  private static String endOfLogin(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    while (true) {
      byte type = in.readByte();
      String body = new String(in.readNBytes(in.readInt() - 4), UTF_8);
      if (type == 'E' || type == 'Z') {
        return type == 'E' ? body : "ready";
      }
    }
  }

  /// The salt and the iterations of the server-first message.
  private static String salt(int node, String user) throws IOException {
    try (Socket socket = encrypted(node)) {
      String answer = serverFirst(socket, user);
      return answer.substring(answer.indexOf(",s="));
    }
  }

  private static String serverFirst(Socket socket, String user) throws IOException {
    socket.getOutputStream().write(startup(0, user));
    read(socket, 'R');
    byte[] mechanism = "SCRAM-SHA-256\0".getBytes(UTF_8);
    byte[] first = ("n,," + CLIENT_FIRST).getBytes(UTF_8);
    int length = 8 + mechanism.length + first.length;
    ByteBuffer message = ByteBuffer.allocate(1 + length).put((byte) 'p').putInt(length);
    socket.getOutputStream().write(message.put(mechanism).putInt(first.length).put(first).array());
    byte[] answer = read(socket, 'R');
    return new String(answer, 4, answer.length - 4, UTF_8);
  }

  /// The proof of RFC 5802.
  private static String clientFinal(String serverFirst, String password)
      throws GeneralSecurityException {
    String[] fields = serverFirst.split(",", -1);
    byte[] salt = Base64.getDecoder().decode(fields[1].substring(2));
    int iterations = Integer.parseInt(fields[2].substring(2));
    byte[] salted =
        SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
            .generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, 256))
            .getEncoded();
    byte[] proof = hmac(salted, "Client Key");
    String head = "c=biws," + fields[0];
    byte[] signature =
        hmac(
            MessageDigest.getInstance("SHA-256").digest(proof),
            String.join(",", CLIENT_FIRST, serverFirst, head));
    for (int i = 0; i < proof.length; i++) {
      proof[i] ^= signature[i];
    }
    return head + ",p=" + Base64.getEncoder().encodeToString(proof);
  }

  private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(text.getBytes(UTF_8));
  }
}
