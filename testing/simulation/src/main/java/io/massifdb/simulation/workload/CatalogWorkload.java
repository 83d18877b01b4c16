package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// All clients run DDL: on tables of their own, on one common table, and on a few schemas that come
/// and go. An acknowledged change is seen on every node and never lost, an aborted one is never
/// seen, no name is taken twice and no table is without its schema.
final class CatalogWorkload implements Workload {
  private static final int SCHEMAS = 2;

  /// Duplicate or unknown schema or table, and a schema that is not empty.
  private static final String[] RACES = {"42P06", "3F000", "42P07", "42P01", "2BP01"};

  private static final String DEFINED =
      "SELECT relname::text FROM pg_class WHERE relkind = 'r' AND relname LIKE 'made%' UNION ALL"
          + " SELECT attname::text FROM pg_attribute WHERE attname LIKE 'added%'";

  private static final String BROKEN =
      "SELECT min(relname) FROM pg_class WHERE relname = 'member' GROUP BY relnamespace"
          + " HAVING count(*) > 1 OR relnamespace NOT IN (SELECT oid FROM pg_namespace) UNION ALL"
          + " SELECT nspname FROM pg_namespace GROUP BY nspname HAVING count(*) > 1";

  private final Isolation isolation;

  /// By the name of the table or column.
  private final Map<String, ClientOutcome> outcomes = new TreeMap<>();

  private int last;

  CatalogWorkload(Isolation isolation) {
    this.isolation = isolation;
  }

  @Override
  public List<String> setup() {
    return List.of("CREATE TABLE IF NOT EXISTS common (id INT PRIMARY KEY)");
  }

  @Override
  public String split(SeededRandom random) {
    return "ALTER TABLE common SPLIT AT VALUES (" + random.nextInt(100) + ")";
  }

  @Override
  public void act(Actor actor) {
    int id = ++last;
    String schema = "s" + actor.random().nextInt(SCHEMAS);
    switch (actor.random().nextInt(8)) {
      case 0, 1 -> {
        String table = "made" + id;
        outcomes.put(
            table,
            run(
                actor.tolerating(),
                "CREATE TABLE " + table + " (id INT PRIMARY KEY)",
                "INSERT INTO " + table + " VALUES (" + id + ")"));
        if (outcomes.get(table) == ClientOutcome.COMMITTED) {
          actor.reconnect();
          var _ = actor.alone(Actor.expecting("SELECT 1"), "TABLE " + table);
        }
      }
      case 2 ->
          outcomes.put(
              "added" + id, run(actor.tolerating(), "ALTER TABLE common ADD added" + id + " INT"));
      case 3 -> run(actor.tolerating(RACES), "CREATE SCHEMA " + schema);
      case 4 -> run(actor.tolerating(RACES), "CREATE TABLE " + schema + ".member ()");
      case 5 -> run(actor.tolerating(RACES), "DROP SCHEMA " + schema + " CASCADE");
      default -> {
        actor.reconnect();
        var _ = finish(actor);
      }
    }
  }

  private ClientOutcome run(Actor actor, String... statements) {
    return actor.transact(
        isolation.begin(),
        () -> {
          for (String sql : statements) {
            var _ = actor.query(sql);
          }
          return true;
        });
  }

  @Override
  public boolean finish(Actor actor) {
    Set<String> acknowledged = new TreeSet<>(outcomes.keySet());
    acknowledged.removeIf(name -> outcomes.get(name) != ClientOutcome.COMMITTED);
    return actor.tolerating().alone(answer -> check(acknowledged, answer), DEFINED)
            == ClientOutcome.COMMITTED
        && actor.alone(Actor.expecting("SELECT 0"), BROKEN) == ClientOutcome.COMMITTED;
  }

  private void check(Set<String> acknowledged, Connection.Answer answer) {
    Set<String> seen =
        answer.rows().stream()
            .map(row -> String.valueOf(row.getFirst()))
            .collect(Collectors.toSet());
    for (String name : acknowledged) {
      if (!seen.contains(name)) {
        throw new InvariantViolation("acknowledged DDL is missing: " + name);
      }
    }
    outcomes.forEach((name, outcome) -> {
      if (outcome == ClientOutcome.ABORTED && seen.contains(name)) {
        throw new InvariantViolation("aborted DDL took effect: " + name);
      }
    });
  }

  @Override
  public void judge() {}
}
