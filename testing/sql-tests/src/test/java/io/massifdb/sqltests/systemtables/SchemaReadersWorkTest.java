package io.massifdb.sqltests.systemtables;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.ThreadMXBean;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Programs that read the whole schema cause work linear in its size, measured in allocated bytes
/// as in [SystemTableWorkTest].
@Tag("slow")
class SchemaReadersWorkTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final int FEW = 100;
  private static final int MANY = 400;
  private static final int ROUNDS = 3;

  private interface Reader {
    /// Returns the number of tables that it has seen.
    long read(String database, Connection connection) throws Exception;
  }

  @BeforeAll
  static void measureAlone() {
    TestCluster.stopShared();
  }

  @BeforeAll
  static void createDatabases() throws SQLException {
    for (int tables : new int[] {FEW, MANY}) {
      try (Connection connection = CLUSTER.connect(0)) {
        run(connection, "CREATE DATABASE d" + tables);
      }
      try (Connection connection = CLUSTER.connect(0, "massif", "d" + tables)) {
        SystemTableWorkTest.createTables(connection, 0, tables);
      }
    }
  }

  @Test
  void pgDump() throws Exception {
    Optional<Path> program = ThrowawayPostgres.program("pg_dump");
    assumeTrue(program.isPresent(), "PostgreSQL 15 is not installed");
    assertLinear((database, _) -> {
      String url = "postgresql://massif@127.0.0.1:" + CLUSTER.running().sqlPort(0);
      Process dump =
          new ProcessBuilder(program.get().toString(), "-s", url + "/" + database)
              .redirectErrorStream(true)
              .start();
      String script = new String(dump.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(dump.waitFor()).as(script).isZero();
      return script.lines().filter(line -> line.startsWith("CREATE TABLE")).count();
    });
  }

  /// Hibernate's validation makes the first two calls, and its schema update all of them.
  @Test
  void jdbcMetadata() throws Exception {
    assertLinear((_, connection) -> {
      DatabaseMetaData metadata = connection.getMetaData();
      long tables = count(metadata.getTables(null, "public", "%", new String[] {"TABLE"}));
      assertThat(count(metadata.getColumns(null, "public", "%", "%"))).isEqualTo(4 * tables);
      for (int i = 0; i < tables; i++) {
        assertThat(count(metadata.getPrimaryKeys(null, "public", "t" + i))).isOne();
        assertThat(count(metadata.getImportedKeys(null, "public", "t" + i))).isOne();
        assertThat(count(metadata.getIndexInfo(null, "public", "t" + i, false, true))).isOne();
      }
      return tables;
    });
  }

  /// Four times the tables may take five times the work. Quadratic work would be sixteenfold.
  private static void assertLinear(Reader reader) throws Exception {
    long few = bytes(reader, FEW);
    assertThat(bytes(reader, MANY)).isLessThan(5 * few);
  }

  /// The least of several rounds counts, because background work allocates too.
  private static long bytes(Reader reader, int tables) throws Exception {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long least = Long.MAX_VALUE;
    try (Connection connection = CLUSTER.connect(0, "massif", "d" + tables)) {
      for (int round = 0; round < ROUNDS; round++) {
        // DDL makes a new catalog version, for which no rows are built yet.
        run(connection, "COMMENT ON TABLE t0 IS 'round " + round + "'");
        long before = threads.getTotalThreadAllocatedBytes();
        assertThat(reader.read("d" + tables, connection)).isEqualTo(tables);
        least = Math.min(least, threads.getTotalThreadAllocatedBytes() - before);
      }
    }
    return least;
  }

  private static long count(ResultSet rows) throws SQLException {
    try (rows) {
      long count = 0;
      while (rows.next()) {
        count++;
      }
      return count;
    }
  }
}
