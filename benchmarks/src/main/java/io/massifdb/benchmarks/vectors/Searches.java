package io.massifdb.benchmarks.vectors;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/// Sends the queries in turn and compares the answers with the true neighbours.
final class Searches {
  private static final String SQL =
      "SELECT id FROM %s ORDER BY embedding <=> ? LIMIT %d"
          .formatted(VectorTable.NAME, ExactNeighbours.COUNT);

  private final Connections clients;
  private final List<String> queries;
  private final Contents contents;
  private final int[][] nearest;

  Searches(Connections clients, Queries queries, Contents contents) {
    this.clients = clients;
    this.queries = queries.texts();
    this.contents = contents;
    this.nearest = queries.nearestIn(contents);
  }

  /// Searches for that time, but sends each query at least once. That first pass gives the recall.
  Curve.Point measure(int efSearch, Duration time) throws SQLException, InterruptedException {
    var _ = clients.run(connection -> prepare(connection, efSearch));
    int[][] answers = new int[queries.size()][];
    Histogram micros = new ConcurrentHistogram(3);
    AtomicLong next = new AtomicLong();
    long end = System.nanoTime() + time.toNanos();
    double seconds =
        clients.run(connection -> {
          try (PreparedStatement search = connection.prepareStatement(SQL)) {
            for (long turn = next.getAndIncrement();
                turn < answers.length || System.nanoTime() - end < 0;
                turn = next.getAndIncrement()) {
              long start = System.nanoTime();
              int[] ids = search(search, queries.get((int) (turn % answers.length)));
              micros.recordValue((System.nanoTime() - start) / 1000);
              if (turn < answers.length) {
                answers[(int) turn] = ids;
              }
            }
          }
        });
    return new Curve.Point(
        efSearch,
        recall(answers),
        micros.getTotalCount() / seconds,
        micros.getValueAtPercentile(50) / 1e3,
        micros.getValueAtPercentile(99) / 1e3);
  }

  /// A scan of the whole table would have a perfect recall, so the plan must name the index.
  private void prepare(Connection connection, int efSearch) throws SQLException {
    try (Statement statement = connection.createStatement();
        PreparedStatement explain = connection.prepareStatement("EXPLAIN " + SQL)) {
      statement.execute("SET hnsw.ef_search = " + efSearch);
      explain.setObject(1, queries.getFirst(), Types.OTHER);
      try (ResultSet plan = explain.executeQuery()) {
        while (plan.next()) {
          if (plan.getString(1).contains(VectorTable.INDEX)) {
            return;
          }
        }
      }
    }
    throw new IllegalStateException(
        "the search does not use the index " + VectorTable.INDEX + " at ef_search " + efSearch);
  }

  private static int[] search(PreparedStatement search, String query) throws SQLException {
    search.setObject(1, query, Types.OTHER);
    IntStream.Builder ids = IntStream.builder();
    try (ResultSet rows = search.executeQuery()) {
      while (rows.next()) {
        ids.add(rows.getInt(1));
      }
    }
    return ids.build().toArray();
  }

  private double recall(int[][] answers) {
    long found = 0;
    for (int query = 0; query < answers.length; query++) {
      int[] numbers = Arrays.stream(answers[query]).map(contents::numberOf).sorted().toArray();
      if (Arrays.stream(numbers).distinct().count() < numbers.length) {
        throw new IllegalStateException("a search returned a row twice");
      }
      found +=
          Arrays.stream(nearest[query])
              .filter(number -> Arrays.binarySearch(numbers, number) >= 0)
              .count();
    }
    return (double) found / answers.length / ExactNeighbours.COUNT;
  }
}
