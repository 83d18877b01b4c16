package io.massifdb.distribution;

import io.massifdb.distribution.harness.Cluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Three real nodes with a bank under load, and the faults that a change stream must outlast.
final class StreamedBank implements AutoCloseable {
  static final int NODES = 3;
  static final int ACCOUNTS = 5000;
  static final String TABLES =
      """
      CREATE TABLE accounts (id int PRIMARY KEY, balance bigint NOT NULL);
      CREATE TABLE ledger (id bigint PRIMARY KEY, note text);
      """;

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Cluster nodes;
  private final AtomicLong commits = new AtomicLong();
  private final AtomicLong ids = new AtomicLong();
  private final List<Thread> clients = new ArrayList<>();
  private volatile boolean stopped;

  StreamedBank(Path directory) throws Exception {
    nodes = Cluster.founded(directory, NODES);
    try {
      run(TABLES);
      run("INSERT INTO accounts SELECT g, 1000 FROM generate_series(1, " + ACCOUNTS + ") g");
      run("ALTER TABLE accounts SPLIT AT VALUES (2500)");
      run("CREATE PUBLICATION everything FOR ALL TABLES");
      for (int i = 0; i < 2; i++) {
        Random random = new Random(i);
        clients.add(Thread.ofPlatform().daemon().start(() -> transfer(random)));
      }
      awaitCommits(20);
    } catch (Exception | AssertionError e) {
      close();
      throw e;
    }
  }

  /// A failed transfer may or may not have committed. The source's final rows say which.
  private void transfer(Random random) {
    while (!stopped) {
      try (Connection session = DriverManager.getConnection(nodes.url(), "massif", "");
          java.sql.Statement statement = session.createStatement()) {
        while (!stopped) {
          long id = ids.incrementAndGet();
          statement.execute(
              """
              UPDATE accounts SET balance = balance - 7 WHERE id = %d;
              UPDATE accounts SET balance = balance + 7 WHERE id = %d;
              INSERT INTO ledger VALUES (%d, 'transfer');
              DELETE FROM ledger WHERE id = %d\
              """
                  .formatted(
                      1 + random.nextInt(ACCOUNTS), 1 + random.nextInt(ACCOUNTS), id, id / 3));
          commits.incrementAndGet();
          LockSupport.parkNanos(10_000_000);
        }
      } catch (SQLException _) {
        LockSupport.parkNanos(50_000_000);
      }
    }
  }

  /// Kills the first nodes in turn, and splits ranges in between. The last one stays down.
  void injectFaults(int kills, Callable<Long> consumed) throws Exception {
    for (int node = 1; node <= kills; node++) {
      run("ALTER TABLE accounts SPLIT AT VALUES (" + (1000 * node - 300) + ")");
      run("ALTER TABLE ledger SPLIT AT VALUES (" + (ids.get() + 10) + ")");
      long killed = System.nanoTime();
      nodes.kill(node);
      awaitCommits(20);
      long newest = Long.parseLong(rows("SELECT max(id) FROM ledger").getFirst());
      await("the consumer goes on without node " + node, () -> consumed.call() >= newest);
      System.out.printf(
          "node %d killed: the consumer had later changes after %.1f s%n",
          node, (System.nanoTime() - killed) / 1e9);
      if (node < kills) {
        nodes.start(List.of(node));
      }
    }
  }

  void awaitCommits(int more) throws Exception {
    long wanted = commits.get() + more;
    await("transfers commit", () -> commits.get() >= wanted);
  }

  int sqlPort(int node) {
    return nodes.sqlPort(node);
  }

  long commits() {
    return commits.get();
  }

  void stopLoad() throws InterruptedException {
    stopped = true;
    for (Thread client : clients) {
      client.join();
    }
  }

  void run(String sql) throws SQLException {
    try (Connection session = DriverManager.getConnection(nodes.url(), "massif", "");
        java.sql.Statement statement = session.createStatement()) {
      statement.execute(sql);
    }
  }

  List<String> rows(String sql) throws SQLException {
    return rows(nodes.url(), sql);
  }

  /// The first column.
  static List<String> rows(String url, String sql) throws SQLException {
    try (Connection session = DriverManager.getConnection(url, "massif", "");
        java.sql.Statement statement = session.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        rows.add(result.getString(1));
      }
      return rows;
    }
  }

  void await(String what, Callable<Boolean> condition) throws Exception {
    nodes.await(what, PATIENCE, condition);
  }

  @Override
  public void close() {
    stopped = true;
    nodes.close();
  }
}
