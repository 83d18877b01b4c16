package io.massifdb.benchmarks.tpch;

import io.massifdb.benchmarks.client.Retries;
import io.trino.tpch.OrderGenerator;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/// Commits small transactions at a steady rate. Each changes a random order and its lines, in
/// columns that no query reads, so the answers stay the same on every server.
final class Writer implements AutoCloseable {
  private final Connection connection;
  private final long orders;
  private final long intervalNanos;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final FutureTask<Double> task = new FutureTask<>(this::write);

  private Writer(Connection connection, double scale, int rate) {
    this.connection = connection;
    this.orders = (long) (OrderGenerator.SCALE_BASE * scale);
    this.intervalNanos = TimeUnit.SECONDS.toNanos(1) / rate;
  }

  /// @param rate transactions per second
  static Writer start(Connection connection, double scale, int rate) {
    Writer writer = new Writer(connection, scale, rate);
    Thread.ofPlatform().name("tpch-writer").daemon().start(writer.task);
    return writer;
  }

  /// Stops, and returns the transactions per second that were committed.
  ///
  /// @throws ExecutionException if a transaction failed for another reason than a conflict
  double finish() throws InterruptedException, ExecutionException {
    close();
    return task.get();
  }

  @Override
  public void close() {
    stopped.countDown();
  }

  private double write() throws SQLException, InterruptedException {
    SplittableRandom random = new SplittableRandom();
    connection.setAutoCommit(false);
    long started = System.nanoTime();
    long commits = 0;
    try (PreparedStatement order =
            connection.prepareStatement("UPDATE orders SET o_clerk = ? WHERE o_orderkey = ?");
        PreparedStatement lines =
            connection.prepareStatement("UPDATE lineitem SET l_comment = ? WHERE l_orderkey = ?")) {
      do {
        long key = orderKey(random.nextLong(orders) + 1);
        String text = "write " + commits;
        var _ =
            Retries.untilDone(
                connection,
                () -> {},
                () -> {
                  int rows = update(order, text, key) + update(lines, text, key);
                  connection.commit();
                  return rows;
                });
        commits++;
        // A writer that has fallen behind its schedule does not wait.
      } while (!stopped.await(
          started + commits * intervalNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
    }
    return commits * 1e9 / (System.nanoTime() - started);
  }

  private static int update(PreparedStatement statement, String text, long key)
      throws SQLException {
    statement.setString(1, text);
    statement.setLong(2, key);
    int rows = statement.executeUpdate();
    if (rows == 0) {
      throw new SQLException("there is no order " + key + "; is --scale that of the tables?");
    }
    return rows;
  }

  /// The generator uses the first 8 of every 32 keys (section 4.2.3 of the specification).
  private static long orderKey(long number) {
    return number / 8 * 32 + number % 8;
  }
}
