package io.massifdb.distribution.scaling;

import io.massifdb.benchmarks.client.Retries;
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
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;

/// The terminals of a simulated cluster. The warehouses are dealt to the nodes in turn, until
/// [#send] names another node. Terminals work at a given rate, since computing takes no virtual
/// time. For the threads of the simulation.
final class Terminals {
  /// Enough to keep up the rate, although each waits for the network at every statement.
  static final int PER_NODE = 4;

  private final MeteredCluster cluster;
  private final Scale scale;
  private final List<Seat> seats = new ArrayList<>();
  private final Map<Integer, Integer> nodeByWarehouse = new ConcurrentHashMap<>();

  /// @param retries how often a conflict has made a terminal begin again
  /// @param nanos the sum of the transactions' response times
  record Done(int transactions, int retries, long nanos) {
    static final Done NONE = new Done(0, 0, 0);

    Done plus(Done other) {
      return new Done(
          transactions + other.transactions, retries + other.retries, nanos + other.nanos);
    }
  }

  /// Terminals at work.
  record Shift(List<CompletableFuture<Done>> running) {
    boolean hasFailed() {
      return running.stream().anyMatch(CompletableFuture::isCompletedExceptionally);
    }

    Done await() throws ExecutionException, InterruptedException {
      Done done = Done.NONE;
      for (CompletableFuture<Done> result : running) {
        done = done.plus(result.get());
      }
      return done;
    }
  }

  private final class Seat {
    private final int number;
    private final SplittableRandom random;
    private int node;
    private Connection connection;
    private Session session;

    Seat(int number, int node, SplittableRandom random) throws SQLException, SocketException {
      this.number = number;
      this.random = random;
      this.node = node;
      connection = SimulatedSockets.connect(cluster, node);
      session = new Session(connection);
    }

    void follow() throws SQLException, SocketException {
      int wanted = nodeByWarehouse.getOrDefault(Terminal.warehouseOf(scale, number), node);
      if (wanted != node) {
        session.close();
        node = wanted;
        connection = SimulatedSockets.connect(cluster, node);
        session = new Session(connection);
      }
    }
  }

  /// The warehouses must be a multiple of the nodes, and each must get a terminal.
  Terminals(MeteredCluster cluster, int nodes, Scale scale, long seed)
      throws SQLException, SocketException {
    this.cluster = cluster;
    this.scale = scale;
    SplittableRandom random = new SplittableRandom(seed);
    for (int number = 0; number < PER_NODE * nodes; number++) {
      int node = (Terminal.warehouseOf(scale, number) - 1) % nodes;
      seats.add(new Seat(number, node, random.split()));
    }
  }

  /// Lets the warehouse's terminals run their next transactions on the node.
  void send(int warehouse, int node) {
    nodeByWarehouse.put(warehouse, node);
  }

  /// Lets every terminal run whole decks, so that the mix is exact.
  ///
  /// @param rate the transactions that each node begins in a second
  Done run(int decks, double rate) throws ExecutionException, InterruptedException {
    return start(rate, done -> done < decks * Terminal.deckSize()).await();
  }

  /// Each terminal begins with a new deck.
  ///
  /// @param goesOn whether a terminal that has run so many transactions runs another
  Shift start(double rate, IntPredicate goesOn) {
    long periodNanos = Math.max(1, Math.round(1e9 * PER_NODE / rate));
    return new Shift(
        seats.stream().map(seat -> cluster.start(() -> work(seat, goesOn, periodNanos))).toList());
  }

  /// A transaction begins at a random moment of its period, or as soon as the one before ends.
  private Done work(Seat seat, IntPredicate goesOn, long periodNanos)
      throws SQLException, SocketException, InterruptedException {
    Terminal terminal = new Terminal(scale, seat.number, seat.random.split());
    long first = cluster.nanos();
    long nanos = 0;
    AtomicInteger retries = new AtomicInteger();
    int count = 0;
    for (; goesOn.test(count); count++) {
      long due = first + count * periodNanos + seat.random.nextLong(periodNanos);
      cluster.sleep(Duration.ofNanos(Math.max(0, due - cluster.nanos())));
      seat.follow();
      Transaction transaction = terminal.next();
      long begun = cluster.nanos();
      var _ =
          Retries.untilDone(
              seat.connection, retries::incrementAndGet, () -> seat.session.run(transaction));
      nanos += cluster.nanos() - begun;
    }
    return new Done(count, retries.get(), nanos);
  }
}
