package io.massifdb.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.server.embedded.FreePorts;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

@Timeout(120)
class EmbeddedUrlTest {
  @Test
  void opensNoListenerAndStillCancelsAndCopies() throws Exception {
    assumeTrue(Files.exists(Path.of("/proc/self/net/tcp")));
    Set<String> before = listeningSockets();
    try (Connection connection = DriverManager.getConnection("jdbc:massif:embedded:mem:closed");
        Statement statement = connection.createStatement()) {
      assertThat(listeningSockets()).isSubsetOf(before);
      assertThat((Throwable) connection.getWarnings()).isNull();
      assertThat(value(connection, "SELECT count(*) FROM massif_internal.massif_nodes"))
          .isEqualTo("1");
      assertThat(value(connection, "SELECT count(*) > 0 FROM massif_internal.massif_ranges"))
          .isEqualTo("t");
      assertThat(value(connection, "SELECT client_port FROM pg_stat_activity")).isEqualTo("-1");

      statement.setQueryTimeout(1);
      assertThatThrownBy(() -> statement.execute("SELECT pg_sleep(100)"))
          .hasMessageContaining("canceling statement due to user request");
      statement.setQueryTimeout(0);

      // More than the pipes hold, in both directions.
      String rows = ("x".repeat(99_999) + "\n").repeat(60);
      statement.execute("CREATE TABLE t (v text)");
      CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
      assertThat(copy.copyIn("COPY t FROM STDIN", new StringReader(rows))).isEqualTo(60);
      StringWriter out = new StringWriter();
      copy.copyOut("COPY t TO STDOUT", out);
      assertThat(out.toString().equals(rows)).isTrue();

      statement.execute("LISTEN news");
      statement.execute("NOTIFY news");
      assertThat(connection.unwrap(PGConnection.class).getNotifications(60_000)).hasSize(1);
      assertThat(connection.unwrap(PGConnection.class).getNotifications(1)).isNullOrEmpty();

      try (Connection second =
          DriverManager.getConnection("jdbc:massif:embedded:mem:closed?cache=1&massif.sqlPort=1")) {
        assertThat(second.getWarnings().getMessage()).contains("unknown property cache");
        assertThat(second.getWarnings().getNextWarning().getMessage()).contains("already open");
      }
    }
  }

  @Test
  void anOpenDirectoryIsTightenedAndListensWhereAsked(@TempDir Path data) throws Exception {
    String url = "jdbc:massif:embedded:file:" + data;
    try (EmbeddedCluster _ = EmbeddedCluster.start(1, 0, 0, data)) {
      assertThat(mode(data)).isEqualTo("rwx------");
      assertThatThrownBy(() -> DriverManager.getConnection(url))
          .hasMessageContaining("cannot start an embedded server");
    }
    Path file = data.resolve("rpc-addresses");
    List<Path> directories = List.of(data, data.resolve("node1"), data.resolve("node1/engine"));
    for (Path path : directories) {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    int port = HostAndPort.parse(FreePorts.addresses(1).getFirst()).port();
    try (Connection inside = DriverManager.getConnection(url + "?massif.sqlPort=" + port);
        Connection outside = DriverManager.getConnection("jdbc:massif://127.0.0.1:" + port)) {
      assertThat(value(inside, "SELECT 1")).isEqualTo("1");
      assertThat(value(outside, "SELECT count(*) FROM pg_stat_activity")).isEqualTo("2");
      for (Path path : directories) {
        assertThat(mode(path)).isEqualTo("rwx------");
      }
      assertThat(mode(file)).isEqualTo("rw-------");
    }
  }

  @Test
  void reopenedNodesShowEachOthersPresentAddressesAtOnce(@TempDir Path data) throws Exception {
    String url = "jdbc:massif:embedded:file:" + data + "?massif.nodes=3";
    String listening = "SELECT count(*) FROM massif_internal.massif_nodes WHERE sql_address <> ''";
    try (Connection connection = DriverManager.getConnection(url)) {
      assertThat(value(connection, listening)).isEqualTo("0");
    }
    try (Connection connection =
        DriverManager.getConnection(url + "&massif.sqlPort=" + firstOfThreeFreePorts())) {
      assertThat(value(connection, listening)).isEqualTo("3");
    }
  }

  @Test
  void aSequenceSkipsNothingWhenItsDatabaseIsReopened(@TempDir Path data) throws SQLException {
    String url = "jdbc:massif:embedded:file:" + data;
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE SEQUENCE s");
      for (int i = 1; i <= 3; i++) {
        assertThat(value(connection, "SELECT nextval('s')")).isEqualTo(String.valueOf(i));
      }
    }
    try (Connection connection = DriverManager.getConnection(url)) {
      assertThat(value(connection, "SELECT nextval('s')")).isEqualTo("4");
    }
  }

  private static int firstOfThreeFreePorts() throws IOException {
    while (true) {
      List<Integer> ports =
          FreePorts.addresses(3).stream().map(it -> HostAndPort.parse(it).port()).toList();
      if (ports.getLast() - ports.getFirst() == 2) {
        return ports.getFirst();
      }
    }
  }

  @Test
  void aBadListenerPortIsRefused() {
    for (String url :
        List.of("embedded:mem:x?massif.sqlPort=70000", "//127.0.0.1:1/?massif.httpPort=80")) {
      assertThatThrownBy(() -> DriverManager.getConnection("jdbc:massif:" + url))
          .hasMessageStartingWith("property massif.");
    }
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  private static String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }

  /// The TCP sockets of this process that are in the state LISTEN.
  private static Set<String> listeningSockets() throws IOException {
    Set<String> own = new HashSet<>();
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
      for (Path descriptor : descriptors.toList()) {
        try {
          own.add(Files.readSymbolicLink(descriptor).toString());
        } catch (NoSuchFileException _) {
          // Closed meanwhile.
        }
      }
    }
    Set<String> listening = new HashSet<>();
    for (Path table : List.of(Path.of("/proc/self/net/tcp"), Path.of("/proc/self/net/tcp6"))) {
      for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
        String[] fields = line.strip().split("\\s+", -1);
        if (fields[3].equals("0A")) {
          listening.add("socket:[" + fields[9] + "]");
        }
      }
    }
    listening.retainAll(own);
    return listening;
  }
}
