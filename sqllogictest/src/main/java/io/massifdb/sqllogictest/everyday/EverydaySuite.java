package io.massifdb.sqllogictest.everyday;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/// The database of a forum (`schema.sql`) and the everyday queries on it (`queries.sql`). Both are
/// plain SQL that PostgreSQL runs too.
public final class EverydaySuite {
  private EverydaySuite() {}

  /// Drops the schema `everyday` and makes it again, with 1,000 posts for each unit of the scale.
  public static void load(Connection connection, int scale) throws SQLException {
    String script = resource("schema.sql").replace(":scale", Integer.toString(scale));
    execute(connection, QueryFile.statements(script));
  }

  /// The queries, and the prologue that a connection must run before them.
  public static QueryFile queries() {
    return QueryFile.parse(resource("queries.sql"));
  }

  /// Runs statements whose results nobody needs.
  public static void execute(Connection connection, List<String> statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /// Runs the query without its set-up. Returns a line for each row, sorted unless the query
  /// promises an order, or one line with the number of changed rows.
  public static List<String> answer(Connection connection, NamedQuery query) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (!statement.execute(query.sql())) {
        return List.of(statement.getUpdateCount() + " changed");
      }
      List<String> lines = new ArrayList<>();
      try (ResultSet rows = statement.getResultSet()) {
        String[] values = new String[rows.getMetaData().getColumnCount()];
        while (rows.next()) {
          for (int i = 0; i < values.length; i++) {
            values[i] = rows.getString(i + 1);
          }
          lines.add(String.join("|", values));
        }
      }
      if (!query.isOrdered()) {
        lines.sort(null);
      }
      return Collections.unmodifiableList(lines);
    }
  }

  private static String resource(String name) {
    try (InputStream bytes = EverydaySuite.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(bytes, name).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
