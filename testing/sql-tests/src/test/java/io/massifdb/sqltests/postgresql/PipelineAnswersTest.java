package io.massifdb.sqltests.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.server.embedded.EmbeddedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Pipelines get PostgreSQL's answers, each error behind the same results.
///
/// In the script, a paragraph is what is sent before one Sync, followed by the answers. A line `>
/// sql <- a,b; c,d` is parsed once and executed with each list of parameters. With
/// `-Dmassif.postgres.port=PORT` the answers are recorded anew from an empty PostgreSQL.
class PipelineAnswersTest {
  private static final Path SCRIPT = Path.of("src/test/resources/pipelines/pipelines.txt");

  @AutoClose private static final EmbeddedCluster CLUSTER = EmbeddedCluster.start(1, 0, 0, null);

  @Test
  void aJdbcBatchNamesItsFailedEntry() throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + CLUSTER.sqlPort(0) + "/massif", "massif", "");
        PreparedStatement create =
            connection.prepareStatement(
                "CREATE TEMP TABLE t (id int PRIMARY KEY, pad text); INSERT INTO t VALUES (150)");
        PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?, ?)")) {
      create.execute();
      for (boolean autoCommit : List.of(true, false)) {
        connection.setAutoCommit(autoCommit);
        for (int id = 0; id < 200; id++) {
          insert.setInt(1, id);
          insert.setString(2, "x".repeat(1000)); // so that the batch arrives in pieces
          insert.addBatch();
        }
        assertThatThrownBy(insert::executeBatch)
            .hasMessageStartingWith("Batch entry 150 ")
            .hasMessageContaining("(id)=(150) already exists");
      }
    }
  }

  @Test
  void areThoseOfPostgresql() throws IOException {
    Integer postgres = Integer.getInteger("massif.postgres.port");
    if (postgres != null) {
      Files.writeString(SCRIPT, play(postgres, "postgres", "read committed"));
    }
    for (String isolation : List.of("serializable", "repeatable read", "read committed")) {
      assertThat(play(CLUSTER.sqlPort(0), "massif", isolation).split("\n\n"))
          .as(isolation)
          .containsExactly(Files.readString(SCRIPT).split("\n\n"));
    }
  }

  private static String play(int port, String database, String isolation) throws IOException {
    List<String> paragraphs = new ArrayList<>();
    try (WireClient client = new WireClient("127.0.0.1", port, "massif", database)) {
      client.query("SET default_transaction_isolation = '" + isolation + "'", List.of());
      for (String paragraph : Files.readString(SCRIPT).split("\n\n", -1)) {
        List<String> lines = new ArrayList<>();
        for (String line : paragraph.lines().toList()) {
          if (line.startsWith("> ")) {
            enqueue(client, line.substring(2));
          }
          if (line.startsWith("> ") || line.startsWith("// ")) {
            lines.add(line);
          }
        }
        lines.addAll(client.sync().lines());
        paragraphs.add(String.join("\n", lines));
      }
    }
    return String.join("\n\n", paragraphs) + "\n";
  }

  private static void enqueue(WireClient client, String line) throws IOException {
    String[] parts = line.split(" <- ", -1);
    if (line.equals("flush")) {
      client.enqueueFlush();
    } else if (parts.length == 1) {
      client.enqueue(line, List.of(List.of()));
    } else {
      client.enqueue(
          parts[0], Stream.of(parts[1].split("; ")).map(it -> List.of(it.split(","))).toList());
    }
  }
}
