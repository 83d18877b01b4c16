package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.embedded.EmbeddedCluster;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A statement that leaves many small things in its session fails before the heap is full.
@Tag("slow")
class SmallHeapTest {
  @Test
  void theStatementsFailAndTheNodeLives(@TempDir Path directory) throws Exception {
    ChildJvm child =
        ChildJvm.run(
            Hoarder.class,
            directory,
            Duration.ofMinutes(4),
            "-Xmx192m",
            "-XX:+ExitOnOutOfMemoryError");
    assertThat(child.output()).contains("states: [54000, 00000, 53200, 53200, 00000]");
  }

  static final class Hoarder {
    private static final List<String> STATEMENTS =
        List.of(
            "SELECT count(pg_notify('a', repeat('x', 7900) || i)) FROM generate_series(1, 40000) i",
            "SELECT count(pg_notify('a', repeat('x', 7900) || i % 2)) FROM generate_series(1,"
                + " 40000) i",
            "SELECT count(set_config('a.b' || i, repeat('x', 5000) || i, false)) FROM"
                + " generate_series(1, 100000) i",
            "DO $$ BEGIN FOR i IN 1..100000 LOOP EXECUTE format('SET a.b%s = %L', i, repeat('x',"
                + " 5000)); END LOOP; END $$",
            "CREATE TABLE afterwards AS SELECT 1 AS one");

    public static void main(String[] arguments) {
      int port = EmbeddedCluster.start(1, 0, 0, null).sqlPort(0);
      System.out.println("states: " + STATEMENTS.stream().map(sql -> state(port, sql)).toList());
      Runtime.getRuntime().halt(0);
    }

    private static String state(int port, String sql) {
      try (var connection =
              DriverManager.getConnection(
                  "jdbc:postgresql://127.0.0.1:" + port + "/massif?user=massif");
          var statement = connection.createStatement()) {
        statement.execute(sql);
        return "00000";
      } catch (SQLException e) {
        return e.getSQLState();
      }
    }
  }
}
