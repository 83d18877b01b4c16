package io.massifdb.benchmarks.sweep;

import io.massifdb.benchmarks.sweep.Script.Purpose;
import io.massifdb.benchmarks.sweep.Script.Section;
import io.massifdb.benchmarks.sweep.Script.Trait;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;
import org.postgresql.util.PSQLState;

/// Runs one script at one size on one server, in a new session and an empty schema.
final class ScriptRun {
  /// A cast such as `::int` is no variable.
  private static final Pattern SIZE = Pattern.compile("(?<!:):n\\b");

  private static final Pattern COUNTER = Pattern.compile("(?<!:):i\\b");
  private static final String PROGRAM = "\\! ";
  private static final int BATCH_SIZE = 100;

  private final Server server;
  private final Script script;
  private final int size;
  private final Duration limit;
  private final Connection connection;

  /// What the last COPY TO STDOUT gave, which the next COPY FROM STDIN sends.
  private final ByteArrayOutputStream copied = new ByteArrayOutputStream();

  private long deadline;
  private long answers;

  private ScriptRun(Server server, Script script, int size, Duration limit, Connection connection) {
    this.server = server;
    this.script = script;
    this.size = size;
    this.limit = limit;
    this.connection = connection;
  }

  /// @param limit for each section of the script
  static Outcome of(Server server, Script script, int size, Duration limit)
      throws SQLException, IOException, InterruptedException {
    // The clean-up has its own session, which a failed script cannot have left in a block.
    try (Connection owner = server.connect(script.traits());
        Statement statement = owner.createStatement()) {
      statement.execute("SET lock_timeout = " + limit.toMillis());
      clear(statement);
      statement.execute("CREATE SCHEMA sweep");
      try (Connection connection = server.connect(script.traits())) {
        return new ScriptRun(server, script, size, limit, connection).run();
      } finally {
        clear(statement);
      }
    }
  }

  private static void clear(Statement statement) throws SQLException {
    statement.execute("DROP SCHEMA IF EXISTS sweep CASCADE");
    statement.execute("DROP ROLE IF EXISTS sweep_user");
  }

  private Outcome run() throws SQLException, InterruptedException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET search_path = " + Server.SEARCH_PATH);
      statement.execute("SET client_min_messages = warning");
      statement.execute("SET statement_timeout = " + limit.toMillis());
    }
    long nanos = 0;
    for (Section section : script.sections()) {
      boolean timed = section.purpose() == Purpose.TIMED;
      long answersBefore = answers;
      long start = System.nanoTime();
      deadline = start + limit.toNanos();
      try {
        run(section);
      } catch (SQLException | IOException | TimeoutException e) {
        return timed && isTimeout(e)
            ? new Outcome.TooSlow((nanos + System.nanoTime() - start) / 1e6)
            : new Outcome.Failed(
                isTimeout(e) ? "a part that is not timed took too long" : "" + e.getMessage());
      }
      if (timed) {
        nanos += System.nanoTime() - start;
      } else if (section.purpose() != Purpose.CHECK) {
        answers = answersBefore;
      }
    }
    return new Outcome.Timed(nanos / 1e6, answers);
  }

  private static boolean isTimeout(Exception e) {
    return e instanceof TimeoutException
        || (e instanceof SQLException sql
            && PSQLState.QUERY_CANCELED.getState().equals(sql.getSQLState()));
  }

  private void run(Section section)
      throws SQLException, IOException, InterruptedException, TimeoutException {
    List<String> statements =
        section.statements().stream().map(sql -> SIZE.matcher(sql).replaceAll("" + size)).toList();
    int rounds = section.repeated() ? size : 1;
    boolean timed = section.purpose() == Purpose.TIMED;
    if (timed && (script.is(Trait.PREPARED) || script.is(Trait.BATCH))) {
      runPrepared(statements, rounds);
      return;
    }
    List<String> texts = new ArrayList<>();
    for (int round = 1; round <= rounds; round++) {
      for (String sql : statements) {
        texts.add(COUNTER.matcher(sql).replaceAll("" + round));
      }
    }
    if (timed && script.is(Trait.SHELL)) {
      server.runInShell(String.join("\n", texts), limit);
      return;
    }
    try (Statement statement = connection.createStatement()) {
      for (String sql : texts) {
        checkDeadline();
        send(statement, sql);
      }
    }
  }

  private void send(Statement statement, String sql)
      throws SQLException, IOException, InterruptedException, TimeoutException {
    if (sql.startsWith(PROGRAM)) {
      server.run(Arrays.asList(sql.substring(PROGRAM.length()).split(" ")), limit);
    } else if (sql.startsWith("COPY ")) {
      CopyManager copies = connection.unwrap(PGConnection.class).getCopyAPI();
      if (sql.contains(" FROM STDIN")) {
        note(copies.copyIn(sql, new ByteArrayInputStream(copied.toByteArray())));
      } else {
        copied.reset();
        note(copies.copyOut(sql, copied));
      }
    } else {
      noteResult(statement, statement.execute(sql));
    }
  }

  private void runPrepared(List<String> statements, int rounds)
      throws SQLException, TimeoutException {
    // Closing the connection closes these.
    List<PreparedStatement> prepared = new ArrayList<>();
    for (String sql : statements) {
      prepared.add(connection.prepareStatement(COUNTER.matcher(sql).replaceAll("?")));
    }
    long[] parameters =
        statements.stream().mapToLong(sql -> COUNTER.matcher(sql).results().count()).toArray();
    for (int round = 1; round <= rounds; round++) {
      checkDeadline();
      for (int i = 0; i < prepared.size(); i++) {
        PreparedStatement statement = prepared.get(i);
        for (int parameter = 1; parameter <= parameters[i]; parameter++) {
          statement.setInt(parameter, round);
        }
        if (!script.is(Trait.BATCH)) {
          noteResult(statement, statement.execute());
          continue;
        }
        statement.addBatch();
        if (round % BATCH_SIZE == 0 || round == rounds) {
          note(Arrays.hashCode(statement.executeBatch()));
        }
      }
    }
  }

  private void checkDeadline() throws TimeoutException {
    if (System.nanoTime() - deadline > 0) {
      throw new TimeoutException();
    }
  }

  /// The digest of one result is a sum, since most queries promise no order.
  private void noteResult(Statement statement, boolean hasRows) throws SQLException {
    if (!hasRows) {
      note(statement.getUpdateCount());
      return;
    }
    long sum = 0;
    try (ResultSet rows = statement.getResultSet()) {
      int columns = rows.getMetaData().getColumnCount();
      while (rows.next()) {
        long row = 1;
        for (int column = 1; column <= columns; column++) {
          row = 31 * row + Objects.hashCode(rows.getString(column));
        }
        sum += row * row + row;
      }
    }
    note(sum);
  }

  private void note(long answer) {
    answers = 31 * answers + answer;
  }
}
