package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/// Queues through which many rows pass, read in the present, in the past and by slow transactions.
/// A row of `lanes` says which ids its queue holds, so every snapshot can be checked by itself.
/// Some transactions take a lane back to a past state, which must leave it just as consistent.
final class HistoryWorkload implements Workload {
  private static final int LANES = 3;
  private static final int PAST_MILLIS_MAX = 3_000;

  private final Isolation isolation;

  HistoryWorkload(Isolation isolation) {
    this.isolation = isolation;
  }

  @Override
  public List<String> setup() {
    return List.of(
        "CREATE TABLE IF NOT EXISTS lanes (lane INT PRIMARY KEY, low BIGINT NOT NULL, high BIGINT"
            + " NOT NULL)",
        "CREATE TABLE IF NOT EXISTS passing (lane INT, id BIGINT, due BIGINT NOT NULL, PRIMARY KEY"
            + " (lane, id))",
        "CREATE INDEX IF NOT EXISTS passing_due ON passing (lane, due)",
        "INSERT INTO lanes VALUES (0, 0, 0), (1, 0, 0), (2, 0, 0) ON CONFLICT DO NOTHING");
  }

  @Override
  public String split(SeededRandom random) {
    return "ALTER TABLE passing SPLIT AT VALUES (%d, %d)"
        .formatted(random.nextInt(LANES), random.nextInt(100));
  }

  @Override
  public void act(Actor actor) {
    int lane = actor.random().nextInt(LANES);
    int choice = actor.random().nextInt(11);
    if (choice == 10) {
      undoAndJudge(actor, lane);
    } else if (choice < 5) {
      List<Long> ends = new ArrayList<>();
      if (actor.transact(isolation.begin(), () -> ends.addAll(advance(actor, lane)))
              == ClientOutcome.COMMITTED
          && actor.random().chance(0.2)) {
        requireVersion(actor, lane, ends);
      }
    } else if (choice < 7) {
      var _ = audit(actor, lane, "BEGIN READ ONLY", 0);
    } else if (choice < 8) {
      var _ = audit(actor, lane, "BEGIN READ ONLY", actor.random().nextInt(600));
    } else {
      // The tables may not have been there.
      var _ = actor.tolerating("42P01");
      int age = 1 + actor.random().nextInt(PAST_MILLIS_MAX);
      var _ = audit(actor, lane, "BEGIN AS OF SYSTEM TIME '-" + age + "ms'", 0);
      var _ = actor.tolerating();
    }
  }

  /// Adds rows at the tail and deletes rows at the head, often all of them. Returns the new ends.
  private static List<Long> advance(Actor actor, int lane) {
    List<Long> ends =
        actor.numbers("SELECT low, high FROM lanes WHERE lane = $1 FOR UPDATE", lane).getFirst();
    long high = ends.get(1) + 1 + actor.random().nextInt(6);
    long low = Math.min(high, ends.get(0) + actor.random().nextInt(10));
    actor.expectTag(
        "INSERT 0 " + (high - ends.get(1)),
        "INSERT INTO passing SELECT %d, g, -g FROM generate_series(%d, %d) g"
            .formatted(lane, ends.get(1), high - 1));
    actor.expectTag(
        "DELETE " + (low - ends.get(0)),
        "DELETE FROM passing WHERE lane = $1 AND id < $2",
        lane,
        low);
    actor.expectTag(
        "UPDATE 1", "UPDATE lanes SET low = $1, high = $2 WHERE lane = $3", low, high, lane);
    return List.of(low, high);
  }

  /// At READ COMMITTED, a transaction that has lost its lane's lock in a failover sees the rows of
  /// later writers. Its commit must then be refused, so a mismatch counts only if it commits.
  private void undoAndJudge(Actor actor, int lane) {
    List<String> mismatches = new ArrayList<>();
    // The tables may not have been there.
    ClientOutcome outcome =
        actor.tolerating("42P01").transact(isolation.begin(), () -> undo(actor, lane, mismatches));
    var _ = actor.tolerating();
    boolean counts = isolation != Isolation.READ_COMMITTED || outcome == ClientOutcome.COMMITTED;
    if (counts && !mismatches.isEmpty()) {
      throw new InvariantViolation(mismatches.getFirst());
    }
  }

  /// One statement restores the bounds and the rows, so both must come from one moment.
  private static boolean undo(Actor actor, int lane, List<String> mismatches) {
    String past = "AS OF SYSTEM TIME '-" + (1 + actor.random().nextInt(PAST_MILLIS_MAX)) + "ms'";
    var _ = actor.numbers("SELECT low FROM lanes WHERE lane = $1 FOR UPDATE", lane);
    var _ = actor.query("DELETE FROM passing WHERE lane = $1", lane);
    List<List<Long>> ends =
        actor.numbers(
            ("WITH back AS (INSERT INTO passing SELECT * FROM passing %1$s WHERE lane = $1)"
                    + " UPDATE lanes SET low = old.low, high = old.high FROM lanes old %1$s"
                    + " WHERE lanes.lane = $1 AND old.lane = $1 RETURNING old.low, old.high")
                .formatted(past),
            lane);
    for (List<Long> it : ends) {
      List<Long> ids = LongStream.range(it.get(0), it.get(1)).boxed().toList();
      mismatch(actor, lane, ids).ifPresent(mismatches::add);
    }
    return !ends.isEmpty();
  }

  /// A committed change is among the lane's versions, unless their list ends with the history.
  private static void requireVersion(Actor actor, int lane, List<Long> ends) {
    var _ =
        actor.alone(
            answer -> {
              if (answer.rows().isEmpty()) {
                throw new InvariantViolation("lane %d has no version %s".formatted(lane, ends));
              }
            },
            ("SELECT 1 FROM massif_row_versions('lanes', %d) WHERE operation = 'EARLIER'"
                    + " OR (operation = 'UPDATE' AND new_row @> '{\"low\": %d, \"high\": %d}')")
                .formatted(lane, ends.get(0), ends.get(1)));
  }

  private static boolean audit(Actor actor, int lane, String begin, int pauseMillis) {
    ClientOutcome outcome =
        actor.transact(
            begin,
            () -> {
              List<List<Long>> ends =
                  actor.numbers("SELECT low, high FROM lanes WHERE lane = $1", lane);
              List<Long> ids =
                  ends.isEmpty()
                      ? List.of()
                      : LongStream.range(ends.getFirst().get(0), ends.getFirst().get(1))
                          .boxed()
                          .toList();
              actor.sleep(Duration.ofMillis(pauseMillis));
              check(actor, lane, ids);
              check(actor, lane, ids);
              return true;
            });
    return outcome == ClientOutcome.COMMITTED;
  }

  private static void check(Actor actor, int lane, List<Long> ids) {
    Optional<String> mismatch = mismatch(actor, lane, ids);
    if (mismatch.isPresent()) {
      throw new InvariantViolation(mismatch.get());
    }
  }

  private static Optional<String> mismatch(Actor actor, int lane, List<Long> ids) {
    boolean byIndex = actor.random().chance(0.5);
    boolean descending = actor.random().chance(0.5);
    boolean headOnly = actor.random().chance(0.5);
    String query =
        "SELECT id FROM passing WHERE lane = %d ORDER BY %s%s%s"
            .formatted(
                lane,
                byIndex ? "due" : "id",
                descending ? " DESC" : "",
                headOnly ? " LIMIT 1" : "");
    List<Long> ordered = byIndex == descending ? ids : ids.reversed();
    List<Long> expected = headOnly ? ordered.stream().limit(1).toList() : ordered;
    List<Long> found = actor.column(query);
    if (found.equals(expected)) {
      return Optional.empty();
    }
    return Optional.of("%s: expected %s, was %s".formatted(query, expected, found));
  }

  @Override
  public boolean finish(Actor actor) {
    for (int lane = 0; lane < LANES; lane++) {
      if (!audit(actor, lane, "BEGIN READ ONLY", 0)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void judge() {
    // Each snapshot was checked when it was read.
  }
}
