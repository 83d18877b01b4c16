package io.massifdb.benchmarks.load;

import io.massifdb.benchmarks.client.Endpoint;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

/// One of the steps by which a dump is loaded.
public final class RestoreLoad implements Load {
  private static final String COLUMNS = "id int, a int, b text";

  /// The measured step.
  public enum Step {
    /// Tables with an added primary key and an index, each statement in a transaction of its own.
    SCHEMA,
    /// Rows into an empty table that exists.
    COPY,
    /// An index over a filled table.
    INDEX
  }

  private final Step step;
  private final int units;
  private final AtomicInteger runs = new AtomicInteger();

  /// The units are tables for [Step#SCHEMA], and rows otherwise.
  public RestoreLoad(Step step, int units) {
    this.step = step;
    this.units = units;
  }

  @Override
  public String tables() {
    return "measure_restore_" + step.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public void prepare(Endpoint endpoint) throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "DROP SCHEMA IF EXISTS %1$s CASCADE; CREATE SCHEMA %1$s".formatted(tables()));
      if (step == Step.INDEX) {
        fill(statement, rows());
      }
    }
  }

  private byte[] rows() {
    StringBuilder text = new StringBuilder();
    for (long id = 0; id < units; id++) {
      text.append(id)
          .append('\t')
          .append(id * 7_919 % units)
          .append("\ttext of row ")
          .append(id)
          .append('\n');
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  private void fill(Statement statement, byte[] rows) throws SQLException {
    statement.execute("CREATE TABLE %s.t (%s)".formatted(tables(), COLUMNS));
    CopyIn copy =
        statement
            .getConnection()
            .unwrap(PGConnection.class)
            .getCopyAPI()
            .copyIn("COPY " + tables() + ".t FROM STDIN");
    copy.writeToCopy(rows, 0, rows.length);
    Tables.require(copy.endCopy() == units, "rows are missing");
  }

  @Override
  public Operation client(Connection connection) {
    byte[] rows = rows();
    return () -> {
      try (Statement statement = connection.createStatement()) {
        switch (step) {
          case SCHEMA -> define(statement);
          case COPY -> {
            fill(statement, rows);
            statement.execute("DROP TABLE " + tables() + ".t");
          }
          case INDEX -> {
            statement.execute("CREATE INDEX i ON " + tables() + ".t (a)");
            statement.execute("DROP INDEX " + tables() + ".i");
          }
        }
      }
      return units;
    };
  }

  private void define(Statement statement) throws SQLException {
    String prefix = tables() + ".t" + runs.incrementAndGet() + "_";
    for (String sql :
        List.of(
            "CREATE TABLE %s (" + COLUMNS + ")",
            "ALTER TABLE %s ADD PRIMARY KEY (id)",
            "CREATE INDEX ON %s (a)")) {
      for (int i = 0; i < units; i++) {
        statement.execute(sql.replace("%s", prefix + i));
      }
    }
  }
}
