package io.massifdb.simulation.workload;

import io.massifdb.testkit.history.ClientOutcome;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Inserts pairs of rows into two ranges without any lock, while prepared transactions hold one of
/// those ranges as read. Such a commit waits half done, and readers pass it. Each pair must still
/// appear whole, and exactly if it has committed.
final class PairInserts {
  static final List<String> SETUP =
      List.of(
          "CREATE TABLE IF NOT EXISTS pairs (side INT, n BIGINT, PRIMARY KEY (side, n))",
          "ALTER TABLE pairs SPLIT AT VALUES (1)",
          "CREATE TABLE IF NOT EXISTS censuses (id BIGINT PRIMARY KEY, pairs BIGINT)");

  private final Set<Long> committed = new TreeSet<>();
  private final Set<Long> aborted = new TreeSet<>();
  private long last;

  void act(Actor actor) {
    int side = actor.random().nextInt(2);
    long n = ++last;
    switch (actor.random().nextInt(4)) {
      case 0 -> count(actor, side, n);
      case 1 -> {
        var _ = check(actor);
      }
      default -> {
        switch (actor.alone(
            _ -> {},
            "INSERT INTO pairs VALUES (%d, %d), (%d, %d)".formatted(side, n, 1 - side, n))) {
          case COMMITTED -> committed.add(n);
          case ABORTED -> aborted.add(n);
          case UNKNOWN -> {}
        }
      }
    }
  }

  private static void count(Actor actor, int side, long id) {
    var _ =
        actor.transact(
            "BEGIN",
            () -> {
              var _ =
                  actor.query(
                      "INSERT INTO censuses SELECT $1::BIGINT, count(*) FROM pairs WHERE side = $2",
                      id,
                      side);
              return true;
            });
  }

  /// Returns false if the rows could not be read.
  boolean check(Actor actor) {
    Set<Long> expected = new TreeSet<>(committed);
    return actor.alone(
            answer -> {
              List<Set<Long>> sides = List.of(new TreeSet<>(), new TreeSet<>());
              Actor.numbers(answer)
                  .forEach(row -> sides.get(row.getFirst().intValue()).add(row.getLast()));
              Set<Long> found = sides.getFirst();
              if (!found.equals(sides.getLast())
                  || !found.containsAll(expected)
                  || !Collections.disjoint(found, aborted)) {
                throw new InvariantViolation(
                    "the pairs are "
                        + sides
                        + ", but "
                        + expected
                        + " have committed and "
                        + aborted
                        + " have not");
              }
            },
            "SELECT side, n FROM pairs")
        == ClientOutcome.COMMITTED;
  }
}
