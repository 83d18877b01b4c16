package example.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Spring Boot chooses the versions of libraries that the embedded database uses too. Every
/// statement needs Protobuf, Guava, Caffeine and SLF4J; these tests reach the others.
class SharedLibrariesTest {
  private static int sqlPort;
  private static int httpPort;
  private static Connection connection;

  @BeforeAll
  static void open() throws Exception {
    try (ServerSocket sql = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ServerSocket http = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      sqlPort = sql.getLocalPort();
      httpPort = http.getLocalPort();
    }
    connection =
        DriverManager.getConnection(
            "jdbc:massif:embedded:mem:libraries?massif.sqlPort=%s&massif.httpPort=%s"
                .formatted(sqlPort, httpPort));
  }

  @AfterAll
  static void close() throws SQLException {
    connection.close();
  }

  @Test
  void nettyServesAClientOverTcp() throws SQLException {
    String url = "jdbc:postgresql://127.0.0.1:" + sqlPort + "/massif?user=massif";
    try (Connection client = DriverManager.getConnection(url)) {
      assertThat(value(client, "SELECT 6 * 7")).isEqualTo("42");
    }
  }

  @Test
  void prometheusWritesTheMetrics() throws IOException {
    assertThat(get("/metrics")).contains("# TYPE massif_");
  }

  @Test
  void jacksonWritesPlansAndTheAnswersOfTheConsole() throws Exception {
    assertThat(value(connection, "EXPLAIN (FORMAT JSON) SELECT 1")).contains("\"Node Type\"");
    assertThat(get("/api/databases")).contains("\"massif\"");
  }

  @Test
  void commonsCodecHashesAPassword() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE EXTENSION pgcrypto");
    }
    assertThat(value(connection, "SELECT crypt('password', '$1$saltsalt')"))
        .isEqualTo("$1$saltsalt$qjXMvbEw8oaL.CzflDtaK/");
  }

  private static String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }

  private static String get(String path) throws IOException {
    try (InputStream in = URI.create("http://127.0.0.1:" + httpPort + path).toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
