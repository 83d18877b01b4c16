package io.massifdb.distribution.processes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.distribution.harness.Program;
import io.massifdb.importer.Import;
import io.massifdb.importer.compare.Compare;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.shell.system.Prompter;
import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

/// Two clusters of one node in this process, for a primary and its standby.
final class StandbyPair implements AutoCloseable {
  private final List<EmbeddedCluster> clusters =
      List.of(EmbeddedCluster.start(1, 0, 0, null), EmbeddedCluster.start(1, 0, 0, null));

  StandbyPair() throws SQLException {
    for (int cluster = 0; cluster < clusters.size(); cluster++) {
      // Every check waits for the stream.
      run(cluster, "massif", "SET CLUSTER SETTING changes.lag = '50ms'");
    }
  }

  /// Without a database.
  String url(int cluster) {
    return "postgresql://127.0.0.1:" + clusters.get(cluster).sqlPort(0);
  }

  Connection connect(int cluster, String database) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:" + url(cluster) + "/" + database + "?preferQueryMode=simple", "massif", "");
  }

  /// Each text is sent by itself.
  void run(int cluster, String database, String... texts) throws SQLException {
    try (Connection session = connect(cluster, database);
        Statement statement = session.createStatement()) {
      for (String text : texts) {
        statement.execute(text);
      }
    }
  }

  /// Runs `massif compare` in this process, which spares each check the start of a JVM.
  static Program.Result compare(List<String> arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        Compare.run(
            arguments, new Import.Surroundings(Map.of(), out, errors, Prompter.NOBODY, false));
    return new Program.Result(status, out.toString(UTF_8), errors.toString(UTF_8));
  }

  @Override
  public void close() {
    clusters.forEach(EmbeddedCluster::close);
  }
}
