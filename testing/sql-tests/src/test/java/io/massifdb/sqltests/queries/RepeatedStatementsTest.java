package io.massifdb.sqltests.queries;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.sqltests.TestCluster;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// What the runs of one plan share saves work, and carries nothing from one run to another.
@Isolated("it counts the allocations of the whole JVM")
class RepeatedStatementsTest {
  @AutoClose private static final EmbeddedCluster CLUSTER = EmbeddedCluster.start(1, 0, 0, null);

  private interface Run {
    void run(int number) throws SQLException;
  }

  @BeforeAll
  static void measureAlone() {
    TestCluster.stopShared();
  }

  @Test
  void aBatchRunsAsOneVector() throws SQLException {
    try (Connection connection = connect();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO batched VALUES (?, 1, ?)")) {
      execute(connection, "CREATE TABLE batched (id int PRIMARY KEY, v int, t text)");
      long bytes =
          medianBytes(run -> {
            for (int i = 0; i < 100; i++) {
              insert.setInt(1, 100 * run + i);
              insert.setString(2, "some text");
              insert.addBatch();
            }
            insert.executeBatch();
          });
      assertThat(bytes / 100).isLessThan(9_500);
    }
  }

  @Test
  void aShortScanMakesNoObjectsForItsValues() throws SQLException {
    try (Connection connection = connect();
        PreparedStatement scan =
            connection.prepareStatement("SELECT * FROM scanned WHERE id BETWEEN 1 AND ?")) {
      execute(connection, "CREATE TABLE scanned (id int PRIMARY KEY, v int, t char(84))");
      execute(connection, "INSERT INTO scanned SELECT g, g, '' FROM generate_series(1, 200) g");
      scan.setInt(1, 100);
      assertThat(medianBytes(_ -> scan.executeQuery().close())).isLessThan(105_000);
    }
  }

  @Test
  void integersAndTextsAreTheSameInBothForms() throws SQLException {
    try (Connection connection = connect();
        PreparedStatement query =
            connection.prepareStatement(
                "SELECT -32767::int2, -2147483647, -9223372036854775807, 'ä€'::char(3),"
                    + " ''::text")) {
      // The driver changes to the binary form after five runs.
      for (int run = 0; run < 8; run++) {
        assertThat(row(query)).isEqualTo("-32767|-2147483647|-9223372036854775807|ä€ |");
      }
    }
  }

  @Test
  void sessionsRunOnePlanAtOnce() throws SQLException {
    try (Connection connection = connect()) {
      execute(connection, "CREATE TABLE shared (id int PRIMARY KEY, t text, n numeric)");
      execute(
          connection,
          "INSERT INTO shared SELECT g, repeat('x', g), 0 FROM generate_series(0, 3) g");
    }
    IntStream.range(0, 4).parallel().forEach(RepeatedStatementsTest::countUp);
  }

  private static void countUp(int id) {
    try (Connection connection = connect();
        PreparedStatement update =
            connection.prepareStatement(
                "UPDATE shared SET n = n + 1 WHERE id = ? RETURNING t || '!', n")) {
      update.setInt(1, id);
      for (int run = 1; run <= 100; run++) {
        connection.setAutoCommit(run % 4 < 2);
        assertThat(row(update)).isEqualTo("x".repeat(id) + "!|" + run);
      }
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  private static String row(PreparedStatement query) throws SQLException {
    try (ResultSet rows = query.executeQuery()) {
      assertThat(rows.next()).isTrue();
      List<String> values = new ArrayList<>();
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
        values.add(rows.getString(i));
      }
      return String.join("|", values);
    }
  }

  /// Returns the bytes that node and client together allocate in one run. The median leaves out
  /// planning and background work.
  private static long medianBytes(Run work) throws SQLException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long[] bytes = new long[61];
    for (int i = 0; i < bytes.length; i++) {
      long before = threads.getTotalThreadAllocatedBytes();
      work.run(i);
      bytes[i] = threads.getTotalThreadAllocatedBytes() - before;
    }
    Arrays.sort(bytes);
    System.out.println("allocated bytes: " + bytes[bytes.length / 2]);
    return bytes[bytes.length / 2];
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + CLUSTER.sqlPort(0) + "/massif", "massif", "");
  }
}
