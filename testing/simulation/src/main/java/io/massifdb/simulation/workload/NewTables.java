package io.massifdb.simulation.workload;

import static java.util.Objects.requireNonNull;

import io.massifdb.testkit.history.ClientOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A part of [MigrationWorkload] on tables that are so new that their creator's node has reserved
/// their locks. One client creates a table and copies its column at once, while the others insert
/// into it. No acknowledged value may be lost.
final class NewTables {
  private static final String BEGIN = Isolation.READ_COMMITTED.begin();

  /// Enough commits of DDL for the node to count as busy.
  private static final int WARM_UP = 8;

  private final Map<String, Set<Long>> acknowledged = new TreeMap<>();
  private @Nullable String newest;
  private int lastTable;
  private long lastId;

  void createAndMigrate(Actor actor) {
    for (int i = 0; i < WARM_UP; i++) {
      actor.attempt("CREATE SEQUENCE filler_" + ++lastTable);
    }
    String table = "draft_" + ++lastTable;
    String create = "CREATE TABLE " + table + " (id BIGINT PRIMARY KEY, v BIGINT)";
    if (actor.alone(_ -> {}, create) != ClientOutcome.COMMITTED) {
      return;
    }
    acknowledged.put(table, new TreeSet<>());
    List<String> steps =
        MigrationWorkload.COLUMN_COPY.stream().map(it -> it.replace("entries", table)).toList();
    int shownAfter = actor.random().nextInt(steps.size());
    var _ =
        actor.transact(
            BEGIN,
            () -> {
              for (int i = 0; i < steps.size(); i++) {
                newest = i == shownAfter ? table : newest;
                var _ = actor.query(steps.get(i));
                actor.sleep(Duration.ofMillis(actor.random().nextInt(100)));
              }
              return true;
            });
  }

  void insert(Actor actor) {
    String table = newest;
    if (table == null) {
      return;
    }
    long id = ++lastId;
    String insert = "INSERT INTO %s (id, v) VALUES (%d, %d)".formatted(table, id, id);
    if (actor.alone(_ -> {}, insert) == ClientOutcome.COMMITTED) {
      requireNonNull(acknowledged.get(table)).add(id);
    }
  }

  /// The body of a transaction that begins after the last insert.
  boolean check(Actor actor) {
    acknowledged.forEach((table, ids) -> {
      Set<Long> missing = new TreeSet<>(ids);
      actor.column("SELECT id FROM " + table + " WHERE v = id").forEach(missing::remove);
      if (!missing.isEmpty()) {
        throw new InvariantViolation("acknowledged values of " + table + " are lost: " + missing);
      }
    });
    return true;
  }
}
