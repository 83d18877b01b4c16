package io.massifdb.benchmarks.vectors;

import io.massifdb.benchmarks.client.Retries;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Gives rows the next unused vectors, in small transactions of concurrent clients. No two of them
/// touch the same row, so every conflict comes from the index.
final class Writes {
  private static final int NO_ROW = -1;

  private final Embeddings embeddings;
  private final int firstNumber;

  /// For each write, the id of the row that it replaces, or [#NO_ROW].
  private final int[] replaced;

  private final AtomicInteger next = new AtomicInteger();
  private final AtomicInteger aborts = new AtomicInteger();

  private Writes(Embeddings embeddings, int firstNumber, int[] replaced) {
    this.embeddings = embeddings;
    this.firstNumber = firstNumber;
    this.replaced = replaced;
  }

  static Writes inserting(Embeddings embeddings, Contents contents, int rows) {
    int[] none = new int[rows];
    Arrays.fill(none, NO_ROW);
    return new Writes(embeddings, contents.firstUnused(), none);
  }

  /// Chooses half of the rows at random. In turn, one is updated, and one is deleted for a new row.
  static Writes replacingHalf(Embeddings embeddings, Contents contents, long seed) {
    int[] ids = IntStream.range(0, contents.size()).map(contents::id).toArray();
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < ids.length / 2; i++) {
      int other = random.nextInt(i, ids.length);
      int id = ids[other];
      ids[other] = ids[i];
      ids[i] = id;
    }
    return new Writes(embeddings, contents.firstUnused(), Arrays.copyOf(ids, ids.length / 2));
  }

  int count() {
    return replaced.length;
  }

  /// The lowest number of a vector that these writes leave unused.
  long end() {
    return (long) firstNumber + replaced.length;
  }

  /// How many transactions failed with 40001 or 40P01 and were run again.
  int aborts() {
    return aborts.get();
  }

  /// Is one client's share: takes transactions of that many rows until none is left.
  void run(Connection connection, int batch) throws SQLException {
    connection.setAutoCommit(false);
    String table = VectorTable.NAME;
    try (var delete = connection.prepareStatement("DELETE FROM " + table + " WHERE id = ?");
        var insert =
            connection.prepareStatement(
                "INSERT INTO " + table + " (number, embedding, id) VALUES (?, ?, ?)");
        var update =
            connection.prepareStatement(
                "UPDATE " + table + " SET number = ?, embedding = ? WHERE id = ?")) {
      for (int from = next.getAndAdd(batch); from < count(); from = next.getAndAdd(batch)) {
        int first = from;
        var _ =
            Retries.untilDone(
                connection,
                aborts::incrementAndGet,
                () -> {
                  write(first, Math.min(count(), first + batch), delete, insert, update);
                  connection.commit();
                  return true;
                });
      }
    }
  }

  private void write(
      int from,
      int to,
      PreparedStatement delete,
      PreparedStatement insert,
      PreparedStatement update)
      throws SQLException {
    PreparedStatement[] all = {delete, insert, update};
    // An attempt that failed has left the later statements' batches filled.
    for (PreparedStatement statement : all) {
      statement.clearBatch();
    }
    for (int i = from; i < to; i++) {
      int number = firstNumber + i;
      if (replaced[i] == NO_ROW) {
        add(insert, number, number);
      } else if (i % 2 == 0) {
        add(update, number, replaced[i]);
      } else {
        delete.setInt(1, replaced[i]);
        delete.addBatch();
        add(insert, number, number);
      }
    }
    for (PreparedStatement statement : all) {
      for (int written : statement.executeBatch()) {
        if (written != 1) {
          throw new IllegalStateException("a statement wrote " + written + " rows instead of one");
        }
      }
    }
  }

  private void add(PreparedStatement statement, int number, int id) throws SQLException {
    statement.setInt(1, number);
    statement.setObject(2, embeddings.text(number), Types.OTHER);
    statement.setInt(3, id);
    statement.addBatch();
  }
}
