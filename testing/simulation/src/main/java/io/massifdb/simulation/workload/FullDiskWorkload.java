package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Another workload, while one client at a time adds large rows until the disks are full, and then
/// deletes them. Nothing else gives space back, so writes only resume if the deletion frees it.
final class FullDiskWorkload implements Workload {
  private static final int ROW_BYTES = 16_000;

  /// The rows take about five seconds for a reserve, as a fast load does on a real disk.
  private static final Duration PAUSE = Duration.ofMillis(40);

  /// The disks are nearly full with these when the faults begin, and have room without them.
  private static final int FIRST_ROWS = 64;

  /// No disk of a run that can fill up has room for so many rows.
  private static final int ROWS_MAX = 1_000;

  private final Workload other;
  private final boolean fillsUp;

  /// The rows that were acknowledged since the last deletion that may have happened.
  private final Set<Long> stored = new TreeSet<>();

  private final Set<Long> refused = new TreeSet<>();
  private long lastRow;
  private boolean isBusy;
  private boolean isToBeEmptied;
  private boolean wasFull;
  private boolean wasFreed;

  /// @param fillsUp false if the disks have no size
  FullDiskWorkload(Workload other, boolean fillsUp) {
    this.other = other;
    this.fillsUp = fillsUp;
  }

  @Override
  public List<String> setup() {
    List<String> statements = new ArrayList<>(other.setup());
    statements.add("CREATE TABLE IF NOT EXISTS filler (id BIGINT PRIMARY KEY, v TEXT)");
    return statements;
  }

  @Override
  public void prepare(Actor actor) {
    other.prepare(actor);
    while (stored.size() < FIRST_ROWS) {
      var _ = insert(actor);
    }
  }

  @Override
  public String split(SeededRandom random) {
    return random.chance(0.5)
        ? other.split(random)
        : "ALTER TABLE filler SPLIT AT VALUES (%d)".formatted(random.nextInt(200));
  }

  @Override
  public void act(Actor actor) {
    if (!isBusy && actor.random().chance(0.5)) {
      isBusy = true;
      for (int i = 0; i < 8; i++) {
        fillOrEmpty(actor);
      }
      isBusy = false;
    } else {
      other.act(actor);
    }
  }

  private void fillOrEmpty(Actor actor) {
    if (isToBeEmptied) {
      isToBeEmptied = !empty(actor);
    } else {
      var _ = insert(actor);
    }
    actor.sleep(PAUSE);
  }

  private boolean insert(Actor actor) {
    long row = ++lastRow;
    int refusals = actor.refusedForSpace();
    ClientOutcome outcome =
        actor.alone(
            Actor.expecting("INSERT 0 1"),
            "INSERT INTO filler VALUES ($1, repeat('x', %d))".formatted(ROW_BYTES),
            row);
    switch (outcome) {
      case COMMITTED -> stored.add(row);
      case ABORTED -> refused.add(row);
      case UNKNOWN -> {}
    }
    if (stored.size() >= ROWS_MAX && fillsUp) {
      throw new InvariantViolation(stored.size() + " rows were stored, and none was refused");
    }
    boolean isFull = actor.refusedForSpace() > refusals;
    wasFull |= isFull;
    isToBeEmptied = isFull || stored.size() >= ROWS_MAX;
    return outcome == ClientOutcome.COMMITTED;
  }

  private boolean empty(Actor actor) {
    int refusals = actor.refusedForSpace();
    ClientOutcome outcome =
        actor.alone(
            answer -> checkDeleted(Actor.numbers(answer).stream().map(List::getFirst).toList()),
            "DELETE FROM filler RETURNING id");
    if (actor.refusedForSpace() > refusals) {
      throw new InvariantViolation("a small DELETE was refused for lack of space");
    }
    if (outcome != ClientOutcome.ABORTED) {
      stored.clear();
    }
    return outcome == ClientOutcome.COMMITTED;
  }

  private void checkDeleted(List<Long> rows) {
    if (!rows.containsAll(stored) || !Collections.disjoint(rows, refused)) {
      throw new InvariantViolation(
          "the filler had %s; acknowledged were %s, and refused %s"
              .formatted(rows, stored, refused));
    }
  }

  /// Fills the disks if the faults have prevented that, and ends when a write works again.
  @Override
  public boolean finish(Actor actor) {
    while (fillsUp && !wasFull) {
      fillOrEmpty(actor);
    }
    wasFreed = wasFreed || (empty(actor) && insert(actor));
    return wasFreed && other.finish(actor);
  }

  @Override
  public void judge() {
    other.judge();
  }
}
