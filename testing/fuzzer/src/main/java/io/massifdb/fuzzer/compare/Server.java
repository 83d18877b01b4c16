package io.massifdb.fuzzer.compare;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

/// A connection to one of the two, opened again when it breaks. Confined to one thread.
public final class Server implements AutoCloseable {
  private static final String SCHEMA = "fuzz";

  /// Rows of a result beyond this limit are not read.
  static final int ROWS_MAX = 20_000;

  private static final String UNKNOWN_TYPE = "a type that pg_type lacks";

  /// As in a script for psql, the data of a COPY follow its statement and end with this line.
  public static final String END_OF_DATA = "\\.";

  private final String url;
  private final String searchPath;
  private final Properties properties;
  private @Nullable Connection connection;
  private @Nullable Statement statement;
  private boolean reports18;

  public Server(String url, Properties properties) {
    this(url, properties, SCHEMA);
  }

  public Server(String url, Properties properties, String searchPath) {
    this.searchPath = searchPath;
    this.url = url;
    this.properties = properties;
  }

  /// An empty schema of its own, which nothing else in the database notices.
  public void clear(String timeZone) throws SQLException {
    Statement open = open();
    open.execute("DROP SCHEMA IF EXISTS " + SCHEMA + " CASCADE");
    open.execute("CREATE SCHEMA " + SCHEMA);
    open.execute("SET TimeZone = '" + timeZone + "'");
  }

  /// Whether the server reports version 18, so that cases may use the SQL of PostgreSQL 16 to 18.
  public boolean knowsNewerSql() throws SQLException {
    var _ = open();
    return reports18;
  }

  /// As [#knowsNewerSql], for a server that has been connected to.
  public boolean reports18() {
    return reports18;
  }

  /// Whether `CREATE EXTENSION vector` would work.
  public boolean offersVectors() {
    return run("SELECT FROM pg_available_extensions WHERE name = 'vector'")
            instanceof Outcome.Rows found
        && !found.rows().isEmpty();
  }

  /// Chooses whether MassifDB puts the partitioned tables that this connection creates into tenant
  /// groups. A release without them goes on as before.
  public void useTenantGroups(boolean grouped) {
    var _ = run("SET default_tenant_group = '" + (grouped ? "fuzz" : "") + "'");
  }

  /// Never throws: a broken connection is a failure of class 08.
  public Outcome run(String sql) {
    return run(sql, true);
  }

  /// Leaves out the columns' types, for which the driver would send queries of its own.
  public Outcome runUntyped(String sql) {
    return run(sql, false);
  }

  private Outcome run(String sql, boolean typed) {
    try {
      Statement open = open();
      if (sql.startsWith("COPY ") && sql.endsWith("\n" + END_OF_DATA)) {
        return copyIn(open.getConnection(), sql);
      }
      if (open.execute(sql)) {
        try (ResultSet rows = open.getResultSet()) {
          return read(rows, typed);
        }
      }
      return new Outcome.Count(open.getUpdateCount());
    } catch (SQLException e) {
      String state = Objects.requireNonNullElse(e.getSQLState(), "");
      if (state.startsWith("08")) {
        close();
      }
      if (state.equals("23001") && !reports18) {
        // MassifDB always gives RESTRICT this code of its own, which PostgreSQL 15 lacks.
        state = "23503";
      }
      return new Outcome.Failure(state, Objects.requireNonNullElse(e.getMessage(), ""));
    }
  }

  private static Outcome copyIn(Connection connection, String script) throws SQLException {
    int end = script.indexOf(";\n");
    byte[] data =
        script
            .substring(end + 2, script.length() - END_OF_DATA.length())
            .getBytes(StandardCharsets.UTF_8);
    CopyIn copy =
        connection.unwrap(PGConnection.class).getCopyAPI().copyIn(script.substring(0, end));
    copy.writeToCopy(data, 0, data.length);
    return new Outcome.Count(Math.toIntExact(copy.endCopy()));
  }

  private static Outcome.Rows read(ResultSet rows, boolean typed) throws SQLException {
    ResultSetMetaData data = rows.getMetaData();
    List<String> columns = new ArrayList<>();
    for (int i = 1; i <= data.getColumnCount(); i++) {
      columns.add(typed ? type(data, i) : data.getColumnLabel(i));
    }
    List<List<String>> values = new ArrayList<>();
    while (rows.next() && values.size() < ROWS_MAX) {
      List<String> row = new ArrayList<>();
      for (int i = 1; i <= columns.size(); i++) {
        String value = rows.getString(i);
        row.add(value == null ? "NULL" : "'" + value + "'");
      }
      values.add(row);
    }
    return new Outcome.Rows(columns, values);
  }

  private static String type(ResultSetMetaData data, int column) throws SQLException {
    String name = typeName(data, column);
    return switch (name) {
      case "numeric" -> name + "(" + data.getPrecision(column) + "," + data.getScale(column) + ")";
      case "varchar", "bpchar" -> name + "(" + data.getPrecision(column) + ")";
      case "timestamp", "timestamptz", "time", "timetz", "interval" ->
          name + "(" + data.getScale(column) + ")";
      default -> name;
    };
  }

  /// For an oid that `pg_type` lacks, PgJDBC returns null, or fails an assertion if those are on.
  private static String typeName(ResultSetMetaData data, int column) throws SQLException {
    try {
      return Objects.requireNonNullElse(data.getColumnTypeName(column), UNKNOWN_TYPE);
    } catch (AssertionError _) {
      return UNKNOWN_TYPE;
    }
  }

  private Statement open() throws SQLException {
    if (statement == null || connection == null || connection.isClosed()) {
      connection = DriverManager.getConnection(url, properties);
      reports18 = connection.getMetaData().getDatabaseMajorVersion() >= 18;
      statement = connection.createStatement();
      statement.execute("SET search_path = " + searchPath);
      statement.execute("SET statement_timeout = '10s'");
      // PostgreSQL takes tables without statistics for large, and would compile their queries.
      statement.execute("SET jit = off");
    }
    return statement;
  }

  @Override
  public void close() {
    try (Connection closing = connection) {
      statement = null;
      connection = null;
    } catch (SQLException _) {
      // It is given up anyway.
    }
  }

  public static Properties properties() {
    Properties properties = new Properties();
    properties.setProperty("preferQueryMode", "simple");
    properties.setProperty("socketTimeout", "60");
    properties.setProperty("ApplicationName", "fuzz");
    return properties;
  }
}
