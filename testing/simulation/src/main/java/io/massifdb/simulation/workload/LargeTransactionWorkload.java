package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.Attempt;
import io.massifdb.testkit.history.ClientOutcome;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Transactions that outgrow the write buffer. The rows of a group all carry one generation, and a
/// writer replaces them all, with detours that it rolls back to a savepoint. Every read must find a
/// whole generation or an empty group, and the history checker treats each group as a register.
final class LargeTransactionWorkload implements Workload {
  private static final int GROUPS = 4;

  private final int rows;
  private final boolean indexed;
  private final Histories histories = new Histories();
  private long lastGeneration;

  LargeTransactionWorkload(SeededRandom random) {
    rows = 8 + random.nextInt(30);
    indexed = random.chance(0.4);
  }

  @Override
  public List<String> setup() {
    String table =
        "CREATE TABLE IF NOT EXISTS bulk (grp INT, id INT, gen BIGINT, PRIMARY KEY (grp, id))";
    return indexed
        ? List.of(table, "CREATE INDEX IF NOT EXISTS bulk_gen ON bulk (grp, gen)")
        : List.of(table);
  }

  @Override
  public String split(SeededRandom random) {
    return "ALTER TABLE bulk SPLIT AT VALUES (%d, %d)"
        .formatted(random.nextInt(GROUPS), random.nextInt(rows));
  }

  @Override
  public void act(Actor actor) {
    long group = actor.random().nextInt(GROUPS);
    boolean writes = actor.random().chance(0.4);
    histories.record(
        actor,
        "BEGIN",
        attempt -> {
          Long found = generation(actor, group);
          attempt.readRegister(group, found);
          return !writes || replace(actor, attempt, group, found);
        });
  }

  /// False to roll back.
  private boolean replace(Actor actor, Attempt attempt, long group, @Nullable Long found) {
    long generation = ++lastGeneration;
    attempt.write(group, generation);
    maybeDetour(actor, group, found);
    if (found != null && actor.random().chance(0.5)) {
      actor.expectTag(
          "UPDATE " + rows, "UPDATE bulk SET gen = $2 WHERE grp = $1", group, generation);
    } else {
      actor.expectTag(
          "DELETE " + (found == null ? 0 : rows), "DELETE FROM bulk WHERE grp = $1", group);
      insert(actor, group, 1, generation);
    }
    maybeDetour(actor, group, generation);
    return actor.random().chance(0.7);
  }

  private void insert(Actor actor, long group, int firstId, long generation) {
    actor.expectTag(
        "INSERT 0 " + rows,
        "INSERT INTO bulk SELECT %d, g, %d FROM generate_series(%d, %d) g"
            .formatted(group, generation, firstId, firstId + rows - 1));
  }

  /// Spoils the group and rolls back to a savepoint, after which it must be as before.
  private void maybeDetour(Actor actor, long group, @Nullable Long before) {
    if (!actor.random().chance(0.3)) {
      return;
    }
    var _ = actor.query("SAVEPOINT detour");
    switch (actor.random().nextInt(3)) {
      case 0 -> insert(actor, group, rows + 1, -1);
      case 1 -> actor.query("UPDATE bulk SET gen = -1 WHERE grp = $1 AND id > 1", group);
      default -> actor.query("DELETE FROM bulk WHERE grp = $1 AND id > 1", group);
    }
    var _ = actor.query("ROLLBACK TO detour");
    Long after = generation(actor, group);
    if (!Objects.equals(before, after)) {
      throw new InvariantViolation(
          "group %d had generation %s at the savepoint and %s after the rollback"
              .formatted(group, before, after));
    }
  }

  /// Null for an empty group. Reads forward, backward or with locks.
  private @Nullable Long generation(Actor actor, long group) {
    String order = List.of("id", "id DESC", "id FOR SHARE").get(actor.random().nextInt(3));
    List<Long> generations =
        actor.column("SELECT gen FROM bulk WHERE grp = $1 ORDER BY " + order, group);
    return Generations.whole("group " + group, rows, generations);
  }

  @Override
  public boolean finish(Actor actor) {
    ClientOutcome outcome =
        histories.record(
            actor,
            "BEGIN",
            attempt -> {
              for (long group = 0; group < GROUPS; group++) {
                attempt.readRegister(group, generation(actor, group));
              }
              return true;
            });
    return outcome == ClientOutcome.COMMITTED;
  }

  @Override
  public void judge() {
    histories.judge(Isolation.SERIALIZABLE.model());
  }
}
