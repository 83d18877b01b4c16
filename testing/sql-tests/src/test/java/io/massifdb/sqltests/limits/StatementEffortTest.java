package io.massifdb.sqltests.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.ThreadMXBean;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.sqltests.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What statements cost that does not depend on the machine's speed: bytes allocated and threads
/// put to sleep, in all of three nodes and the client, which is part of both. Each test also runs
/// the longer path that it guards against, and fails if its bounds would admit that path.
@Tag("slow")
class StatementEffortTest {
  private static final int READS = 4_000;
  private static final int WRITES = 300;

  /// Most short windows miss the background work, which allocates too, so their median counts.
  private static final int WINDOWS = 100;

  private record Effort(long allocatedBytes, double sleeps, double requests) {}

  private static EmbeddedCluster cluster;

  @BeforeAll
  static void measureAlone() {
    TestCluster.stopShared();
  }

  @BeforeAll
  static void start() throws SQLException {
    assumeTrue(Files.exists(Path.of("/proc/self/task")));
    cluster = EmbeddedCluster.start(3, 0, 0, null);
    try (Connection connection = connect(cluster, 0);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE effort (id int PRIMARY KEY, v int NOT NULL)");
      statement.execute("INSERT INTO effort VALUES (1, 1), (2, 2), (3, 3)");
      statement.execute(
          "CREATE TABLE derived (id int PRIMARY KEY, v int, w int GENERATED ALWAYS AS (v) STORED)");
      statement.execute("INSERT INTO derived TABLE effort");
    }
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void aReadByKeyIsOneRequest() throws SQLException, IOException {
    Effort effort = effort("SELECT v FROM effort WHERE id = ?", READS);
    Effort twoRequests =
        effort("SELECT v FROM effort WHERE id = (SELECT id FROM effort WHERE id = ?)", READS / 4);
    assertThat(30_000L).isStrictlyBetween(effort.allocatedBytes, twoRequests.allocatedBytes);
    assertThat(effort.sleeps).isLessThan(20);
  }

  @Test
  void anUpdateByKeyIsOneRequest() throws SQLException, IOException {
    Effort effort = effort("UPDATE effort SET v = v + 1 WHERE id = ?", WRITES);
    // Only the gateway computes generated columns, so it locks and reads the row first.
    Effort lockedRead = effort("UPDATE derived SET v = v + 1 WHERE id = ?", WRITES);
    // The bytes of the two paths lie too close together to tell them apart under every JIT.
    assertThat(1.7).isStrictlyBetween(effort.requests, lockedRead.requests);
    assertThat(effort.allocatedBytes).isLessThan(100_000);
    assertThat(effort.sleeps).isLessThan(80);
  }

  /// The mean of one client at each node in turn.
  private static Effort effort(String sql, int count) throws SQLException, IOException {
    long allocated = 0;
    long sleeps = 0;
    double requests = 0;
    for (int node = 0; node < 3; node++) {
      try (Connection connection = connect(cluster, node)) {
        run(connection, sql, count);
        long[] bytes = new long[WINDOWS];
        double requestsBefore = requests(node);
        long sleepsBefore = sleeps();
        for (int window = 0; window < WINDOWS; window++) {
          long bytesBefore = allocatedBytes();
          run(connection, sql, count / WINDOWS);
          bytes[window] = allocatedBytes() - bytesBefore;
        }
        Arrays.sort(bytes);
        allocated += bytes[WINDOWS / 2] * WINDOWS;
        sleeps += sleeps() - sleepsBefore;
        requests += requests(node) - requestsBefore;
      }
    }
    Effort effort =
        new Effort(allocated / (3L * count), sleeps / (3.0 * count), requests / (3 * count));
    System.out.println(sql + ": " + effort);
    return effort;
  }

  private static Connection connect(EmbeddedCluster cluster, int node) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + cluster.sqlPort(node) + "/massif", "massif", "");
  }

  private static void run(Connection connection, String sql, int count) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < count; i++) {
        statement.setInt(1, 1 + i % 3);
        if (!(statement.execute()
            ? statement.getResultSet().next()
            : statement.getUpdateCount() == 1)) {
          throw new AssertionError("the row is not there");
        }
      }
    }
  }

  /// The batches that a node has sent to ranges.
  private static double requests(int node) throws IOException {
    URI metrics = URI.create("http://" + cluster.nodes().get(node).httpAddress() + "/metrics");
    try (InputStream page = metrics.toURL().openStream()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith("massif_range_requests_total"))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .sum();
    }
  }

  private static long allocatedBytes() {
    return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getTotalThreadAllocatedBytes();
  }

  /// How often a thread of this process has given up its processor to wait, in all.
  private static long sleeps() throws IOException {
    long sum = 0;
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
      for (Path thread : threads) {
        sum += sleeps(thread);
      }
    }
    return sum;
  }

  private static long sleeps(Path thread) throws IOException {
    try {
      for (String line : Files.readAllLines(thread.resolve("status"))) {
        if (line.startsWith("voluntary_ctxt_switches:")) {
          return Long.parseLong(line.substring(line.indexOf(':') + 1).strip());
        }
      }
    } catch (NoSuchFileException _) {
      // It has ended meanwhile.
    }
    return 0;
  }
}
