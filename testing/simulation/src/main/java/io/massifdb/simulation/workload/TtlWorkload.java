package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Rows expire while clients insert, extend and lock them, and while the first client pauses the
/// TTL and controls its jobs. A trigger notes each delete.
///
/// No row goes before its time, after it was extended, or while the TTL is paused. Each row is in
/// the table or was noted once. In the end only those expired rows are left that a foreign key
/// holds.
final class TtlWorkload implements Workload {
  private static final String FAR = "'2999-01-01 00:00:00+00'";

  /// No foreign key can refer to the rows of a table without a key.
  private enum Shape {
    KEYED,
    INDEXED,
    KEYLESS,
    PARTITIONED
  }

  private final Isolation isolation;
  private final Shape shape;
  private final String parameters;
  private final Set<Long> inserted = new TreeSet<>();

  /// The rows that a committed transaction has extended for good, or has referred to.
  private final Set<Long> staying = new TreeSet<>();

  private final Set<Long> present = new TreeSet<>();
  private final List<Long> deleted = new ArrayList<>();
  private long lastId;

  /// Whether a RESET went unanswered, and so could end any later pause.
  private boolean mayResume;

  TtlWorkload(Isolation isolation, SeededRandom random) {
    this.isolation = isolation;
    this.shape = List.of(Shape.values()).get(random.nextInt(Shape.values().length));
    this.parameters =
        "ttl_select_batch_size = %d, ttl_delete_batch_size = %d, ttl_delete_rate_limit = %d"
            .formatted(1 + random.nextInt(30), 1 + random.nextInt(8), random.chance(0.6) ? 50 : 0);
  }

  @Override
  public List<String> setup() {
    List<String> statements = new ArrayList<>();
    statements.add("SET CLUSTER SETTING backup.schedule_interval = '200ms'");
    statements.add(
        "CREATE TABLE IF NOT EXISTS leases (id bigint%s, expires timestamptz NOT NULL)%s"
            .formatted(
                shape == Shape.KEYLESS ? "" : " PRIMARY KEY",
                shape == Shape.PARTITIONED ? " PARTITION BY HASH (id)" : ""));
    for (int i = 0; shape == Shape.PARTITIONED && i < 2; i++) {
      statements.add(
          "CREATE TABLE IF NOT EXISTS leases%d PARTITION OF leases FOR VALUES WITH (MODULUS 2, REMAINDER %d)"
              .formatted(i, i));
    }
    if (shape == Shape.INDEXED) {
      statements.add("CREATE INDEX IF NOT EXISTS leases_expires ON leases (expires)");
    }
    statements.add(
        "CREATE TABLE IF NOT EXISTS claims (id bigint PRIMARY KEY%s)"
            .formatted(shape == Shape.KEYLESS ? "" : " REFERENCES leases ON DELETE RESTRICT"));
    statements.add("CREATE TABLE IF NOT EXISTS gone (id bigint, early bool)");
    statements.add(
        """
        CREATE OR REPLACE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          INSERT INTO gone VALUES (OLD.id, OLD.expires > massif_cluster_time() + interval '1 ms');
          RETURN NULL;
        END $$\
        """);
    statements.add(
        "CREATE OR REPLACE TRIGGER note AFTER DELETE ON leases FOR EACH ROW EXECUTE FUNCTION"
            + " note()");
    statements.add(
        "ALTER TABLE leases SET (ttl_expiration_expression = 'expires', ttl_job_cron = '@every 1s', %s)"
            .formatted(parameters));
    return statements;
  }

  @Override
  public String split(SeededRandom random) {
    return shape == Shape.KEYLESS
        ? "ALTER TABLE claims SPLIT AT VALUES (1)"
        : "ALTER TABLE %s SPLIT AT VALUES (%d)"
            .formatted(shape == Shape.PARTITIONED ? "leases0" : "leases", recent(random));
  }

  private long recent(SeededRandom random) {
    return lastId - random.nextInt(40);
  }

  @Override
  public void act(Actor actor) {
    SeededRandom random = actor.random();
    int choice = random.nextInt(100);
    if (actor.number() == 1 && choice < 2) {
      pause(actor);
    } else if (actor.number() == 1 && choice < 8) {
      controlJobs(actor, List.of("PAUSE", "CANCEL", "RESUME").get(choice % 3));
      controlJobs(actor, "RESUME");
    } else if (choice < 60) {
      long id = ++lastId;
      var _ =
          actor.alone(
              _ -> inserted.add(id),
              "INSERT INTO leases VALUES ($1, massif_cluster_time() + $2 * interval '1 ms')",
              id,
              random.nextInt(1500) - 500);
    } else if (choice < 97) {
      extend(actor, random.chance(0.5));
    } else if (shape != Shape.KEYLESS) {
      long id = recent(random);
      var _ =
          actor
              .tolerating("23503", "23505")
              .alone(_ -> staying.add(id), "INSERT INTO claims VALUES ($1)", id);
      var _ = actor.tolerating();
    }
    actor.sleep(Duration.ofMillis(random.nextInt(20)));
  }

  /// Prefers a row that has expired, so that it races with the job.
  private void extend(Actor actor, boolean forGood) {
    List<Long> extended = new ArrayList<>();
    ClientOutcome outcome =
        actor.transact(
            isolation.begin(),
            () -> {
              for (long id :
                  actor.column(
                      "SELECT id FROM leases WHERE expires < massif_cluster_time()"
                          + " ORDER BY id LIMIT 1 OFFSET $1",
                      actor.random().nextInt(10))) {
                extended.addAll(
                    actor.column(
                        "UPDATE leases SET expires = greatest(expires, %s) WHERE id = $1 RETURNING id"
                            .formatted(forGood ? FAR : "massif_cluster_time() + interval '500 ms'"),
                        id));
              }
              return true;
            });
    if (forGood && outcome == ClientOutcome.COMMITTED) {
      staying.addAll(extended);
    }
  }

  private void pause(Actor actor) {
    if (!mayResume && succeeds(actor, "ALTER TABLE leases SET (ttl_pause = true)")) {
      List<Long> counts = new ArrayList<>();
      for (int i = 0; i < 2; i++) {
        var _ =
            actor.alone(
                it -> counts.add(Actor.numbers(it).getFirst().getFirst()),
                "SELECT count(*) FROM gone");
        actor.sleep(Duration.ofMillis(150));
      }
      if (Set.copyOf(counts).size() > 1) {
        throw new InvariantViolation("rows were deleted while the TTL was paused: " + counts);
      }
    }
    mayResume |= !succeeds(actor, "ALTER TABLE leases RESET (ttl_pause)");
  }

  private static boolean succeeds(Actor actor, String sql) {
    return actor.alone(_ -> {}, sql) == ClientOutcome.COMMITTED;
  }

  /// The job may have ended meanwhile.
  private static void controlJobs(Actor actor, String verb) {
    List<List<Long>> jobs = new ArrayList<>();
    var _ =
        actor.alone(
            it -> jobs.addAll(Actor.numbers(it)),
            "SELECT job_id FROM massif_internal.massif_row_ttl WHERE job_id IS NOT NULL");
    jobs.forEach(it -> actor.attempt(verb + " JOB " + it.getFirst()));
  }

  @Override
  public boolean finish(Actor actor) {
    actor.attempt("ALTER TABLE leases RESET (ttl_pause, ttl_delete_rate_limit)");
    controlJobs(actor, "RESUME");
    return actor.transact(
            "BEGIN",
            () -> {
              if (!actor
                  .column("SELECT id FROM leases WHERE expires < " + FAR + " EXCEPT TABLE claims")
                  .isEmpty()) {
                return false;
              }
              List<Long> early = actor.column("SELECT id FROM gone WHERE early");
              if (!early.isEmpty()) {
                throw new InvariantViolation("rows were deleted before their time: " + early);
              }
              present.clear();
              present.addAll(actor.column("SELECT id FROM leases"));
              deleted.clear();
              deleted.addAll(actor.column("SELECT id FROM gone"));
              return true;
            })
        == ClientOutcome.COMMITTED;
  }

  @Override
  public void judge() {
    staying.removeAll(present);
    if (!staying.isEmpty()) {
      throw new InvariantViolation("rows that had to stay are lost: " + staying);
    }
    for (long id : deleted) {
      if (!present.add(id)) {
        throw new InvariantViolation("row " + id + " was deleted twice, or is still there");
      }
    }
    inserted.removeAll(present);
    if (!inserted.isEmpty()) {
      throw new InvariantViolation("rows are gone without their trigger: " + inserted);
    }
  }
}
