package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Counters that clients read and then write at READ COMMITTED, so that only a lock protects them.
/// Two holders of the lock would write the same number.
final class MutexWorkload implements Workload {
  private static final String BEGIN = Isolation.READ_COMMITTED.begin();

  /// Long enough for a fault to strike, and for another node to take over, while the lock is held.
  private static final int HOLD_MILLIS_MAX = 3000;

  /// More rows than a run with tiny limits locks one by one.
  private static final int GATE_ROWS = 40;

  private static final String MANY_LOCKS =
      "SELECT count(pg_try_advisory_xact_lock_shared(3, i)) FROM generate_series(1, 16) i";

  private final Counter advised = new Counter("advised");
  private final Counter locked = new Counter("locked");
  private final Counter gated = new Counter("gated");

  @Override
  public List<String> setup() {
    Stream<String> gate =
        Stream.of(
            "CREATE TABLE IF NOT EXISTS gate (id INT PRIMARY KEY)",
            "INSERT INTO gate SELECT generate_series(1, " + GATE_ROWS + ") ON CONFLICT DO NOTHING");
    Stream<String> counters =
        Stream.of(advised.table, locked.table, gated.table)
            .flatMap(table ->
                Stream.of(
                    "CREATE TABLE IF NOT EXISTS "
                        + table
                        + " (id INT PRIMARY KEY, n BIGINT NOT NULL)",
                    "INSERT INTO " + table + " VALUES (1, 0) ON CONFLICT DO NOTHING"));
    return Stream.concat(gate, counters).toList();
  }

  @Override
  public String split(SeededRandom random) {
    if (random.chance(0.3)) {
      return "ALTER TABLE gate SPLIT AT VALUES (" + random.nextInt(GATE_ROWS) + ")";
    }
    return "ALTER TABLE %s SPLIT AT VALUES (%d)"
        .formatted((random.chance(0.5) ? advised : locked).table, random.nextInt(3));
  }

  @Override
  public void act(Actor actor) {
    if (actor.random().chance(0.2)) {
      // A node whose sessions take many locks keeps their queues in its memory.
      var _ = actor.alone(_ -> {}, MANY_LOCKS);
    }
    switch (actor.random().nextInt(4)) {
      case 0 -> actor.withinSession(() -> underSessionLock(actor));
      case 1 -> underLock(actor, advised, "SELECT pg_advisory_xact_lock(1)");
      case 2 -> underRowLocks(actor);
      default -> {
        List<String> modes = List.of("SHARE UPDATE", "SHARE ROW", "", "ACCESS");
        underLock(
            actor,
            locked,
            "LOCK TABLE locked IN "
                + modes.get(actor.random().nextInt(modes.size()))
                + " EXCLUSIVE MODE");
      }
    }
  }

  private static void underLock(Actor actor, Counter counter, String lock) {
    counter.increment(
        actor,
        () -> {
          var _ = actor.query(lock);
          return true;
        });
  }

  /// One client locks the last row of the gate, and another shares all its rows. An advisory lock
  /// keeps the sharers apart.
  private void underRowLocks(Actor actor) {
    String mode = List.of("UPDATE", "SHARE", "KEY SHARE").get(actor.random().nextInt(3));
    gated.increment(
        actor,
        () -> {
          boolean shares = !mode.equals("UPDATE");
          if (shares) {
            var _ = actor.query("SELECT pg_advisory_xact_lock(2)");
          }
          var _ =
              actor.query(
                  "SELECT id FROM gate WHERE id >= %d FOR %s"
                      .formatted(shares ? 1 : GATE_ROWS, mode));
          return true;
        });
  }

  /// The lock belongs to the connection, so a client that had to connect again writes nothing.
  private void underSessionLock(Actor actor) {
    if (actor.alone(_ -> {}, "SELECT pg_advisory_lock(1)") == ClientOutcome.COMMITTED) {
      int holder = actor.connections();
      do {
        advised.increment(actor, () -> actor.connections() == holder);
      } while (actor.random().chance(0.3));
      if (actor.random().chance(0.8)
          && actor.alone(_ -> {}, "SELECT pg_advisory_unlock(1)") == ClientOutcome.COMMITTED) {
        return;
      }
    }
    actor.reconnect();
  }

  @Override
  public boolean finish(Actor actor) {
    return actor.transact(
            BEGIN,
            () -> {
              var _ = advised.read(actor);
              var _ = locked.read(actor);
              var _ = gated.read(actor);
              return true;
            })
        == ClientOutcome.COMMITTED;
  }

  @Override
  public void judge() {}

  private static final class Counter {
    private final String table;
    private final NavigableMap<Long, String> acknowledged = new TreeMap<>(Map.of(0L, "the setup"));
    private long notAborted;

    Counter(String table) {
      this.table = table;
    }

    void increment(Actor actor, BooleanSupplier holdsLock) {
      AtomicLong written = new AtomicLong();
      notAborted++;
      ClientOutcome outcome =
          actor.transact(
              BEGIN,
              () -> {
                if (!holdsLock.getAsBoolean()) {
                  return false;
                }
                written.set(read(actor) + 1);
                if (actor.random().chance(0.05)) {
                  actor.sleep(Duration.ofMillis(actor.random().nextInt(HOLD_MILLIS_MAX)));
                }
                actor.expectTag(
                    "UPDATE 1", "UPDATE " + table + " SET n = $1 WHERE id = 1", written.get());
                return true;
              });
      if (outcome == ClientOutcome.ABORTED) {
        notAborted--;
      } else if (outcome == ClientOutcome.COMMITTED) {
        String other = acknowledged.put(written.get(), actor.name());
        if (other != null) {
          throw new InvariantViolation(
              "two holders of a lock: %s and %s both committed %d to %s"
                  .formatted(other, actor.name(), written.get(), table));
        }
      }
    }

    long read(Actor actor) {
      long least = acknowledged.lastKey();
      long value = actor.column("SELECT n FROM " + table + " WHERE id = 1").getFirst();
      if (value < least || value > notAborted) {
        throw new InvariantViolation(
            "%s is %d, but %d was acknowledged and at most %d increments committed"
                .formatted(table, value, least, notAborted));
      }
      return value;
    }
  }
}
