package io.massifdb.fuzzer.interleaving;

import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.interleaving.Interleaving.Step;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Event;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// One interleaving under way on one server. The steps of a connection that waits are put off until
/// it has its answer. Confined to one thread.
final class InterleavingPlay implements AutoCloseable {
  private static final long POLL_MILLIS_MAX = 64;

  /// Decides whether the statements that are still running have come to rest.
  interface Rest {
    /// @param millis for how long these waits have been seen; 0 at the first sight
    boolean isReached(Map<Integer, Wait> waits, long millis);
  }

  private record Sent(int place, CompletableFuture<Outcome> outcome) {}

  private final InterleavingSite site;
  private final Interleaving tested;
  private final boolean isPostgres;
  private final List<Integer> unsent = new ArrayList<>();
  private final List<Sent> sent = new ArrayList<>();
  private final List<Map<Integer, Wait>> waitsAfter = new ArrayList<>();
  private final Map<Integer, Sent> running = new TreeMap<>();
  private boolean endedWell;

  InterleavingPlay(InterleavingSite site, Interleaving tested, boolean isPostgres)
      throws CrossDifference {
    this.site = site;
    this.tested = tested;
    this.isPostgres = isPostgres;
    IntStream.range(0, tested.steps().size()).forEach(unsent::add);
    site.prepare(tested);
  }

  boolean hasSteps() {
    return !unsent.isEmpty();
  }

  /// Sends the next step, and returns who waits afterwards.
  ///
  /// @param firstPollMillis how long to wait for answers before asking who is blocked
  Map<Integer, Wait> advance(long firstPollMillis, Rest rest) throws CrossDifference {
    // The statement timeout ends even a deadlock that the server overlooks.
    while (nextFree().isEmpty()) {
      await(POLL_MILLIS_MAX);
    }
    Integer place = nextFree().orElseThrow();
    unsent.remove(/* element */ place);
    Step step = tested.steps().get(place);
    sent.add(new Sent(place, site.send(step)));
    running.put(step.connection(), sent.getLast());
    waitsAfter.add(settle(firstPollMillis, rest));
    return waitsAfter.getLast();
  }

  private Optional<Integer> nextFree() {
    return unsent.stream()
        .filter(place -> !running.containsKey(tested.steps().get(place).connection()))
        .findFirst();
  }

  private Map<Integer, Wait> settle(long firstPollMillis, Rest rest) throws CrossDifference {
    Map<Integer, Wait> seen = Map.of();
    long since = 0;
    long pause = firstPollMillis;
    while (true) {
      pause = await(pause) ? 1 : Math.min(2 * pause, POLL_MILLIS_MAX);
      if (running.isEmpty()) {
        return Map.of();
      }
      Map<Integer, Wait> waits = site.waits(running.keySet(), isPostgres);
      long now = System.nanoTime();
      since = waits.equals(seen) ? since : now;
      seen = waits;
      if (!collect() && rest.isReached(waits, TimeUnit.NANOSECONDS.toMillis(now - since))) {
        return waits;
      }
    }
  }

  /// Returns whether an answer came in this time.
  private boolean await(long millis) {
    if (!running.isEmpty()) {
      CompletableFuture.anyOf(
              running.values().stream().map(Sent::outcome).toArray(CompletableFuture<?>[]::new))
          .completeOnTimeout(false, millis, TimeUnit.MILLISECONDS)
          .join();
    }
    return collect();
  }

  private boolean collect() {
    return running.values().removeIf(it -> it.outcome().isDone());
  }

  Step lastStep() {
    return tested.steps().get(sent.getLast().place());
  }

  /// The place of the step that was sent last on any of these connections.
  int latestOf(Set<Integer> connections) {
    return sent.reversed().stream()
        .map(Sent::place)
        .filter(place -> connections.contains(tested.steps().get(place).connection()))
        .findFirst()
        .orElseThrow();
  }

  InterleavingTrace finish() {
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < sent.size(); i++) {
      Sent one = sent.get(i);
      events.add(
          new Event(
              one.place(),
              tested.steps().get(one.place()),
              one.outcome().join(),
              waitsAfter.get(i)));
    }
    endedWell = events.stream().noneMatch(event -> event.state().matches("(08|57|XX).*"));
    return new InterleavingTrace(events, site.rows(tested));
  }

  @Override
  public void close() {
    if (!endedWell) {
      running.keySet().forEach(site::cancel);
      running.values().forEach(it -> it.outcome().join());
      site.release();
    }
  }
}
