package io.massifdb.simulation.workload;

import io.massifdb.simulation.workload.Connection.Call;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.Fate;
import java.util.ArrayList;
import java.util.List;

/**
 * Children are added while their parents are changed, deleted and made anew. No snapshot has an
 * orphan.
 */
final class ReferenceWorkload implements Workload {
  private static final int PARENTS = 3;

  private final Isolation isolation;
  private long lastChild;

  ReferenceWorkload(Isolation isolation) {
    this.isolation = isolation;
  }

  @Override
  public List<String> setup() {
    return List.of(
        "CREATE TABLE IF NOT EXISTS parents (id INT PRIMARY KEY, n INT NOT NULL)",
        "CREATE TABLE IF NOT EXISTS children (id BIGINT PRIMARY KEY,"
            + " parent INT REFERENCES parents ON DELETE CASCADE)");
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
                var _ =
                    actor.pipeline(
                        actor.random().chance(0.3) ? batch(actor) : List.of(change(actor)));
              } while (actor.random().chance(0.4));
              return true;
            });
  }

  /** Now and then with a child that another client may be adding too. */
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
    return switch (actor.random().nextInt(6)) {
      case 0 -> Call.of("DELETE FROM parents WHERE id = $1", parent);
      case 1, 2 ->
          Call.of(
              "INSERT INTO parents VALUES ($1, 0) ON CONFLICT (id) DO UPDATE SET n = parents.n + 1",
              parent);
      default -> Call.of("INSERT INTO children VALUES ($1, $2)", ++lastChild, parent);
    };
  }

  @Override
  public boolean finish(Actor actor) {
    return actor.alone(
            ReferenceWorkload::expectNone,
            "SELECT * FROM children WHERE NOT EXISTS (SELECT FROM parents p WHERE p.id = parent)")
        == Fate.COMMITTED;
  }

  private static void expectNone(Connection.Answer orphans) {
    if (!orphans.rows().isEmpty()) {
      throw new InvariantViolation("children without a parent: " + orphans.rows());
    }
  }

  @Override
  public void judge() {}
}
