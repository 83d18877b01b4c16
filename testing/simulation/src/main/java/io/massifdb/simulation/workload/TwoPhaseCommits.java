package io.massifdb.simulation.workload;

import io.massifdb.expression.SqlException;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// A transaction manager for all clients of a run. It decides each transaction that a client has
/// prepared, and repeats the decision until a node confirms it. Such a commit counts as
/// acknowledged, so the workload's own checks fail if it has no effect.
final class TwoPhaseCommits {
  private static final Duration PAUSE = Duration.ofMillis(100);

  /// Outlasts the timeouts of records, leases and the shortest history.
  private static final int LONG_WAIT_MILLIS = 12_000;

  private static final int ROLLBACKS_IN_DOUBT = 30;

  /// The transactions that are prepared and have no decision. They must stay listed.
  private final Set<String> undecided = new TreeSet<>();

  /// The decisions that no node has confirmed yet; true commits.
  private final Map<String, Boolean> decided = new TreeMap<>();

  /// How often each decision was sent.
  private final Map<String, Integer> sent = new HashMap<>();

  /// The transactions that are known not to be prepared. They must not be listed.
  private final Set<String> ended = new HashSet<>();

  /// The transactions whose PREPARE had no answer. They may turn up at any later time.
  private final Set<String> inDoubt = new TreeSet<>();

  private final double shareOfSlowPauses;
  private int last;

  /// @param shareOfSlowPauses how many of the pauses before a decision may last for seconds
  TwoPhaseCommits(double shareOfSlowPauses) {
    this.shareOfSlowPauses = shareOfSlowPauses;
  }

  ClientOutcome commit(Actor actor, String begin) {
    String gid = "t" + ++last;
    switch (actor.prepare(begin, gid)) {
      case COMMITTED -> {
        return decide(actor, gid);
      }
      case ABORTED -> ended.add(gid);
      case UNKNOWN -> {
        inDoubt.add(gid);
        for (int i = 0; i < ROLLBACKS_IN_DOUBT && inDoubt.contains(gid); i++) {
          rollBackInDoubt(actor, gid);
          actor.sleep(PAUSE);
        }
      }
    }
    return ClientOutcome.ABORTED;
  }

  private ClientOutcome decide(Actor actor, String gid) {
    SeededRandom random = actor.random();
    undecided.add(gid);
    if (random.chance(0.3)) {
      actor.reconnect();
    }
    if (random.chance(0.6)) {
      actor.sleep(
          Duration.ofMillis(
              random.nextInt(
                  random.chance(0.02)
                      ? LONG_WAIT_MILLIS
                      : random.chance(shareOfSlowPauses) ? 2_000 : 300)));
    }
    boolean commits = random.chance(0.9);
    undecided.remove(gid);
    decided.put(gid, commits);
    while (decided.containsKey(gid)) {
      if (!send(actor, gid, commits)) {
        actor.sleep(PAUSE);
      }
    }
    return commits ? ClientOutcome.COMMITTED : ClientOutcome.ABORTED;
  }

  /// Returns whether the decision is confirmed.
  private boolean send(Actor actor, String gid, boolean commits) {
    sent.merge(gid, 1, Integer::sum);
    try {
      var _ = actor.query((commits ? "COMMIT" : "ROLLBACK") + " PREPARED '" + gid + "'");
    } catch (SqlException e) {
      String code = e.state().code();
      boolean isGone = code.equals("42704");
      if (isGone ? sent.getOrDefault(gid, 0) == 1 : !isOutage(code)) {
        throw new InvariantViolation(
            "the decision of the prepared transaction %s failed with %s: %s"
                .formatted(gid, code, e.message()));
      }
      if (!isGone) {
        return false;
      }
    }
    decided.remove(gid);
    ended.add(gid);
    return true;
  }

  private static boolean isOutage(String code) {
    return code.startsWith("08") || code.startsWith("57P") || code.equals("40003");
  }

  private void rollBackInDoubt(Actor actor, String gid) {
    try {
      var _ = actor.query("ROLLBACK PREPARED '" + gid + "'");
      inDoubt.remove(gid);
      ended.add(gid);
    } catch (SqlException e) {
      if (!isOutage(e.state().code()) && !e.state().code().equals("42704")) {
        throw new InvariantViolation(
            "ROLLBACK PREPARED failed with " + e.state().code() + ": " + e.message());
      }
    }
  }

  /// Checks the list of prepared transactions, and ends those that it may, also beside their
  /// clients. Returns false if some are left, or the list could not be read.
  boolean recover(Actor actor) {
    Set<String> expected = new TreeSet<>(undecided);
    Set<String> impossible = Set.copyOf(ended);
    List<String> listed = new ArrayList<>();
    try {
      actor
          .query("SELECT gid FROM pg_prepared_xacts")
          .rows()
          .forEach(row -> listed.add(Objects.requireNonNull(row.getFirst())));
    } catch (SqlException e) {
      if (e.state().code().startsWith("XX")) {
        throw new InvariantViolation("pg_prepared_xacts failed: " + e.message());
      }
      return false;
    }
    expected.retainAll(undecided);
    if (!listed.containsAll(expected) || listed.stream().anyMatch(impossible::contains)) {
      throw new InvariantViolation(
          "pg_prepared_xacts lists "
              + listed
              + " while "
              + expected
              + " wait for their decisions, and these have ended: "
              + listed.stream().filter(impossible::contains).toList());
    }
    for (String gid : listed) {
      Boolean commits = decided.get(gid);
      if (commits != null) {
        var _ = send(actor, gid, commits);
      } else if (inDoubt.contains(gid)) {
        rollBackInDoubt(actor, gid);
      }
    }
    return listed.isEmpty();
  }
}
