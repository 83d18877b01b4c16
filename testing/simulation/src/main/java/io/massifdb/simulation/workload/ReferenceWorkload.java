package io.massifdb.simulation.workload;

import io.massifdb.simulation.workload.Connection.Call;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.util.ArrayList;
import java.util.List;

/// Children are added while their parents are locked in all modes, changed, deleted and made anew.
/// No snapshot has an orphan, and no change of a parent is lost.
final class ReferenceWorkload implements Workload {
  private static final int PARENTS = 3;
  private static final List<String> MODES =
      List.of("SHARE", "NO KEY UPDATE", "NO KEY UPDATE SKIP LOCKED", "UPDATE");

  private final Isolation isolation;
  private long lastChild;

  ReferenceWorkload(Isolation isolation) {
    this.isolation = isolation;
  }

  @Override
  public List<String> setup() {
    return List.of(
        "CREATE TABLE IF NOT EXISTS parents (id INT PRIMARY KEY, code INT UNIQUE,"
            + " n INT NOT NULL, twin INT NOT NULL)",
        "CREATE TABLE IF NOT EXISTS children (id BIGINT PRIMARY KEY,"
            + " parent INT REFERENCES parents ON DELETE CASCADE,"
            + " code INT REFERENCES parents (code) ON DELETE CASCADE)");
  }

  @Override
  public String split(SeededRandom random) {
    return random.chance(0.5)
        ? "ALTER TABLE parents SPLIT AT VALUES (" + random.nextInt(PARENTS) + ")"
        : "ALTER TABLE children SPLIT AT VALUES (" + lastChild + ")";
  }

  @Override
  public void act(Actor actor) {
    if (actor.random().chance(0.3)) {
      var _ = finish(actor);
      return;
    }
    var _ = actor.tolerating("23503", "23505");
    if (actor.random().chance(0.15)) {
      var _ = actor.alone(batch(actor));
      return;
    }
    var _ =
        actor.transact(
            isolation.begin(),
            () -> {
              do {
                if (actor.random().chance(0.3)) {
                  lockAndCount(actor);
                }
                var _ =
                    actor.pipeline(
                        actor.random().chance(0.3) ? batch(actor) : List.of(change(actor)));
              } while (actor.random().chance(0.4));
              return true;
            });
  }

  /// The client computes one counter and the server its twin: a lost update would part them.
  private static void lockAndCount(Actor actor) {
    int parent = actor.random().nextInt(PARENTS);
    String rows = actor.random().chance(0.5) ? "id = $1" : "id + 0 = $1";
    String read = "SELECT n FROM parents WHERE " + rows + " FOR ";
    if (actor.random().chance(0.6)) {
      var _ = actor.query(read + "KEY SHARE", parent);
    }
    String mode = MODES.get(actor.random().nextInt(MODES.size()));
    for (long n : actor.column(read + mode, parent)) {
      var _ =
          actor.query("UPDATE parents SET n = $1, twin = twin + 1 WHERE id = $2", n + 1, parent);
    }
  }

  /// Now and then with a child that another client may be adding too.
  private List<Call> batch(Actor actor) {
    List<Call> calls = new ArrayList<>(List.of(change(actor), change(actor)));
    if (actor.random().chance(0.3)) {
      calls.add(
          Call.of("INSERT INTO children VALUES ($1, 0)", lastChild - actor.random().nextInt(4)));
    }
    return calls;
  }

  private Call change(Actor actor) {
    int parent = actor.random().nextInt(PARENTS);
    return switch (actor.random().nextInt(8)) {
      case 0 -> Call.of("DELETE FROM parents WHERE id = $1", parent);
      case 1, 2 ->
          Call.of(
              "INSERT INTO parents VALUES ($1, $1, 0, 0) ON CONFLICT (id)"
                  + " DO UPDATE SET n = parents.n + 1, twin = parents.twin + 1",
              parent);
      case 3 -> Call.of("UPDATE parents SET code = -code WHERE id = $1", parent);
      case 4 -> Call.of("INSERT INTO children VALUES ($1, NULL, $2)", ++lastChild, parent);
      default -> Call.of("INSERT INTO children VALUES ($1, $2)", ++lastChild, parent);
    };
  }

  @Override
  public boolean finish(Actor actor) {
    return actor.alone(
            ReferenceWorkload::expectNone,
            """
            SELECT 'orphan', id FROM children c WHERE NOT EXISTS
              (SELECT FROM parents p WHERE p.id = c.parent OR p.code = c.code)
            UNION ALL SELECT 'lost update', id FROM parents WHERE n <> twin\
            """)
        == ClientOutcome.COMMITTED;
  }

  private static void expectNone(Connection.Answer flaws) {
    if (!flaws.rows().isEmpty()) {
      throw new InvariantViolation("rows that must not be: " + flaws.rows());
    }
  }

  @Override
  public void judge() {}
}
