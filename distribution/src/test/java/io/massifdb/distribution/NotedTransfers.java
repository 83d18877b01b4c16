package io.massifdb.distribution;

import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;

/// Clients that move money between accounts and note each transfer, under an id from a sequence.
final class NotedTransfers implements AutoCloseable {
  private static final int ACCOUNTS = 1000;
  private static final long FIRST_BALANCE = 1000;

  private final ExecutorService executor = Executors.newCachedThreadPool();
  private final List<Future<?>> clients = new ArrayList<>();
  private final Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
  private Set<Long> expected = Set.of();
  private volatile boolean stopped;

  private record Acknowledged(long id, long beganNanos, long endedNanos) {}

  static void create(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE account (id int PRIMARY KEY, balance bigint NOT NULL)");
      statement.execute(
          "CREATE TABLE transfer (id bigserial PRIMARY KEY, payer int, payee int, amount bigint)");
      statement.execute("CREATE INDEX ON transfer (payer)");
      statement.execute("ALTER TABLE account SPLIT AT VALUES (300), (600)");
      statement.execute(
          "INSERT INTO account SELECT g, %d FROM generate_series(1, %d) g"
              .formatted(FIRST_BALANCE, ACCOUNTS));
    }
  }

  NotedTransfers(String url, int count) {
    for (int i = 0; i < count; i++) {
      clients.add(
          executor.submit(() -> {
            client(url);
            return null;
          }));
    }
  }

  private void client(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url, "massif", "");
        PreparedStatement move =
            connection.prepareStatement("UPDATE account SET balance = balance + ? WHERE id = ?");
        PreparedStatement note =
            connection.prepareStatement(
                "INSERT INTO transfer (payer, payee, amount) VALUES (?, ?, ?) RETURNING id")) {
      connection.setAutoCommit(false);
      while (!stopped) {
        long began = System.nanoTime();
        try {
          long id = transfer(move, note);
          connection.commit();
          acknowledged.add(new Acknowledged(id, began, System.nanoTime()));
        } catch (SQLException e) {
          if (!Set.of("40001", "40P01").contains(e.getSQLState())) {
            throw e;
          }
          connection.rollback();
        }
      }
    }
  }

  private static long transfer(PreparedStatement move, PreparedStatement note) throws SQLException {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int amount = random.nextInt(1, 10);
    note.setLong(3, amount);
    for (int side = 1; side <= 2; side++) {
      int account = random.nextInt(1, ACCOUNTS + 1);
      note.setInt(side, account);
      move.setLong(1, side == 1 ? -amount : amount);
      move.setInt(2, account);
      move.executeUpdate();
    }
    try (ResultSet id = note.executeQuery()) {
      assertThat(id.next()).isTrue();
      return id.getLong(1);
    }
  }

  void awaitMore(int count) {
    int goal = acknowledged.size() + count;
    await(count + " more transfers", Duration.ofMinutes(5))
        .until(() -> {
          for (Future<?> client : clients) {
            if (client.isDone()) {
              client.get();
            }
          }
          return acknowledged.size() >= goal;
        });
  }

  /// Throws the error that ended a client, if one did.
  void stop() throws InterruptedException, ExecutionException {
    stopped = true;
    for (Future<?> client : clients) {
      client.get();
    }
  }

  /// Notes which transfers the cluster itself has for a moment.
  void expect(Statement statement, String asOf) throws SQLException {
    expected = ids(statement, asOf);
  }

  /// The moment was asked for between these two times.
  void checkRestored(Connection connection, long askedNanos, long answeredNanos)
      throws SQLException {
    checkBalances(connection);
    try (Statement statement = connection.createStatement()) {
      Set<Long> restored = ids(statement, "");
      List<Long> before = ids(it -> it.endedNanos() - askedNanos < 0);
      List<Long> after = ids(it -> it.beganNanos() - answeredNanos > 0);
      assertThat(after).isNotEmpty();
      assertThat(restored)
          .containsAll(before)
          .doesNotContainAnyElementsOf(after)
          .isSubsetOf(ids(_ -> true))
          .isEqualTo(expected);
      System.out.printf(
          "restored %d transfers: %d were acknowledged before the moment, %d began after it%n",
          restored.size(), before.size(), after.size());
    }
  }

  /// The total is conserved, and each balance is what the noted transfers make it.
  static void checkBalances(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet sums =
            statement.executeQuery(
                """
                SELECT sum(balance), count(*) FILTER (WHERE balance <> %d + coalesce(moved, 0))
                FROM account LEFT JOIN (
                  SELECT id, sum(amount) AS moved
                  FROM (SELECT payee AS id, amount FROM transfer
                        UNION ALL SELECT payer, -amount FROM transfer) sides
                  GROUP BY id) noted USING (id)
                """
                    .formatted(FIRST_BALANCE))) {
      assertThat(sums.next()).isTrue();
      assertThat(sums.getLong(1)).as("total").isEqualTo(ACCOUNTS * FIRST_BALANCE);
      assertThat(sums.getLong(2)).as("balances that the transfers do not explain").isZero();
    }
  }

  /// Rate and latency of the transfers that ended in a time.
  String describe(long fromNanos, long toNanos) {
    long[] nanos =
        acknowledged.stream()
            .filter(it -> it.endedNanos() - fromNanos >= 0 && it.endedNanos() - toNanos < 0)
            .mapToLong(it -> it.endedNanos() - it.beganNanos())
            .sorted()
            .toArray();
    assertThat(nanos).isNotEmpty();
    return "%.0f a second, median %.1f ms, p99 %.0f ms, longest %.0f ms"
        .formatted(
            nanos.length * 1e9 / (toNanos - fromNanos),
            nanos[nanos.length / 2] / 1e6,
            nanos[nanos.length * 99 / 100] / 1e6,
            nanos[nanos.length - 1] / 1e6);
  }

  private List<Long> ids(Predicate<Acknowledged> wanted) {
    return acknowledged.stream().filter(wanted).map(Acknowledged::id).toList();
  }

  private static Set<Long> ids(Statement statement, String asOf) throws SQLException {
    Set<Long> ids = new TreeSet<>();
    try (ResultSet rows = statement.executeQuery("SELECT id FROM transfer" + asOf)) {
      while (rows.next()) {
        ids.add(rows.getLong(1));
      }
    }
    return ids;
  }

  @Override
  public void close() {
    stopped = true;
    executor.shutdownNow();
  }
}
