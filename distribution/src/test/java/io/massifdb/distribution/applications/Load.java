package io.massifdb.distribution.applications;

import io.massifdb.distribution.harness.Loads;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/// Clients that make an application's rounds at the same time. An instance runs once.
final class Load {
  static final int CLIENTS = Integer.getInteger("massif.applications.clients", 8);
  static final double SCALE =
      Double.parseDouble(System.getProperty("massif.applications.scale", "1"));

  /// How long after a fault an application may go on failing a client's rounds.
  private static final Duration RECOVERY = Duration.ofMinutes(2);

  private static final Duration PAUSE = Duration.ofMillis(250);

  private final Application application;
  private final Api api;
  private final int rounds;
  private final int earlierRequests;
  private final AtomicInteger begun = new AtomicInteger();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();

  /// @param failures a line for each request that has failed
  record Outcome(int requests, List<String> failures) {
    double percentFailed() {
      return 100.0 * failures.size() / requests;
    }
  }

  Load(Application application, Api api) {
    this.application = application;
    this.api = api;
    this.rounds = Math.max(1, (int) Math.round(application.rounds() * SCALE));
    this.earlierRequests = api.requests();
  }

  /// Each client makes its rounds, whether they succeed or not.
  Outcome run() throws Exception {
    return runClients(() -> {
      for (int i = 0; i < rounds; i++) {
        var _ = succeeds("calm" + begun.incrementAndGet());
      }
    });
  }

  /// The fault strikes when a quarter of the rounds are done, while the other clients are amid
  /// theirs. Each client then makes as many again, and goes on until one of its rounds succeeds.
  Outcome runThrough(Loads.Task fault) throws Exception {
    int quarter = Math.ceilDiv(rounds, 4);
    AtomicInteger ended = new AtomicInteger();
    int strikeAt = quarter * CLIENTS;
    return runClients(() -> {
      while (ended.get() < strikeAt) {
        var _ = succeeds("fault" + begun.incrementAndGet());
        if (ended.incrementAndGet() == strikeAt) {
          fault.run();
        }
      }
      for (int i = 1; i < quarter; i++) {
        if (!succeeds("fault" + begun.incrementAndGet())) {
          Thread.sleep(PAUSE);
        }
      }
      completeARound();
    });
  }

  private void completeARound() throws InterruptedException {
    Instant limit = Instant.now().plus(RECOVERY);
    while (!succeeds("fault" + begun.incrementAndGet())) {
      if (Instant.now().isAfter(limit)) {
        throw new AssertionError(
            "no round succeeds within " + RECOVERY + ": " + List.copyOf(failures).getLast());
      }
      Thread.sleep(PAUSE);
    }
  }

  private boolean succeeds(String round) {
    try {
      application.round(api, round);
      return true;
    } catch (Api.Failure e) {
      failures.add(String.valueOf(e.getMessage()));
      return false;
    }
  }

  private Outcome runClients(Loads.Task client) throws Exception {
    List<Callable<Boolean>> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(() -> {
        client.run();
        return true;
      });
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Boolean> end : threads.invokeAll(clients)) {
        end.get();
      }
    }
    return new Outcome(api.requests() - earlierRequests, List.copyOf(failures));
  }
}
