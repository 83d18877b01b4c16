package io.massifdb.fuzzer.interleaving;

import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.interleaving.Interleaving.Step;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Event;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Wait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Plays an interleaving on PostgreSQL, and cuts out the steps whose outcome timing would decide.
///
/// After a cut the case begins again, so that every case runs to its end and has final rows.
final class InterleavingOracle {
  private static final String DEADLOCK = "steps cut because PostgreSQL deadlocks";
  private static final String RACE = "steps cut because woken waiters race";

  /// A write that names a partition locks its parent if DDL has emptied that connection's cache.
  private static final String CACHE = "steps cut because PostgreSQL locks to fill a cache";

  /// PostgreSQL locks the newer versions of a row without regard to NOWAIT and SKIP LOCKED.
  private static final String NOWAIT =
      "steps cut because PostgreSQL waits for a row despite NOWAIT";

  /// PostgreSQL 18 and MassifDB let such a request pass a waiter that its session blocks anyway.
  private static final String OWN_WAITER =
      "steps cut because PostgreSQL 15 fails behind a waiter that it blocks";

  private sealed interface Attempt {}

  private record Decided(InterleavingTrace trace) implements Attempt {}

  private record Cut(int place, String reason) implements Attempt {}

  private InterleavingOracle() {}

  static InterleavingTrace decide(
      InterleavingSite postgres, Interleaving drawn, Consumer<String> count)
      throws CrossDifference {
    Interleaving tested = drawn;
    while (true) {
      switch (attempt(postgres, tested)) {
        case Decided(InterleavingTrace trace) -> {
          return trace;
        }
        case Cut(int place, String reason) -> {
          count.accept(reason);
          List<Step> steps = new ArrayList<>(tested.steps());
          Step cut = steps.remove(place);
          if (cut.sql().equals("COMMIT") || cut.sql().equals(InterleavingPrepared.PREPARE)) {
            // It waited in a deferred check, and its transaction still needs an end.
            steps.add(place, new Step(cut.connection(), "ROLLBACK"));
          }
          tested = tested.with(steps);
        }
      }
    }
  }

  private static Attempt attempt(InterleavingSite postgres, Interleaving tested)
      throws CrossDifference {
    try (InterleavingPlay play = new InterleavingPlay(postgres, tested, true)) {
      Map<Integer, Wait> before = Map.of();
      Set<Integer> readers = Set.of();
      while (play.hasSteps()) {
        // One look is not atomic across connections, so a second must agree with it.
        Map<Integer, Wait> after =
            play.advance(
                1,
                (waits, millis) ->
                    millis > 0 && waits.values().stream().noneMatch(it -> it.blockers().isEmpty()));
        Step last = play.lastStep();
        if (!postgres.observer().reports18()
            && last.sql().matches("LOCK TABLE .* NOWAIT|.*try_advisory.*")
            && before.values().stream().anyMatch(it -> it.blockers().contains(last.connection()))) {
          return new Cut(play.latestOf(Set.of(last.connection())), OWN_WAITER);
        }
        Set<Integer> racing = racing(before, after, tested.replacesRelation(play.lastStep()));
        if (!racing.isEmpty()) {
          return new Cut(play.latestOf(racing), RACE);
        }
        Set<Integer> stuck = deadlocked(after);
        if (!stuck.isEmpty()) {
          return new Cut(play.latestOf(stuck), DEADLOCK);
        }
        for (int waiter : after.keySet()) {
          int place = play.latestOf(Set.of(waiter));
          if (tested.steps().get(place).sql().matches("SELECT .* (NOWAIT|SKIP LOCKED)")
              && postgres.waitsForRow(waiter)) {
            return new Cut(place, NOWAIT);
          }
        }
        Set<Integer> earlier = readers;
        readers = tested.mentions("part_") ? postgres.readersOfParent() : Set.of();
        for (int reader : readers) {
          int place = play.latestOf(Set.of(reader));
          if (!earlier.contains(reader)
              && tested.steps().get(place).sql().matches("(INSERT INTO|UPDATE) part_.*")) {
            return new Cut(place, CACHE);
          }
        }
        before = after;
      }
      InterleavingTrace trace = play.finish();
      for (Event event : trace.events()) {
        // PostgreSQL refuses some upgrades of a lock at once, so no cycle is ever seen.
        if (event.state().equals("40P01")) {
          return new Cut(event.place(), DEADLOCK);
        }
      }
      return new Decided(trace);
    }
  }

  /// Two waiters that one step woke, and of which neither had to wait for the other.
  ///
  /// A row's queue gives no order: if the row was changed, all in it run for the new version. The
  /// same holds for the queue of a relation that was replaced by another of its name.
  private static Set<Integer> racing(
      Map<Integer, Wait> before, Map<Integer, Wait> after, boolean replaced) {
    Map<Integer, Wait> woken = new TreeMap<>(before);
    woken.entrySet().removeAll(after.entrySet());
    for (var first : woken.entrySet()) {
      for (var second : woken.entrySet()) {
        if (first.getKey() < second.getKey()
            && (replaced
                || (!isBehind(first.getValue(), second.getKey())
                    && !isBehind(second.getValue(), first.getKey())))) {
          return Set.of(first.getKey(), second.getKey());
        }
      }
    }
    return Set.of();
  }

  private static boolean isBehind(Wait wait, int connection) {
    return !wait.inRowQueue() && wait.blockers().contains(connection);
  }

  /// The waiters in a cycle, and those behind them.
  private static Set<Integer> deadlocked(Map<Integer, Wait> waits) {
    Map<Integer, Wait> stuck = new TreeMap<>(waits);
    for (int round = 0; round < waits.size(); round++) {
      stuck.values().removeIf(wait -> Collections.disjoint(wait.blockers(), stuck.keySet()));
    }
    return stuck.keySet();
  }
}
