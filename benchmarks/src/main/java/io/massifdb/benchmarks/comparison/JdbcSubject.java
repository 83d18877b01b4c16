package io.massifdb.benchmarks.comparison;

import io.massifdb.benchmarks.client.Endpoint;
import io.massifdb.benchmarks.client.Retries;
import io.massifdb.benchmarks.load.Load;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/// A load run by threads of this process. Any failure but a conflict ends the measurement.
record JdbcSubject(Load load) implements Subject {
  @Override
  public String tables() {
    return load.tables();
  }

  @Override
  public void prepare(Endpoint endpoint) throws SQLException, InterruptedException {
    load.prepare(endpoint);
  }

  @Override
  public void verify(Endpoint endpoint) throws SQLException {
    try (Connection connection = endpoint.connect()) {
      load.verify(connection);
    }
  }

  @Override
  public Clients open(List<Endpoint> endpoints, int connections) throws SQLException {
    Threads threads = new Threads();
    try {
      for (int i = 0; i < connections; i++) {
        threads.connections.add(endpoints.get(i % endpoints.size()).connect());
        threads.operations.add(load.client(threads.connections.getLast()));
      }
      return threads;
    } catch (SQLException e) {
      threads.close();
      throw e;
    }
  }

  /// They keep their connections and prepared statements from one window to the next.
  private static final class Threads implements Clients {
    private final List<Connection> connections = new ArrayList<>();
    private final List<Load.Operation> operations = new ArrayList<>();

    /// Each client finishes what it began, and its rate is over its own time.
    @Override
    public Window run(Duration length, Meter meter) throws Exception {
      Meter.Reading start = meter.start();
      long end = System.nanoTime() + length.toNanos();
      List<Callable<Window>> clients =
          IntStream.range(0, connections.size())
              .<Callable<Window>>mapToObj(
                  i -> () -> work(connections.get(i), operations.get(i), end))
              .toList();
      List<Window> parts = new ArrayList<>();
      try (ExecutorService executor = Executors.newThreadPerTaskExecutor(Thread::new)) {
        for (Future<Window> client : executor.invokeAll(clients)) {
          parts.add(client.get());
        }
      } catch (ExecutionException e) {
        throw e.getCause() instanceof Exception cause ? cause : e;
      }
      Map<Cost, Double> costs = meter.end().since(start);
      Histogram latencies = Window.noLatencies();
      parts.forEach(part -> latencies.add(part.latencyMicros()));
      return new Window(
          parts.stream().mapToDouble(Window::perSecond).sum(),
          parts.stream().mapToDouble(Window::units).sum(),
          parts.stream().mapToDouble(Window::retries).sum(),
          latencies,
          costs);
    }

    private static Window work(Connection connection, Load.Operation operation, long end)
        throws SQLException {
      Histogram latencies = Window.noLatencies();
      AtomicInteger retries = new AtomicInteger();
      long units = 0;
      long start = System.nanoTime();
      long now = start;
      try {
        do {
          long begun = now;
          int done = Retries.untilDone(connection, retries::incrementAndGet, operation::run);
          now = System.nanoTime();
          if (done > 0) {
            units += done;
            latencies.recordValue(Math.min((now - begun) / 1000, Window.LATENCY_MICROS_MAX));
          }
        } while (now - end < 0);
      } catch (SQLException | RuntimeException e) {
        connection.close(); // others may be waiting for its locks
        throw e;
      }
      return new Window(
          units * 1e9 / (now - start), (double) units, retries.get(), latencies, Map.of());
    }

    @Override
    public void close() throws SQLException {
      for (Load.Operation operation : operations) {
        operation.close();
      }
      for (Connection connection : connections) {
        connection.close();
      }
    }
  }
}
