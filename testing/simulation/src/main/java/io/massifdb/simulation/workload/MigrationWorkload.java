package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Migrations beside writers at READ COMMITTED. Those that copy a column or a table lose no
/// acknowledged write, and a foreign key that was validated has no orphan.
final class MigrationWorkload implements Workload {
  private static final String BEGIN = Isolation.READ_COMMITTED.begin();
  private static final String ENTRIES = "entries (id BIGINT PRIMARY KEY, v BIGINT)";
  private static final String ORPHANS = "FROM pets WHERE owner NOT IN (SELECT id FROM owners)";
  private static final int OWNERS = 4;

  /// Only this client adds and drops the key, so it knows when the key is there.
  private static final int KEY_KEEPER = 1;

  /// Only this client creates new tables.
  private static final int CREATOR = 2;

  static final List<String> COLUMN_COPY =
      List.of(
          "ALTER TABLE entries ADD w BIGINT",
          "UPDATE entries SET w = v",
          "ALTER TABLE entries DROP v",
          "ALTER TABLE entries RENAME w TO v");

  private static final List<List<String>> COPIES =
      List.of(
          COLUMN_COPY,
          List.of(
              "ALTER TABLE entries RENAME TO former",
              "CREATE TABLE " + ENTRIES,
              "INSERT INTO entries SELECT id, v FROM former",
              "DROP TABLE former"));

  private final Isolation keyIsolation;
  private final Set<Long> acknowledged = new TreeSet<>();
  private final Set<Long> aborted = new TreeSet<>();
  private final NewTables newTables = new NewTables();
  private long lastId;

  /// @param keyIsolation of the transactions on the foreign key's tables
  MigrationWorkload(Isolation keyIsolation) {
    this.keyIsolation = keyIsolation;
  }

  @Override
  public List<String> setup() {
    return List.of(
        "CREATE TABLE IF NOT EXISTS " + ENTRIES,
        "CREATE TABLE IF NOT EXISTS owners (id INT PRIMARY KEY)",
        "CREATE TABLE IF NOT EXISTS pets (id BIGINT PRIMARY KEY, owner INT NOT NULL)");
  }

  @Override
  public String split(SeededRandom random) {
    return "ALTER TABLE %s SPLIT AT VALUES (%d)"
        .formatted(random.chance(0.5) ? "entries" : "pets", lastId);
  }

  @Override
  public void act(Actor actor) {
    SeededRandom random = actor.tolerating("23503").random();
    if (actor.number() == KEY_KEEPER && random.chance(0.3)) {
      addAndDropKey(actor);
    } else if (actor.number() == CREATOR && random.chance(0.3)) {
      newTables.createAndMigrate(actor);
    } else if (random.chance(0.05)) {
      var _ = run(actor, BEGIN, COPIES.get(random.nextInt(COPIES.size())));
    } else if (random.chance(0.1)) {
      var _ = checkEntries(actor);
    } else if (random.chance(0.2)) {
      newTables.insert(actor);
    } else if (random.chance(0.5)) {
      insert(actor);
    } else {
      changeOwners(actor);
    }
  }

  private void insert(Actor actor) {
    long id = ++lastId;
    switch (run(
        actor, BEGIN, List.of("INSERT INTO entries (id, v) VALUES (%d, %d)".formatted(id, id)))) {
      case COMMITTED -> acknowledged.add(id);
      case ABORTED -> aborted.add(id);
      case UNKNOWN -> {}
    }
  }

  private void changeOwners(Actor actor) {
    int owner = actor.random().nextInt(OWNERS);
    String sql =
        switch (actor.random().nextInt(3)) {
          case 0 -> "DELETE FROM owners WHERE id = " + owner;
          case 1 -> "INSERT INTO owners VALUES (" + owner + ") ON CONFLICT DO NOTHING";
          default -> "INSERT INTO pets VALUES (%d, %d)".formatted(++lastId, owner);
        };
    var _ = run(actor, keyIsolation.begin(), List.of(sql));
  }

  /// Each key has a new name, so a DROP that arrives late cannot remove the next one.
  private void addAndDropKey(Actor actor) {
    String name = "key_" + ++lastId;
    String add =
        "ALTER TABLE pets ADD CONSTRAINT " + name + " FOREIGN KEY (owner) REFERENCES owners";
    if (actor.random().chance(0.5)) {
      add += " ON DELETE CASCADE";
    }
    List<String> steps =
        actor.random().chance(0.6)
            ? List.of("DELETE " + ORPHANS, add)
            : List.of(
                add + " NOT VALID",
                "DELETE " + ORPHANS,
                "ALTER TABLE pets VALIDATE CONSTRAINT " + name);
    if (steps.stream()
        .allMatch(
            sql -> run(actor, keyIsolation.begin(), List.of(sql)) == ClientOutcome.COMMITTED)) {
      do {
        actor.sleep(Duration.ofMillis(actor.random().nextInt(200)));
        var _ = actor.alone(MigrationWorkload::expectNoOrphan, "SELECT id, owner " + ORPHANS);
      } while (actor.random().chance(0.5));
    }
    actor.untilDone("ALTER TABLE pets DROP CONSTRAINT IF EXISTS " + name);
  }

  private static void expectNoOrphan(Connection.Answer orphans) {
    if (!orphans.rows().isEmpty()) {
      throw new InvariantViolation("orphans under a validated key: " + orphans.rows());
    }
  }

  private static ClientOutcome run(Actor actor, String begin, List<String> statements) {
    return actor.transact(
        begin,
        () -> {
          statements.forEach(actor::query);
          return true;
        });
  }

  @Override
  public boolean finish(Actor actor) {
    return checkEntries(actor)
        && actor.transact(BEGIN, () -> newTables.check(actor)) == ClientOutcome.COMMITTED;
  }

  private boolean checkEntries(Actor actor) {
    Set<Long> missing = new TreeSet<>(acknowledged);
    return actor.transact(
            BEGIN,
            () -> {
              for (List<Long> row : actor.numbers("SELECT id, coalesce(v, 0) FROM entries")) {
                Long id = row.getFirst();
                if (aborted.contains(id)) {
                  throw new InvariantViolation("the aborted entry " + id + " is there");
                }
                if (!id.equals(row.getLast())) {
                  throw new InvariantViolation("the value of entry " + id + " is lost");
                }
                missing.remove(id);
              }
              if (!missing.isEmpty()) {
                throw new InvariantViolation("acknowledged entries are lost: " + missing);
              }
              return true;
            })
        == ClientOutcome.COMMITTED;
  }

  @Override
  public void judge() {}
}
