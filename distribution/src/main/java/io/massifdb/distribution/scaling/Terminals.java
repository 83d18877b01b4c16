package io.massifdb.distribution.scaling;

import io.massifdb.benchmarks.client.Retries;
import io.massifdb.benchmarks.tpcc.Layout;
import io.massifdb.benchmarks.tpcc.Scale;
import io.massifdb.benchmarks.tpcc.Session;
import io.massifdb.benchmarks.tpcc.Terminal;
import io.massifdb.benchmarks.tpcc.Transaction;
import io.massifdb.simulation.MeteredCluster;
import java.net.SocketException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/// The terminals of a simulated cluster, each connected to the node of its warehouse. They work at
/// a given rate, since computing takes no virtual time. For the threads of the simulation.
final class Terminals {
  /// Enough to keep up the rate, although each waits for the network at every statement.
  static final int PER_NODE = 4;

  private final MeteredCluster cluster;
  private final List<Seat> seats = new ArrayList<>();

  /// @param retries how often a conflict has made a terminal begin again
  /// @param nanos the sum of the transactions' response times
  record Done(int transactions, int retries, long nanos) {
    static final Done NONE = new Done(0, 0, 0);

    Done plus(Done other) {
      return new Done(
          transactions + other.transactions, retries + other.retries, nanos + other.nanos);
    }
  }

  private record Seat(
      Terminal terminal, Connection connection, Session session, SplittableRandom random) {}

  /// The warehouses must be a multiple of the nodes, and each must get a terminal.
  Terminals(MeteredCluster cluster, int nodes, Scale scale, Layout layout, long seed)
      throws SQLException, SocketException {
    this.cluster = cluster;
    SplittableRandom random = new SplittableRandom(seed);
    for (int number = 0; number < PER_NODE * nodes; number++) {
      int warehouse = Terminal.warehouseOf(scale, number);
      Connection connection = SimulatedSockets.connect(cluster, (warehouse - 1) % nodes);
      layout.enter(connection, warehouse);
      seats.add(
          new Seat(
              new Terminal(scale, number, random.split()),
              connection,
              new Session(connection),
              random.split()));
    }
  }

  /// Lets every terminal run whole decks, so that the mix is exact.
  ///
  /// @param rate the transactions that each node begins in a second
  Done run(int decks, double rate) throws ExecutionException, InterruptedException {
    int each = decks * Terminal.deckSize();
    long periodNanos = Math.max(1, Math.round(1e9 * PER_NODE / rate));
    List<CompletableFuture<Done>> running = new ArrayList<>();
    seats.forEach(seat -> running.add(cluster.start(() -> work(seat, each, periodNanos))));
    Done done = Done.NONE;
    for (CompletableFuture<Done> result : running) {
      done = done.plus(result.get());
    }
    return done;
  }

  /// A transaction begins at a random moment of its period, or as soon as the one before ends.
  private Done work(Seat seat, int count, long periodNanos)
      throws SQLException, InterruptedException {
    long first = cluster.nanos();
    long nanos = 0;
    AtomicInteger retries = new AtomicInteger();
    for (int i = 0; i < count; i++) {
      long due = first + i * periodNanos + seat.random.nextLong(periodNanos);
      cluster.sleep(Duration.ofNanos(Math.max(0, due - cluster.nanos())));
      Transaction transaction = seat.terminal.next();
      long begun = cluster.nanos();
      var _ =
          Retries.untilDone(
              seat.connection, retries::incrementAndGet, () -> seat.session.run(transaction));
      nanos += cluster.nanos() - begun;
    }
    return new Done(count, retries.get(), nanos);
  }
}
