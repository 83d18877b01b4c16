package io.massifdb.benchmarks.vectors;

import io.massifdb.benchmarks.client.Endpoint;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// The connections of clients that work side by side.
final class Connections implements AutoCloseable {
  private final List<Connection> all = new ArrayList<>();

  interface Work {
    void run(Connection connection) throws SQLException;
  }

  private Connections() {}

  static Connections open(Endpoint endpoint, int count) throws SQLException {
    Connections connections = new Connections();
    try {
      for (int i = 0; i < count; i++) {
        connections.all.add(endpoint.connect());
      }
      return connections;
    } catch (SQLException e) {
      connections.close();
      throw e;
    }
  }

  /// Runs the work on each connection in a thread of its own, and returns the seconds until all
  /// were done. The first failure closes the connections, which stops the other clients.
  double run(Work work) throws SQLException, InterruptedException {
    try (ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread::new)) {
      var done = new ExecutorCompletionService<Connection>(threads);
      long start = System.nanoTime();
      for (Connection connection : all) {
        var _ =
            done.submit(() -> {
              work.run(connection);
              return connection;
            });
      }
      try {
        for (int i = 0; i < all.size(); i++) {
          var _ = done.take().get();
        }
      } catch (ExecutionException e) {
        close();
        if (e.getCause() instanceof SQLException failure) {
          throw failure;
        }
        throw new IllegalStateException(e.getCause() == null ? "" : e.getCause().getMessage(), e);
      }
      return (System.nanoTime() - start) / 1e9;
    }
  }

  @Override
  public void close() throws SQLException {
    for (Connection connection : all) {
      connection.close();
    }
  }
}
