package io.massifdb.benchmarks.bulk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.StringJoiner;
import org.postgresql.PGConnection;

/// Runs the steps on the large table, and checks it against what each step must leave. The expected
/// values are computed here, so every server is held to the same ones.
final class LargeTable {
  private static final int LOOKUPS = 200;
  private static final int BYTES_PER_MESSAGE = 65_536;

  /// Keeps a moment apart from the commits around it, whose timestamps count milliseconds.
  private static final Duration MARGIN = Duration.ofMillis(20);

  private static final Duration COLLECTION_POLL = Duration.ofSeconds(5);
  private static final Duration COLLECTION_MAX = Duration.ofHours(1);

  private final Connection connection;
  private final boolean isMassif;
  private final Path copyFile;
  private String beforeMistake = "";

  /// @param copyFile a scratch file for the input of COPY
  LargeTable(Connection connection, Path copyFile, boolean isMassif) {
    this.isMassif = isMassif;
    this.connection = connection;
    this.copyFile = copyFile;
  }

  void drop() throws SQLException {
    var _ = update("DROP TABLE IF EXISTS " + Step.TABLE + ", " + Step.KEPT);
  }

  /// Does what the step needs and its time must not include.
  void prepare(Step step) throws IOException, SQLException, InterruptedException {
    if (step.work() instanceof Step.Copy copy) {
      copy.rows().write(copyFile);
    }
    if (step.name() == Step.Name.MISTAKE) {
      Thread.sleep(MARGIN);
      beforeMistake = answer("SELECT clock_timestamp()::text");
      Thread.sleep(MARGIN);
    }
  }

  void run(Step step) throws IOException, SQLException {
    long written =
        switch (step.work()) {
          case Step.Sql sql -> update(sql.text());
          case Step.Undo undo -> update(undo.text().formatted(beforeMistake));
          case Step.Copy copy -> copy(copy.creates());
        };
    // CREATE INDEX reports no count.
    if (step.name() != Step.Name.INDEX) {
      require(step, "the count of written rows", "" + step.written(), "" + written);
    }
  }

  private long copy(boolean creates) throws IOException, SQLException {
    if (creates) {
      connection.setAutoCommit(false);
      var _ = update("CREATE TABLE " + Step.TABLE + " (id int PRIMARY KEY, n int, s text)");
    }
    try (InputStream rows = Files.newInputStream(copyFile)) {
      long written =
          connection
              .unwrap(PGConnection.class)
              .getCopyAPI()
              .copyIn("COPY " + Step.TABLE + " FROM STDIN", rows, BYTES_PER_MESSAGE);
      connection.setAutoCommit(true);
      return written;
    }
  }

  /// Removes the dead versions now, which a server would do later by itself.
  void collectGarbage() throws SQLException, InterruptedException {
    if (!isMassif) {
      var _ = update("VACUUM " + Step.TABLE);
      return;
    }
    String dead = "SELECT n_dead_tup FROM pg_stat_user_tables WHERE relname = '" + Step.TABLE + "'";
    var _ = update("SET CLUSTER SETTING gc.ttl = '1s'");
    try {
      for (long left = COLLECTION_MAX.dividedBy(COLLECTION_POLL);
          !answer(dead).equals("0");
          left--) {
        if (left == 0) {
          throw new IllegalStateException("the dead versions were not collected within an hour");
        }
        Thread.sleep(COLLECTION_POLL);
      }
    } finally {
      var _ = update("RESET CLUSTER SETTING gc.ttl");
    }
  }

  /// Reads the whole table, and returns its count and sum for [#checkScan].
  String scan() throws SQLException {
    return answer("SELECT count(*), sum(n) FROM " + Step.TABLE);
  }

  void checkScan(Step step, String answer) {
    long count = step.after().stream().mapToLong(Rows::count).sum();
    long sum = step.after().stream().mapToLong(Rows::sum).sum();
    require(step, "the count and the sum", count + " " + sum, answer);
  }

  /// Looks for rows by their indexed column: present ones, deleted ones and future ones.
  void checkIndex(Step step, int idMax) throws SQLException {
    StringJoiner wanted = new StringJoiner("', '", "('", "')");
    long count = 0;
    long sum = 0;
    for (int id = 1; id <= idMax; id += Math.max(1, idMax / LOOKUPS)) {
      wanted.add(Rows.s(id));
      for (Rows rows : step.after()) {
        if (rows.has(id)) {
          count++;
          sum += id + rows.n(id);
        }
      }
    }
    String found =
        answer("SELECT count(*), sum(id + n) FROM " + Step.TABLE + " WHERE s IN " + wanted);
    require(step, "the count and the sum of rows found by s", count + " " + sum, found);
  }

  private long update(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.executeLargeUpdate(sql);
    }
  }

  /// The values of the query's only row, with spaces between.
  private String answer(String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      StringJoiner values = new StringJoiner(" ");
      while (row.next()) {
        for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
          values.add(row.getString(column));
        }
      }
      return values.toString();
    }
  }

  private static void require(Step step, String what, String expected, String found) {
    if (!expected.equals(found)) {
      throw new IllegalStateException(
          "after %s, %s should be %s, not %s".formatted(step.label(), what, expected, found));
    }
  }
}
