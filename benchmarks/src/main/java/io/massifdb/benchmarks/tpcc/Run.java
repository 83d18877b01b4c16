package io.massifdb.benchmarks.tpcc;

import io.massifdb.benchmarks.client.Stalls;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/// Terminals at work for a time. With think time there are ten for each warehouse, which share the
/// clients; without, each client has a terminal of its own, whose number is its place in the list.
final class Run {
  private static final long POLL_NANOS = 100_000_000;

  private final Scale scale;
  private final boolean thinks;
  private final Duration pause;
  private final List<Client> clients;
  private final Stalls stalls = new Stalls();
  private final Tally tally = new Tally();
  private final CountDownLatch end = new CountDownLatch(1);

  /// @param pause between a terminal's transactions, if it has no think time
  Run(Scale scale, List<Client> clients, boolean thinks, Duration pause) {
    this.scale = scale;
    this.thinks = thinks;
    this.pause = pause;
    this.clients = List.copyOf(clients);
  }

  Stalls stalls() {
    return stalls;
  }

  /// Returns the report. The failure of a client ends the run and is thrown.
  String measure(Duration warmUp, Duration duration, BooleanSupplier endIsAsked)
      throws SQLException, InterruptedException {
    int terminals = thinks ? scale.warehouses() * Scale.DISTRICTS : clients.size();
    BlockingQueue<Client> all = queueOf(clients);
    long from = System.nanoTime() + warmUp.toNanos();
    long until = from + duration.toNanos();
    Duration measured;
    Thread.Builder threads = thinks ? Thread.ofVirtual() : Thread.ofPlatform();
    try (ExecutorService executor = Executors.newThreadPerTaskExecutor(threads.factory())) {
      List<Future<Void>> results = new ArrayList<>();
      try {
        for (int i = 0; i < terminals; i++) {
          Terminal terminal = new Terminal(scale, i);
          BlockingQueue<Client> idle = thinks ? all : queueOf(List.of(clients.get(i)));
          results.add(executor.submit(() -> work(terminal, idle, from, until)));
        }
        awaitEnd(until, endIsAsked);
        stalls.end();
        measured =
            Duration.ofNanos(Math.clamp(System.nanoTime() - from, 1_000_000, duration.toNanos()));
      } finally {
        end.countDown();
      }
      for (Future<Void> result : results) {
        result.get();
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.getCause());
    }
    return tally.report(measured);
  }

  private static BlockingQueue<Client> queueOf(List<Client> clients) {
    return new ArrayBlockingQueue<>(clients.size(), true, clients);
  }

  private Void work(Terminal terminal, BlockingQueue<Client> idle, long from, long until)
      throws SQLException, InterruptedException {
    try {
      Transaction transaction = terminal.next();
      while (goesOnAfter(thinks ? transaction.kind().keyingTime : Duration.ZERO)) {
        AtomicInteger retries = new AtomicInteger();
        long begun = System.nanoTime();
        Client.Outcome outcome = execute(idle, transaction, retries);
        long now = System.nanoTime();
        if (outcome != Client.Outcome.INTERRUPTED) {
          stalls.end();
          if (now - from >= 0 && now - until < 0) {
            tally.add(
                transaction.kind(),
                now - begun,
                retries.get(),
                outcome == Client.Outcome.COMMITTED);
          }
        }
        if (!goesOnAfter(thinks ? terminal.thinkTime(transaction.kind()) : pause)) {
          break;
        }
        transaction = terminal.next();
      }
      return null;
    } finally {
      end.countDown();
    }
  }

  private void awaitEnd(long until, BooleanSupplier endIsAsked) throws InterruptedException {
    while (until - System.nanoTime() > 0
        && !endIsAsked.getAsBoolean()
        && !end.await(Math.min(until - System.nanoTime(), POLL_NANOS), TimeUnit.NANOSECONDS)) {
      if (!thinks) {
        stalls.announceIfLong();
      }
    }
  }

  private boolean goesOnAfter(Duration wait) throws InterruptedException {
    return !end.await(wait.toNanos(), TimeUnit.NANOSECONDS);
  }

  private static Client.Outcome execute(
      BlockingQueue<Client> idle, Transaction transaction, AtomicInteger retries)
      throws SQLException, InterruptedException {
    Client client = idle.take();
    try {
      return client.run(transaction, retries::incrementAndGet);
    } finally {
      idle.add(client);
    }
  }
}
