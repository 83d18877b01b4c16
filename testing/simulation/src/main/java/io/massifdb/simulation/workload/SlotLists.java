package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The lists share a table without an index, so every read is a scan whose filter must tell its own
/// list's changes from those of the others. A list is a row of slots, of which the last is free. An
/// append fills that slot and adds the next, so it makes a row enter the filter of some reads and
/// leave the filter of others.
final class SlotLists implements ListStore {
  /// The slots of all lists are interleaved: a slot's id is its position times this, plus its list.
  private static final long LISTS_MAX = 100_000;

  private static final String FILLED =
      "SELECT v FROM slots WHERE list = $1 AND v IS NOT NULL ORDER BY pos";

  /// The scan learns the list only from the join, while it runs.
  private static final String JOINED =
      "SELECT v FROM slots JOIN generate_series($1::INT, $1::INT) wanted ON list = wanted"
          + " WHERE v IS NOT NULL ORDER BY pos";

  @Override
  public List<String> setup() {
    return List.of(
        "CREATE TABLE IF NOT EXISTS slots (id BIGINT PRIMARY KEY, list INT NOT NULL,"
            + " pos INT NOT NULL, v INT, unread INT NOT NULL DEFAULT 0)");
  }

  @Override
  public void append(Actor actor, long key, long value) {
    long free = freePosition(actor, key);
    if (free == 0) {
      addSlot(actor, key, ++free);
    }
    // Of two appends that found the same slot free, one fails here or at its commit.
    addSlot(actor, key, free + 1);
    if (actor.random().chance(0.5)) {
      actor.expectTag(
          "UPDATE 1", "UPDATE slots SET v = $1 WHERE list = $2 AND pos = $3", value, key, free);
    } else {
      actor.expectTag("UPDATE 1", "UPDATE slots SET v = $1 WHERE id = $2", value, id(key, free));
    }
    if (actor.random().chance(0.2)) {
      // This changes a row that the reads select, in a column that they do not use.
      actor.expectTag("UPDATE 1", "UPDATE slots SET unread = $1 WHERE id = $2", value, id(key, 1));
    }
  }

  private static long id(long key, long position) {
    return position * LISTS_MAX + key;
  }

  private static void addSlot(Actor actor, long key, long position) {
    actor.expectTag(
        "INSERT 0 1", "INSERT INTO slots VALUES ($1, $2, $3)", id(key, position), key, position);
  }

  /// Returns 0 if the list has no slot yet. The scan ends before the place of the next slot, so it
  /// notices an append only by the old version of the free slot.
  private static long freePosition(Actor actor, long key) {
    List<Long> found =
        actor.column(
            "SELECT pos FROM slots WHERE list = $1 AND v IS NULL ORDER BY id LIMIT 1", key);
    return found.isEmpty() ? 0 : found.getFirst();
  }

  @Override
  public long[] read(Actor actor, long key) {
    return array(
        switch (actor.random().nextInt(5)) {
          case 0, 1 -> actor.column(FILLED, key);
          case 2 -> actor.column(JOINED, key);
          default ->
              actor.column(
                  "SELECT v FROM slots WHERE list = $1 AND pos < $2 ORDER BY pos",
                  key,
                  freePosition(actor, key));
        });
  }

  @Override
  public Map<Long, long[]> readAll(Actor actor) {
    Map<Long, List<Long>> lists = new TreeMap<>();
    actor
        .numbers("SELECT list, v FROM slots WHERE v IS NOT NULL ORDER BY id")
        .forEach(
            row -> lists.computeIfAbsent(row.getFirst(), _ -> new ArrayList<>()).add(row.get(1)));
    Map<Long, long[]> all = new TreeMap<>();
    lists.forEach((key, values) -> all.put(key, array(values)));
    return all;
  }

  private static long[] array(List<Long> values) {
    return values.stream().mapToLong(Long::longValue).toArray();
  }

  @Override
  public boolean wantsCrossings() {
    return true;
  }

  @Override
  public String[] refusals() {
    return new String[] {"23505"};
  }

  @Override
  public String split(SeededRandom random) {
    return "ALTER TABLE slots SPLIT AT VALUES (%d)"
        .formatted(id(random.nextInt(8), 1 + random.nextInt(16)));
  }
}
