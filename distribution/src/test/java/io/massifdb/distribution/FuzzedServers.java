package io.massifdb.distribution;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.fuzzer.Fuzz;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Embedded nodes and a PostgreSQL of the same version, which a test class hands to `massif fuzz`.
///
/// `-Dmassif.postgres=18` chooses that version, and with it the newer SQL. `-Dmassif.fuzz.seed=N`
/// chooses other cases, `-Dmassif.fuzz.batch=B` the first of them, and `-Dmassif.fuzz.minutes=M`
/// generates them for that long.
final class FuzzedServers implements BeforeAllCallback, AfterAllCallback {
  static final int CHOSEN_VERSION = Integer.getInteger("massif.postgres", 15);

  private final int nodes;
  private final int version;
  private ThrowawayPostgres postgres;
  private EmbeddedCluster cluster;
  private String database = "massif";

  record Report(int exit, String text) {}

  FuzzedServers(int nodes, int version) {
    this.nodes = nodes;
    this.version = version;
  }

  @Override
  public void beforeAll(ExtensionContext context) throws SQLException {
    postgres = ThrowawayPostgres.start(version).orElse(null);
    assumeTrue(postgres != null, "PostgreSQL " + version + " is not installed");
    cluster = EmbeddedCluster.start(nodes, 0, 0, null);
    execute(massifUrl(), "SET CLUSTER SETTING sql.postgresql_version = '" + version + "'");
    // PostgreSQL starts at most one subscriber in this interval, which is 5 s by default.
    execute(
        postgresUrl(),
        "ALTER SYSTEM SET wal_retrieve_retry_interval = '100ms'",
        "SELECT pg_reload_conf()");
  }

  /// Returns the same servers, on a new database of each.
  ///
  /// @param options of CREATE DATABASE
  FuzzedServers inNewDatabase(String name, String options) throws SQLException {
    String create = "CREATE DATABASE " + name + " TEMPLATE template0 " + options;
    execute(massifUrl(), create);
    execute(postgresUrl(), create);
    FuzzedServers moved = new FuzzedServers(nodes, version);
    moved.postgres = postgres;
    moved.cluster = cluster;
    moved.database = name;
    return moved;
  }

  @Override
  public void afterAll(ExtensionContext context) {
    try (var _ = postgres;
        var _ = cluster) {
      // Either is missing if the start has failed.
    }
  }

  String massifUrl() {
    return IntStream.range(0, nodes)
        .mapToObj(node -> "127.0.0.1:" + cluster.sqlPort(node))
        .collect(Collectors.joining(",", "jdbc:massif://", "/" + database + "?user=massif"));
  }

  String postgresUrl() {
    return postgresUrl(database);
  }

  String postgresUrl(String name) {
    return "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/" + name + "?user=massif";
  }

  String pgDump() {
    return postgres.programs().resolve("pg_dump").toString();
  }

  /// Runs the cases that the properties choose. Each difference is printed at once, so that a run
  /// that is cut short does not lose it.
  Report generate(String... options) {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.add("--seed=" + Long.getLong("massif.fuzz.seed", 1));
    arguments.add("--batch=" + Integer.getInteger("massif.fuzz.batch", 0));
    Integer minutes = Integer.getInteger("massif.fuzz.minutes");
    if (minutes != null) {
      arguments.add("--seconds=" + minutes * 60);
    }
    return compare(
        arguments,
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] bytes, int offset, int length) {
            super.write(bytes, offset, length);
            System.out.write(bytes, offset, length);
          }
        });
  }

  Report fuzz(String... options) {
    return compare(List.of(options), new ByteArrayOutputStream());
  }

  private Report compare(List<String> options, ByteArrayOutputStream text) {
    List<String> arguments = new ArrayList<>(options);
    arguments.addAll(
        List.of(
            "--url=" + massifUrl(), "--postgres-url=" + postgresUrl(), "--pg-dump=" + pgDump()));
    int exit =
        Fuzz.run(
            new PrintStream(text, true, StandardCharsets.UTF_8), arguments.toArray(String[]::new));
    return new Report(exit, text.toString(StandardCharsets.UTF_8));
  }

  static void execute(String url, String... statements) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }
}
