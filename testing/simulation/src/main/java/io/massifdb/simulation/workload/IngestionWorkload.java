package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.Attempt;
import io.massifdb.testkit.history.ClientOutcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A table that is truncated and loaded again, or rewritten, in one transaction, which ingests its
/// rows. Every read must find the whole of one load, by either index, and none of a load that was
/// rolled back.
final class IngestionWorkload implements Workload {
  private static final int ROWS = 22;

  private final Histories histories = new Histories();
  private long lastGeneration;

  @Override
  public List<String> setup() {
    return List.of(
        "CREATE TABLE IF NOT EXISTS loaded (id INT PRIMARY KEY, n INT UNIQUE, gen BIGINT)");
  }

  @Override
  public String split(SeededRandom random) {
    return "ALTER TABLE loaded SPLIT AT VALUES (%d)".formatted(random.nextInt(ROWS));
  }

  @Override
  public void act(Actor actor) {
    boolean loads = actor.random().chance(0.15);
    histories.record(
        actor,
        "BEGIN",
        attempt -> {
          Long old = generation(actor);
          attempt.readRegister(0, old);
          return !loads || load(actor, attempt, old);
        });
  }

  /// False to roll back.
  private boolean load(Actor actor, Attempt attempt, @Nullable Long old) {
    long generation = ++lastGeneration;
    attempt.write(0, generation);
    if (old != null && actor.random().chance(0.4)) {
      var _ =
          actor.query("ALTER TABLE loaded ALTER gen TYPE BIGINT USING gen + " + (generation - old));
    } else {
      reload(actor, generation);
    }
    Long found = generation(actor);
    if (found == null || found != generation) {
      throw new InvariantViolation("load %d reads generation %s".formatted(generation, found));
    }
    return actor.random().chance(0.7);
  }

  private static void reload(Actor actor, long generation) {
    var _ = actor.query("TRUNCATE loaded");
    // Multiples modulo the prime ROWS + 1 put the keys in no order.
    actor.expectTag(
        "INSERT 0 " + ROWS,
        "INSERT INTO loaded SELECT g * %d %% %d, g, %d FROM generate_series(1, %d) g"
            .formatted(1 + actor.random().nextInt(ROWS), ROWS + 1, generation, ROWS));
  }

  /// Null for an empty table.
  private static @Nullable Long generation(Actor actor) {
    String column = actor.random().chance(0.5) ? "id" : "n";
    List<Long> generations =
        actor.column("SELECT gen FROM loaded WHERE %s BETWEEN 0 AND 99".formatted(column));
    return Generations.whole("the loaded table", ROWS, generations);
  }

  @Override
  public boolean finish(Actor actor) {
    ClientOutcome outcome =
        histories.record(
            actor,
            "BEGIN",
            attempt -> {
              attempt.readRegister(0, generation(actor));
              return true;
            });
    return outcome == ClientOutcome.COMMITTED;
  }

  @Override
  public void judge() {
    histories.judge(Isolation.SERIALIZABLE.model());
  }
}
