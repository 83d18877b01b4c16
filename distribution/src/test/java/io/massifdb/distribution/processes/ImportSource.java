package io.massifdb.distribution.processes;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.distribution.harness.Program;
import io.massifdb.importer.Import;
import io.massifdb.testkit.ThrowawayPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A PostgreSQL to import from, whose superuser `mover` needs a password.
final class ImportSource implements AutoCloseable {
  static final String PASSWORD = "it's \\ a secret";
  static final Map<String, String> ENVIRONMENT = Map.of("PGPASSWORD", PASSWORD, "LC_ALL", "C");

  /// `massif import` from the class path of the tests, with a heap that could hold no large table.
  static final List<String> COMMAND = java(Import.class);

  private final ThrowawayPostgres postgres;
  private final Path directory;

  ImportSource(Path directory) throws SQLException {
    this(directory, 15);
  }

  ImportSource(Path directory, int version) throws SQLException {
    this.directory = directory;
    postgres = ThrowawayPostgres.start(version).orElse(null);
    assumeTrue(postgres != null, "SKIPPED: needs PostgreSQL " + version);
    sql("massif", "CREATE ROLE mover SUPERUSER LOGIN PASSWORD $$" + PASSWORD + "$$");
    sql("massif", "ALTER SYSTEM SET wal_level = logical");
    sql("massif", "ALTER SYSTEM SET max_prepared_transactions = 2");
    sql("massif", "ALTER SYSTEM SET lock_timeout = '77s'");
    sql(
        "massif",
        "COPY (VALUES ('host all mover 127.0.0.1/32 scram-sha-256'), ('host all all 127.0.0.1/32 trust')) TO '%s'"
            .formatted(sql("massif", "SHOW hba_file")));
    postgres.kill();
    postgres.restart();
  }

  static List<String> java(Class<?> main) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx64m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-cp",
        System.getProperty("java.class.path"),
        main.getName());
  }

  int port() {
    return postgres.port();
  }

  /// The option that names the `pg_dump` of this version.
  String dumpOption() {
    return "--pg-dump=" + postgres.programs().resolve("pg_dump");
  }

  String url(String database) {
    return "postgres://mover@127.0.0.1:" + port() + "/" + database;
  }

  /// Runs a script of `src/test/resources/import`.
  void load(String database, String script) throws Exception {
    Program.run(
            directory,
            ENVIRONMENT,
            "psql",
            "-Xq",
            "--set=ON_ERROR_STOP=1",
            "--dbname=" + url(database) + "?client_encoding=UTF8",
            "--file=src/test/resources/import/" + script)
        .succeeded();
  }

  String sql(String database, String sql) throws SQLException {
    return sql(port(), database, sql);
  }

  static Connection connect(int port, String database) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?preferQueryMode=simple",
        "massif",
        "");
  }

  /// The rows of the last query, one on a line, with bars between the values.
  static String sql(int port, String database, String sql) throws SQLException {
    try (Connection connection = connect(port, database);
        Statement statement = connection.createStatement()) {
      List<String> lines = new ArrayList<>();
      for (boolean hasRows = statement.execute(sql);
          hasRows || statement.getUpdateCount() >= 0;
          hasRows = statement.getMoreResults()) {
        if (hasRows) {
          lines = lines(statement.getResultSet());
        }
      }
      return String.join("\n", lines);
    }
  }

  private static List<String> lines(ResultSet rows) throws SQLException {
    List<String> lines = new ArrayList<>();
    while (rows.next()) {
      List<String> values = new ArrayList<>();
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
        values.add(rows.getString(i));
      }
      lines.add(String.join("|", values));
    }
    return lines;
  }

  boolean isOpen(String database) throws SQLException {
    return sql("massif", "SELECT datallowconn FROM pg_database WHERE datname = '" + database + "'")
        .equals("t");
  }

  String slots(String database) throws SQLException {
    return sql(
        "massif", "SELECT slot_name FROM pg_replication_slots WHERE database = '" + database + "'");
  }

  @Override
  public void close() {
    postgres.close();
  }
}
