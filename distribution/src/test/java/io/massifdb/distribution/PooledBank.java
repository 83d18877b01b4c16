package io.massifdb.distribution;

import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.massifdb.jdbc.MassifDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/// Transfers through HikariCP by clients that never retry, in transaction blocks and in autocommit
/// mode. Each transfer leaves a row, so that the acknowledged ones can be counted in the end.
final class PooledBank implements AutoCloseable {
  private static final int ACCOUNTS = 2000;
  private static final int BALANCE = 100;

  /// What the clients have seen since the last look.
  record Stretch(
      long transfers, long longestPauseMillis, long slowestMillis, List<String> errors) {}

  private interface Transfer {
    /// Returns how many rows it has left.
    int run(Connection connection, Random random) throws SQLException, InterruptedException;
  }

  private final HikariDataSource pool;
  private final List<Thread> clients = new ArrayList<>();
  private final AtomicLong lastId = new AtomicLong();
  private final List<String> errors = new ArrayList<>();
  private volatile boolean stopped;
  private long acknowledged;
  private long failed;
  private long transfers;
  private long lastNanos;
  private long longestPauseNanos;
  private long slowestNanos;

  PooledBank(String url) throws SQLException {
    this(new MassifDataSource(url));
  }

  PooledBank(DataSource source) throws SQLException {
    HikariConfig config = new HikariConfig();
    config.setDataSource(source);
    config.setMaximumPoolSize(9);
    config.setConnectionInitSql("SET app.teller = 'pooled'");
    pool = new HikariDataSource(config);
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE accounts (id int PRIMARY KEY, balance int)");
      statement.execute("CREATE TABLE transfers (id bigint PRIMARY KEY, teller text NOT NULL)");
      statement.execute(
          "INSERT INTO accounts SELECT g, %d FROM generate_series(1, %d) g"
              .formatted(BALANCE, ACCOUNTS));
      statement.execute("ALTER TABLE accounts SPLIT AT VALUES (500), (1000), (1500)");
    }
    lastNanos = System.nanoTime();
    for (Transfer kind :
        List.<Transfer>of(
            this::inBlock,
            this::inBlock,
            this::inBlock,
            this::inOneStatement,
            this::inOneStatement,
            this::slowBatch)) {
      Random random = new Random(clients.size());
      clients.add(Thread.ofPlatform().start(() -> serve(kind, random)));
    }
  }

  private void serve(Transfer kind, Random random) {
    try {
      while (!stopped) {
        long began = System.nanoTime();
        try (Connection connection = pool.getConnection()) {
          succeeded(kind.run(connection, random), began);
        } catch (SQLException e) {
          failed(e);
        }
        Thread.sleep(50);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private int inBlock(Connection connection, Random random) throws SQLException {
    int from = 1 + 2 * random.nextInt(ACCOUNTS / 4);
    connection.setAutoCommit(false);
    try (PreparedStatement update =
            connection.prepareStatement("UPDATE accounts SET balance = balance + ? WHERE id = ?");
        PreparedStatement note =
            connection.prepareStatement(
                "INSERT INTO transfers VALUES (?, current_setting('app.teller'))")) {
      update.setInt(1, -1);
      update.setInt(2, from);
      update.executeUpdate();
      update.setInt(1, 1);
      update.setInt(2, ACCOUNTS + 1 - from);
      update.executeUpdate();
      note.setLong(1, lastId.incrementAndGet());
      note.executeUpdate();
    }
    connection.commit();
    return 1;
  }

  private int inOneStatement(Connection connection, Random random) throws SQLException {
    // Not the accounts of the blocks: one statement locks its rows in any order, and could
    // deadlock.
    int from = 2 + 2 * random.nextInt(ACCOUNTS / 4);
    try (PreparedStatement transfer =
        connection.prepareStatement(
            "WITH moved AS (UPDATE accounts SET balance = balance + CASE id WHEN ? THEN -1 ELSE 1"
                + " END WHERE id IN (?, ?)) INSERT INTO transfers VALUES (?,"
                + " current_setting('app.teller'))")) {
      transfer.setInt(1, from);
      transfer.setInt(2, from);
      transfer.setInt(3, ACCOUNTS + 1 - from);
      transfer.setLong(4, lastId.incrementAndGet());
      return transfer.executeUpdate();
    }
  }

  /// Holds its connection without using it, at times longer than a draining node waits.
  private int slowBatch(Connection connection, Random random)
      throws SQLException, InterruptedException {
    try (PreparedStatement note =
        connection.prepareStatement(
            "INSERT INTO transfers VALUES (?, current_setting('app.teller'))")) {
      for (int i = 0; i < 3; i++) {
        note.setLong(1, lastId.incrementAndGet());
        note.addBatch();
        Thread.sleep(random.nextInt(400));
      }
      return note.executeBatch().length;
    }
  }

  private synchronized void succeeded(int rows, long beganNanos) {
    acknowledged += rows;
    if (rows == 1) {
      long now = System.nanoTime();
      transfers++;
      longestPauseNanos = Math.max(longestPauseNanos, now - lastNanos);
      slowestNanos = Math.max(slowestNanos, now - beganNanos);
      lastNanos = now;
    }
  }

  private synchronized void failed(SQLException e) {
    failed++;
    errors.add(e.getSQLState() + " " + e.getMessage());
  }

  /// Waits for some more transfers, so that a pause that has begun is counted.
  Stretch look() {
    long wanted = transfers() + 25;
    await("more transfers").until(() -> transfers() >= wanted);
    synchronized (this) {
      Stretch stretch =
          new Stretch(
              transfers,
              longestPauseNanos / 1_000_000,
              slowestNanos / 1_000_000,
              List.copyOf(errors));
      transfers = 0;
      longestPauseNanos = 0;
      slowestNanos = 0;
      errors.clear();
      return stretch;
    }
  }

  private synchronized long transfers() {
    return transfers;
  }

  /// Ends the load. The money is all there, and each acknowledged transfer exactly once.
  void check() throws SQLException, InterruptedException {
    stopped = true;
    for (Thread client : clients) {
      client.join();
    }
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT (SELECT sum(balance) FROM accounts), count(*) FROM transfers WHERE teller ="
                    + " 'pooled'")) {
      assertThat(row.next()).isTrue();
      assertThat(row.getLong(1)).isEqualTo((long) ACCOUNTS * BALANCE);
      assertThat(row.getLong(2)).isBetween(acknowledged, acknowledged + 3 * failed);
    }
  }

  void execute(String sql) throws SQLException {
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public void close() {
    stopped = true;
    pool.close();
  }
}
