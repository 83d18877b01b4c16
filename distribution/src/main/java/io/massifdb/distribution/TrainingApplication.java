package io.massifdb.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

/// Plays the application of `application.sql` while the JVM records the start-up cache. Loads and
/// generated queries leave out much of what applications need first: migrations, catalog queries,
/// RETURNING, savepoints, JSON and the like.
final class TrainingApplication {
  private static final Pattern REQUESTS = Pattern.compile("(?m)^-- requests:.*$");
  private static final Pattern STATEMENT_END = Pattern.compile("(?m);$");

  /// The texts of the first rounds differ, so that they are planned. Later ones reuse the plans.
  private static final int PLANNED_ROUNDS = 3;

  private TrainingApplication() {}

  static void run(String url, int rounds) throws IOException, SQLException {
    List<String> parts = REQUESTS.splitAsStream(script()).toList();
    try (Connection connection = DriverManager.getConnection(url, "massif", "")) {
      send(connection, parts.getFirst(), 0);
      readSchema(connection.getMetaData());
      for (int round = 1; round <= rounds; round++) {
        send(connection, parts.getLast(), round);
      }
    }
  }

  private static String script() throws IOException {
    try (InputStream bytes = TrainingApplication.class.getResourceAsStream("application.sql")) {
      return new String(requireNonNull(bytes).readAllBytes(), UTF_8).strip();
    }
  }

  private static void send(Connection connection, String statements, int round)
      throws SQLException {
    for (String sql : STATEMENT_END.splitAsStream(statements.strip()).toList()) {
      try (PreparedStatement statement =
          connection.prepareStatement(sql + " -- " + Math.min(round, PLANNED_ROUNDS))) {
        long parameters = sql.chars().filter(it -> it == '?').count();
        for (int i = 1; i <= parameters; i++) {
          statement.setInt(i, round);
        }
        statement.execute();
      }
    }
  }

  private static void readSchema(DatabaseMetaData schema) throws SQLException {
    schema.getTables(null, "tracker", "%", null).close();
    schema.getColumns(null, "tracker", "ticket", "%").close();
    schema.getPrimaryKeys(null, "tracker", "ticket").close();
    schema.getImportedKeys(null, "tracker", "ticket").close();
    schema.getIndexInfo(null, "tracker", "ticket", false, true).close();
  }
}
