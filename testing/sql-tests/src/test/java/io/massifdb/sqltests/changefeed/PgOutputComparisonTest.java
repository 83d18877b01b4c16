package io.massifdb.sqltests.changefeed;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Runs one script here and on PostgreSQL 15, and compares the answers and the plugin's messages.
@Timeout(60)
@Tag("slow")
class PgOutputComparisonTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @TempDir Path folder;

  @Test
  void answersMessagesAndDumpsAreThoseOfPostgresql() throws Exception {
    try (ThrowawayPostgres postgres = ThrowawayPostgres.start().orElse(null)) {
      assumeTrue(postgres != null, "SKIPPED: needs PostgreSQL 15");
      try (Connection admin = connect(postgres.port())) {
        run(admin, "ALTER SYSTEM SET wal_level = logical", "CHECKPOINT");
      }
      postgres.kill();
      postgres.restart();
      List<String> expected = transcript(postgres.port());
      List<String> actual = transcript(CLUSTER.running().sqlPort(0));
      assertThat(expected).anyMatch(it -> it.contains("U t N[2, two, -]"));
      List<String> differences = new ArrayList<>();
      for (int i = 0; i < expected.size(); i++) {
        if (!expected.get(i).equals(actual.get(i))) {
          differences.add("PostgreSQL: " + expected.get(i) + "\nMassifDB:   " + actual.get(i));
        }
      }
      assertThat(String.join("\n", differences)).isEmpty();
    }
  }

  private List<String> transcript(int port) throws Exception {
    List<String> lines = new ArrayList<>();
    try (Connection session = connect(port);
        var script = getClass().getResourceAsStream("/replication/compared.sql")) {
      run(
          session,
          "SET TimeZone = 'UTC'",
          "CREATE PUBLICATION p",
          "SELECT pg_create_logical_replication_slot('text', 'pgoutput')",
          "SELECT pg_create_logical_replication_slot('bin', 'pgoutput')");
      for (String sql : new String(script.readAllBytes(), UTF_8).lines().toList()) {
        if (!sql.startsWith("--")) {
          lines.add(sql + " -> " + answer(session, sql));
          if (sql.matches(".*(INSERT|UPDATE|DELETE|TRUNCATE|AS SELECT).*")) {
            lines.add(sql + " sends " + changes(session, "text", false));
          }
        }
      }
      lines.add(String.join("\n", changes(session, "bin", true)));
      run(
          session,
          "CREATE PUBLICATION listed FOR TABLE renamed (id, a) WHERE (id > 1), part",
          "CREATE PUBLICATION schemas FOR TABLES IN SCHEMA s WITH (publish = 'insert')",
          "ALTER TABLE part REPLICA IDENTITY USING INDEX part_pkey");
    }
    lines.add(
        call("pg_dump", port, "-s")
            .lines()
            .filter(it -> it.matches("(CREATE|ALTER) PUBLICATION.*|.*REPLICA IDENTITY.*"))
            .collect(Collectors.joining("\n")));
    lines.add(call("psql", port, "-X", "-c", "\\dRp", "-c", "\\dRp+"));
    return lines;
  }

  /// PostgreSQL repeats a table's description after any change of the catalog.
  private static List<String> changes(Connection session, String slot, boolean binary)
      throws SQLException {
    Set<String> described = new HashSet<>();
    return PgOutputText.take(session, slot, "p", binary).stream()
        .filter(it -> !it.matches("[RY] .*") || described.add(it))
        .toList();
  }

  private static String answer(Connection session, String sql) {
    try {
      if (sql.startsWith("SELECT")) {
        return rows(session, sql).toString();
      }
      run(session, sql);
      return "ok";
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  private static Connection connect(int port) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + port + "/massif?preferQueryMode=simple", "massif", "");
  }

  private String call(String program, int port, String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(List.of(ThrowawayPostgres.program(program).orElseThrow().toString()));
    command.addAll(List.of("-h", "127.0.0.1", "-p", Integer.toString(port), "-U", "massif"));
    command.addAll(List.of(arguments));
    Path output = folder.resolve("output");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    assertThat(process.waitFor()).as("%s", Files.readString(output)).isZero();
    return Files.readString(output);
  }
}
