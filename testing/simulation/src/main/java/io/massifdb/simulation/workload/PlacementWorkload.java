package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import java.util.ArrayList;
import java.util.List;

/// The bank, while clients change the zone configurations of its tables and its database, and read
/// a few rows of another table much more often than the rest. The cluster's zones are a, b and c.
final class PlacementWorkload implements Workload {
  private static final int ROWS = 60;
  private static final int READS = 8;
  private static final List<String> TARGETS =
      List.of(
          "TABLE accounts0", "TABLE transfers", "TABLE skewed", "DATABASE massif", "RANGE default");

  /// Each sets all that depends on another field, so that any may be inherited by any.
  private static final List<String> CONFIGURATIONS =
      List.of(
          "DISCARD",
          using(5, "[]", "[]"),
          using(5, "{+zone=a: 2, +region=west: 1}", "[[+zone=a]]"),
          using(3, "[+region=east]", "[[+zone=b]]"),
          using(3, "[-zone=a]", "[[+zone=c], [+zone=b]]"),
          using(3, "[]", "[[+region=west]]"),
          using(1, "[+zone=c]", "[]"));

  private final Workload bank;

  PlacementWorkload(Isolation isolation, SeededRandom random) {
    bank = new BankWorkload(Banks.ONE_TABLE, isolation, random);
  }

  private static String using(int replicas, String constraints, String preferences) {
    return "USING num_replicas = %d, constraints = '%s', lease_preferences = '%s'"
        .formatted(replicas, constraints, preferences);
  }

  @Override
  public List<String> setup() {
    List<String> statements = new ArrayList<>(bank.setup());
    statements.add("CREATE TABLE IF NOT EXISTS skewed (id INT PRIMARY KEY)");
    statements.add(
        "INSERT INTO skewed SELECT generate_series(0, " + ROWS + ") ON CONFLICT DO NOTHING");
    statements.add("ALTER TABLE skewed SPLIT AT VALUES (3), (10)");
    // A boundary between ranges that may well lie on the same nodes, which merges must respect.
    statements.add("CREATE TABLE IF NOT EXISTS kept (id INT PRIMARY KEY)");
    statements.add("ALTER TABLE kept CONFIGURE ZONE USING gc.ttlseconds = 600");
    return statements;
  }

  @Override
  public String split(SeededRandom random) {
    return bank.split(random);
  }

  @Override
  public void act(Actor actor) {
    SeededRandom random = actor.random();
    if (random.chance(0.04)) {
      String target = TARGETS.get(random.nextInt(TARGETS.size()));
      // The system's ranges keep three replicas, which one zone cannot hold.
      int choices = CONFIGURATIONS.size() - (target.startsWith("RANGE") ? 1 : 0);
      // It may be refused while a node is being decommissioned.
      actor
          .tolerating("22023")
          .attempt(
              "ALTER " + target + " CONFIGURE ZONE " + CONFIGURATIONS.get(random.nextInt(choices)));
      var _ = actor.tolerating();
    } else if (random.chance(0.5)) {
      bank.act(actor);
    } else {
      actor.reconnect();
      for (int i = 0; i < READS; i++) {
        long id = random.nextInt(1 + random.nextInt(ROWS));
        var _ = actor.alone(Actor.expecting("SELECT 1"), "SELECT id FROM skewed WHERE id = $1", id);
      }
    }
  }

  @Override
  public boolean finish(Actor actor) {
    return bank.finish(actor);
  }

  @Override
  public void judge() {
    bank.judge();
  }
}
