package io.massifdb.sqltests;

import io.massifdb.server.embedded.EmbeddedCluster;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A cluster that lives as long as the tests of a class, and PgJDBC's way to its nodes. */
public final class TestCluster implements BeforeAllCallback, AfterAllCallback {
  private final int nodes;
  private @Nullable EmbeddedCluster running;

  public TestCluster(int nodes) {
    this.nodes = nodes;
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    running = EmbeddedCluster.start(nodes, 0, 0, null);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (running != null) {
      running.close();
    }
  }

  public EmbeddedCluster running() {
    return Objects.requireNonNull(running);
  }

  public Connection connect(int node) throws SQLException {
    return connect(node, "massif", "massif");
  }

  /** {@code database} with the URL's parameters, if there are any. */
  public Connection connect(int node, String user, String database) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + running().sqlPort(node) + "/" + database, user, "");
  }

  public static void run(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** The columns of each row are joined by bars. */
  public static List<String> rows(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        StringBuilder row = new StringBuilder();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.append(i == 1 ? "" : "|").append(result.getString(i));
        }
        rows.add(row.toString());
      }
      return rows;
    }
  }
}
