package io.massifdb.benchmarks.tpcc;

import io.massifdb.benchmarks.client.Retries;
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

/// Terminals at work for a time. With think time there are ten for each warehouse, which share the
/// sessions; without, one for each session.
final class Run {
  private final Scale scale;
  private final boolean thinks;
  private final BlockingQueue<Session> idle;
  private final Tally tally = new Tally();
  private final CountDownLatch end = new CountDownLatch(1);

  Run(Scale scale, List<Session> sessions, boolean thinks) {
    this.scale = scale;
    this.thinks = thinks;
    this.idle = new ArrayBlockingQueue<>(sessions.size(), true, sessions);
  }

  /// Any failure but a conflict ends the run and is thrown.
  Tally measure(Duration warmUp, Duration duration) throws SQLException, InterruptedException {
    int terminals = thinks ? scale.warehouses() * Scale.DISTRICTS : idle.size();
    long from = System.nanoTime() + warmUp.toNanos();
    long until = from + duration.toNanos();
    Thread.Builder threads = thinks ? Thread.ofVirtual() : Thread.ofPlatform();
    try (ExecutorService executor = Executors.newThreadPerTaskExecutor(threads.factory())) {
      List<Future<Void>> results = new ArrayList<>();
      try {
        for (int i = 0; i < terminals; i++) {
          Terminal terminal = new Terminal(scale, i);
          results.add(executor.submit(() -> work(terminal, from, until)));
        }
        var _ = end.await(until - System.nanoTime(), TimeUnit.NANOSECONDS);
      } finally {
        end.countDown();
      }
      for (Future<Void> result : results) {
        result.get();
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.getCause());
    }
    return tally;
  }

  private Void work(Terminal terminal, long from, long until)
      throws SQLException, InterruptedException {
    try {
      Transaction transaction = terminal.next();
      while (goesOnAfter(transaction.kind().keyingTime)) {
        AtomicInteger retries = new AtomicInteger();
        long begun = System.nanoTime();
        boolean committed = execute(transaction, retries);
        long now = System.nanoTime();
        if (now - from >= 0 && now - until < 0) {
          tally.add(transaction.kind(), now - begun, retries.get(), committed);
        }
        if (!goesOnAfter(terminal.thinkTime(transaction.kind()))) {
          break;
        }
        transaction = terminal.next();
      }
      return null;
    } finally {
      end.countDown();
    }
  }

  private boolean goesOnAfter(Duration wait) throws InterruptedException {
    return !end.await(thinks ? wait.toNanos() : 0, TimeUnit.NANOSECONDS);
  }

  private boolean execute(Transaction transaction, AtomicInteger retries)
      throws SQLException, InterruptedException {
    Session session = idle.take();
    try {
      return Retries.untilDone(
          session.connection(), retries::incrementAndGet, () -> session.run(transaction));
    } catch (SQLException | RuntimeException e) {
      // Other terminals may be waiting for its locks.
      try {
        session.connection().rollback();
      } catch (SQLException also) {
        e.addSuppressed(also);
      }
      throw e;
    } finally {
      idle.add(session);
    }
  }
}
